package io.latchkey.server.security.oidc;

import io.latchkey.protocol.Sha256;
import io.latchkey.server.security.tls.ClientTls;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** An OpenID Connect client that trusts only what the provider has signed. Thread-safe; all methods block. */
public final class OidcProvider {
    private static final long SIGN_IN_MS = Duration.ofMinutes(10).toMillis();
    /** How long the discovery metadata is cached. */
    private static final long METADATA_TTL_MS = Duration.ofMinutes(10).toMillis();

    private final OidcConfig config;
    private final CodeExchange exchange = new CodeExchange();
    private final SecureRandom random = new SecureRandom();
    private volatile @Nullable CachedMetadata metadata;

    /** The provider's cached metadata. */
    private record CachedMetadata(
            OidcHttpClient http, OidcDiscoveryMetadata description, JwtVerifier tokens, long untilMs) {}

    /**
     * A started sign-in.
     *
     * @param address the URL to redirect the browser to
     * @param cookie the cookie that the browser holds until the callback
     */
    public record AuthorizationRedirect(String address, String cookie) {}

    /**
     * A user authenticated by the provider.
     *
     * @param issuer the provider
     * @param subject the permanent identifier
     * @param name the current display name, which need not be unique
     * @param names that name, the user name, and the email address if verified
     * @param roles the user's local roles
     */
    public record AuthenticatedUser(
            String issuer, String subject, String name, List<String> names, List<String> roles) {}

    public OidcProvider(OidcConfig config) {
        this.config = config;
    }

    public AuthorizationRedirect begin(long nowMs) throws OidcSignInException {
        SignInState state = SignInState.create(random, nowMs + SIGN_IN_MS);
        OidcDiscoveryMetadata provider = metadata(nowMs).description();
        String scopes = config.scopes() == null ? provider.defaultScopes() : config.scopes();
        String address = provider.authorization(CodeExchange.form(Map.of(
                "response_type", "code",
                "scope", scopes,
                "client_id", config.clientId(),
                "redirect_uri", config.callback(),
                "state", state.state(),
                "nonce", state.nonce(),
                "code_challenge", state.challenge(),
                "code_challenge_method", "S256")));
        return new AuthorizationRedirect(address, state.seal(config.clientSecret(), random));
    }

    /**
     * Completes a sign-in.
     *
     * @param cookie the cookie created by {@link #begin}
     */
    public AuthenticatedUser complete(String cookie, String state, String code, long nowMs) throws OidcSignInException {
        SignInState begun = verifyState(cookie, state, nowMs);
        CachedMetadata provider = metadata(nowMs);
        JsonObject response = exchange.tokens(provider.http(), provider.description(), code, begun.verifier());
        String token = response.getValue("id_token") instanceof String text ? text : "";
        if (token.isEmpty()) {
            throw OidcSignInException.misconfigured(
                    "the identity provider returned no id_token; http.oidcScopes must contain openid");
        }
        Map<String, Object> identity = provider.tokens().verifyIdToken(token, config.clientId(), begun.nonce());
        String access = response.getValue("access_token") instanceof String text ? text : null;
        return new OidcIdentityResolver(
                        config.issuer(),
                        config.userMapping(),
                        provider.http(),
                        provider.description(),
                        provider.tokens())
                .find(identity, access);
    }

    private SignInState verifyState(String cookie, String state, long nowMs) throws OidcSignInException {
        SignInState begun = SignInState.open(cookie, config.clientSecret(), nowMs);
        if (begun == null || !begun.state().equals(state)) {
            throw OidcSignInException.beginAgain("this sign-in has expired or was started in another browser");
        }
        return begun;
    }

    /** Returns the provider's metadata. Stale metadata stays in use while the provider is unreachable. */
    private CachedMetadata metadata(long nowMs) throws OidcSignInException {
        CachedMetadata before = metadata;
        if (before != null && nowMs < before.untilMs()) {
            return before;
        }
        try {
            OidcHttpClient http = new OidcHttpClient(trusted());
            OidcDiscoveryMetadata description = describe(http);
            JwtVerifier tokens = before != null && before.description().equals(description)
                    ? before.tokens()
                    : new JwtVerifier(description, http);
            CachedMetadata now = new CachedMetadata(http, description, tokens, nowMs + METADATA_TTL_MS);
            metadata = now;
            return now;
        } catch (OidcSignInException refused) {
            if (before == null) {
                throw refused;
            }
            return before;
        }
    }

