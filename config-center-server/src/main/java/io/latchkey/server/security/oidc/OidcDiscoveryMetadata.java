package io.latchkey.server.security.oidc;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a provider tells of itself below its address.
 *
 * @param issuers as its tokens name it
 * @param authorization where browsers are sent
 * @param token where a code is changed for tokens
 * @param userInfo tells more about a person; null if there is none
 * @param keys with which it signs
 * @param scopes that may be asked for; null if it does not say
 * @param proofs how a program may prove to it who it is; null if it does not say
 */
record OidcDiscoveryMetadata(
        TrustedIssuers issuers,
        String authorization,
        String token,
        @Nullable String userInfo,
        String keys,
        @Nullable List<String> scopes,
        @Nullable List<String> proofs) {
    /** The first has to be asked for; the others bring name and groups where providers know them. */
    private static final List<String> WANTED = List.of("openid", "profile", "email", "groups");

    /**
     * Reads it.
     *
     * @param tenants who is let in by a provider that serves several companies
     * @throws OidcProvider.Refused if something is missing, or it is that of another provider
     */
    static OidcDiscoveryMetadata of(JsonObject said, String address, Set<String> tenants) throws OidcProvider.Refused {
        TrustedIssuers issuers = TrustedIssuers.of(text(said, "issuer"), address, tenants);
        String authorization = text(said, "authorization_endpoint");
        String token = text(said, "token_endpoint");
        String keys = text(said, "jwks_uri");
        if (authorization == null || token == null || keys == null) {
            throw OidcProvider.Refused.setUpWrongly("the OpenID Connect metadata of " + address
                    + " (http.oidcIssuer) lacks authorization_endpoint, token_endpoint or jwks_uri");
        }
        return new OidcDiscoveryMetadata(
                issuers,
                authorization,
                token,
                text(said, "userinfo_endpoint"),
                keys,
                texts(said, "scopes_supported"),
                texts(said, "token_endpoint_auth_methods_supported"));
    }

    private static @Nullable String text(JsonObject said, String name) {
        return said.getValue(name) instanceof String text && !text.isBlank() ? text : null;
    }

    private static @Nullable List<String> texts(JsonObject said, String name) {
        if (!(said.getValue(name) instanceof JsonArray all)) {
            return null;
        }
        List<String> texts = new ArrayList<>();
        all.forEach(each -> texts.add(String.valueOf(each)));
        return texts;
    }

    /** What to ask for when nobody has set it. Some providers refuse who asks for a scope that they don't have. */
    String usualScopes() {
        return String.join(
                " ",
                WANTED.stream()
                        .filter(scope -> scope.equals("openid") || scopes == null || scopes.contains(scope))
                        .toList());
    }

    /** Where to send a browser. */
    String authorization(String query) {
        return authorization + (authorization.indexOf('?') < 0 ? "?" : "&") + query;
    }

    /** Whether a program may prove to it who it is by this method. */
    boolean takes(String proof) {
        return proofs == null || proofs.contains(proof);
    }
}
