package io.latchkey.server.security.oidc;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The provider's discovery metadata.
 *
 * @param issuers the issuers named in its tokens
 * @param authorization the authorization endpoint
 * @param token the token endpoint
 * @param userInfo the UserInfo endpoint, or null
 * @param keys the URL of the signing keys
 * @param scopes the supported scopes, or null if unspecified
 * @param authMethods the supported client authentication methods, or null if unspecified
 */
record OidcDiscoveryMetadata(
        TrustedIssuers issuers,
        String authorization,
        String token,
        @Nullable String userInfo,
        String keys,
        @Nullable List<String> scopes,
        @Nullable List<String> authMethods) {
    /** The first scope is required. The others supply the name and groups where supported. */
    private static final List<String> PREFERRED_SCOPES = List.of("openid", "profile", "email", "groups");

    /**
     * Parses the metadata.
     *
     * @param tenants the tenants to accept from a multi-tenant provider
     * @throws OidcSignInException if the metadata is incomplete or belongs to another provider
     */
    static OidcDiscoveryMetadata of(JsonObject document, String address, Set<String> tenants)
            throws OidcSignInException {
        TrustedIssuers issuers = TrustedIssuers.of(text(document, "issuer"), address, tenants);
        String authorization = text(document, "authorization_endpoint");
        String token = text(document, "token_endpoint");
        String keys = text(document, "jwks_uri");
        if (authorization == null || token == null || keys == null) {
            throw OidcSignInException.misconfigured("the OpenID Connect metadata of " + address
                    + " (http.oidcIssuer) lacks authorization_endpoint, token_endpoint or jwks_uri");
        }
        return new OidcDiscoveryMetadata(
                issuers,
                authorization,
                token,
                text(document, "userinfo_endpoint"),
                keys,
                texts(document, "scopes_supported"),
                texts(document, "token_endpoint_auth_methods_supported"));
    }

    private static @Nullable String text(JsonObject document, String name) {
        return document.getValue(name) instanceof String text && !text.isBlank() ? text : null;
    }

    private static @Nullable List<String> texts(JsonObject document, String name) {
        if (!(document.getValue(name) instanceof JsonArray all)) {
            return null;
        }
        List<String> texts = new ArrayList<>();
        all.forEach(each -> texts.add(String.valueOf(each)));
        return texts;
    }

    /** Returns the default scopes. Some providers reject a request for an unsupported scope. */
    String defaultScopes() {
        return String.join(
                " ",
                PREFERRED_SCOPES.stream()
                        .filter(scope -> scope.equals("openid") || scopes == null || scopes.contains(scope))
                        .toList());
    }

    /** Returns the URL to redirect a browser to. */
    String authorization(String query) {
        return authorization + (authorization.indexOf('?') < 0 ? "?" : "&") + query;
    }

    /** Returns whether the provider supports the client authentication method. */
    boolean supportsAuthMethod(String proof) {
        return authMethods == null || authMethods.contains(proof);
    }
}