    private @Nullable SSLContext trusted() throws OidcSignInException {
        try {
            return config.authority() == null ? null : ClientTls.contextTrusting(config.authority());
        } catch (IOException e) {
            throw OidcSignInException.misconfigured("http.oidcCa: " + e.getMessage());
        }
    }

    private OidcDiscoveryMetadata describe(OidcHttpClient http) throws OidcSignInException {
        String place = config.issuer().replaceAll("/$", "") + "/.well-known/openid-configuration";
        ProviderResponse response = http.fetch(OidcHttpClient.requestTo(place));
        if (response.status() >= 500) {
            throw OidcSignInException.unreachable(place + " returned status " + response.status(), null);
        }
        if (!response.isOk()) {
            throw OidcSignInException.misconfigured("no OpenID Connect metadata found at " + place + " ("
                    + response.error() + "); http.oidcIssuer must match the provider's issuer URL exactly");
        }
        return OidcDiscoveryMetadata.of(
                response.json(), config.issuer(), config.userMapping().tenants());
    }

    /**
     * Completes a sign-in that the provider declined.
     *
     * @param error the OAuth error code
     * @param description the error description, or null
     */
    public OidcSignInException declined(
            String cookie, String state, String error, @Nullable String description, long nowMs) {
        try {
            verifyState(cookie, state, nowMs); // Validate the state, or an attacker could inject text into our page.
        } catch (OidcSignInException refused) {
            return refused;
        }
        String words = "the identity provider returned an error: " + OidcHttpClient.formatError(error, description);
        return switch (error) {
            case "access_denied", "login_required", "interaction_required", "consent_required" ->
                new OidcSignInException(OidcSignInException.FailureType.DECLINED, words, null);
            case "temporarily_unavailable", "server_error" ->
                new OidcSignInException(OidcSignInException.FailureType.UNREACHABLE, words, null);
            case "invalid_scope" -> OidcSignInException.misconfigured(words + "; check http.oidcScopes");
            default -> OidcSignInException.misconfigured(words);
        };
    }

    /**
     * Exchanges an authorization code for tokens. Providers differ in the client authentication method they require and
     * do not always advertise it, so the method that last succeeded is tried first. Thread-safe; blocks.
     */
    private final class CodeExchange {
        private volatile @Nullable Proof metadata;

        private enum Proof {
            /** Basic authentication with both parts form-encoded (RFC 6749, section 2.3.1). */
            HEADER("client_secret_basic"),
            FORM("client_secret_post"),
            /** For providers that do not decode the header. */
            PLAIN_HEADER("client_secret_basic");

            private final String method;

            Proof(String method) {
                this.method = method;
            }
        }

        /** @throws OidcSignInException if the provider rejects the code or the client credentials */
        JsonObject tokens(OidcHttpClient http, OidcDiscoveryMetadata provider, String code, String verifier)
                throws OidcSignInException {
            Map<String, String> form = new TreeMap<>(Map.of(
                    "grant_type",
                    "authorization_code",
                    "code",
                    code,
                    "redirect_uri",
                    config.callback(),
                    "code_verifier",
                    verifier));
            String error = "it supports neither client_secret_basic nor client_secret_post";
            for (Proof proof : clientAuthMethods(provider)) {
                ProviderResponse response = http.fetch(request(provider.token(), form, proof));
                if (response.isOk()) {
                    metadata = proof;
                    return response.json();
                }
                error = response.error();
                if (error.startsWith("invalid_grant")) {
                    throw OidcSignInException.beginAgain("the authorization code is no longer valid (" + error + ")");
                }
                if (response.status() != 401 && !error.startsWith("invalid_client")) {
                    break;
                }
            }
            throw OidcSignInException.misconfigured("the identity provider rejected this client: " + error
                    + ". Check that http.oidcClientId, http.oidcClientSecretFile and http.url match the registration");
        }

        private List<Proof> clientAuthMethods(OidcDiscoveryMetadata provider) {
            List<Proof> proofs = new ArrayList<>();
            Proof first = metadata;
            if (first != null) {
                proofs.add(first);
            }
            for (Proof proof : Proof.values()) {
                boolean same =
                        proof == Proof.PLAIN_HEADER && header(Proof.HEADER).equals(header(proof));
                if (proof != first && !same && provider.supportsAuthMethod(proof.method)) {
                    proofs.add(proof);
                }
            }
            return proofs;
        }

        private HttpRequest.Builder request(String address, Map<String, String> form, Proof proof)
                throws OidcSignInException {
            Map<String, String> all = new TreeMap<>(form);
            HttpRequest.Builder request = OidcHttpClient.requestTo(address)
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .header("Accept", "application/json");
            if (proof == Proof.FORM) {
                all.put("client_id", config.clientId());
                all.put("client_secret", config.clientSecret());
            } else {
                request.header("Authorization", header(proof));
            }
            return request.POST(BodyPublishers.ofString(form(all)));
        }

        private String header(Proof proof) {
            String both = proof == Proof.PLAIN_HEADER
                    ? config.clientId() + ":" + config.clientSecret()
                    : encode(config.clientId()) + ":" + encode(config.clientSecret());
            return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
        }

        /** Encodes the fields for a query string or form. */
        static String form(Map<String, String> fields) {
            return fields.entrySet().stream()
                    .sorted(Map.Entry.comparingByKey())
                    .map(field -> field.getKey() + "=" + encode(field.getValue()))
                    .collect(Collectors.joining("&"));
        }

        private static String encode(String text) {
            return URLEncoder.encode(text, StandardCharsets.UTF_8)
                    .replace("%7E", "~"); // Entra secrets contain this character.
        }
    }

    /**
     * The state of one sign-in, from the redirect to the provider until the callback. The browser holds it, encrypted
     * with a secret shared by all servers.
     *
     * @param state must match the callback, which otherwise belongs to another browser
     * @param nonce must match the token, which otherwise belongs to another sign-in
     * @param verifier the PKCE verifier, which proves that the same client starts and completes the sign-in
     */
    record SignInState(String state, String nonce, String verifier, long untilMs) {
        private static final int IV_BYTES = 12;
        private static final int TAG_BITS = 128;
        private static final int SECRET_BYTES = 32;

        static SignInState create(SecureRandom random, long untilMs) {
            return new SignInState(secret(random), secret(random), secret(random), untilMs);
        }

        private static String secret(SecureRandom random) {
            byte[] bytes = new byte[SECRET_BYTES];
            random.nextBytes(bytes);
            return text(bytes);
        }

        private static String text(byte[] bytes) {
            return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        }

        /**
         * Returns the PKCE challenge, a hash of the verifier. The provider receives it at the start and the verifier at
         * the end.
         */
        String challenge() {
            return text(Sha256.of(verifier));
        }

        String seal(String secret, SecureRandom random) {
            byte[] iv = new byte[IV_BYTES];
            random.nextBytes(iv);
            byte[] plain = new JsonObject()
                    .put("state", state)
                    .put("nonce", nonce)
                    .put("verifier", verifier)
                    .put("untilMs", untilMs)
                    .toBuffer()
                    .getBytes();
            try {
                byte[] sealed = cipher(Cipher.ENCRYPT_MODE, secret, iv).doFinal(plain);
                return text(ByteBuffer.allocate(iv.length + sealed.length)
                        .put(iv)
                        .put(sealed)
                        .array());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every Java platform has AES-GCM", e);
            }
        }

        /** Decrypts the state, or returns null if it was not encrypted with this secret or has expired. */
        static @Nullable SignInState open(String sealed, String secret, long nowMs) {
            try {
                byte[] all = Base64.getUrlDecoder().decode(sealed);
                byte[] iv = new byte[IV_BYTES];
                if (all.length <= iv.length) {
                    return null;
                }
                System.arraycopy(all, 0, iv, 0, iv.length);
                byte[] plain = cipher(Cipher.DECRYPT_MODE, secret, iv).doFinal(all, iv.length, all.length - iv.length);
                JsonObject json = new JsonObject(new String(plain, StandardCharsets.UTF_8));
                SignInState opened = new SignInState(
                        json.getString("state"),
                        json.getString("nonce"),
                        json.getString("verifier"),
                        json.getLong("untilMs"));
                return nowMs < opened.untilMs() ? opened : null;
            } catch (GeneralSecurityException | IllegalArgumentException | DecodeException e) {
                return null;
            }
        }

        private static Cipher cipher(int mode, String secret, byte[] iv) throws GeneralSecurityException {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode,
                    new SecretKeySpec(Sha256.of("latchkey sign-in " + secret), "AES"),
                    new GCMParameterSpec(TAG_BITS, iv));
            return cipher;
        }
    }
}
