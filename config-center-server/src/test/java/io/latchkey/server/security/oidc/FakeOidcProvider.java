package io.latchkey.server.security.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** An OpenID Connect provider on loopback that can imitate the quirks of real identity providers. */
public final class FakeOidcProvider implements AutoCloseable {
    public static final String CLIENT = "https://config.example/";
    public static final String SECRET = "a+b%2Fc:d~sixteen";

    /** Shared, because generating an RSA key takes seconds without the optimizing compiler. */
    private static final RSAKey KEY = generateKey();

    private final HttpServer server;
    private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, String> lastAuthorizationRequest = new ConcurrentHashMap<>();
    /** The discovery document. */
    final JsonObject discovery = new JsonObject();
    /** The claims of the ID token, in addition to the standard ones. */
    public final Map<String, Object> identity =
            new TreeMap<>(Map.of("preferred_username", "ann", "groups", List.of("dev")));

    final Map<String, Object> access = new TreeMap<>();
    /** The UserInfo response. If it is empty, the endpoint returns 401. */
    JsonObject userInfo = new JsonObject();

    List<String> overageGroups = List.of();
    boolean clientInForm;
    int keysDelayMs;

    private static RSAKey generateKey() {
        try {
            return new RSAKeyGenerator(2048).keyID("one").generate();
        } catch (JOSEException e) {
            throw new IllegalStateException("cannot generate the signing key", e);
        }
    }

    public FakeOidcProvider() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        discovery
                .put("issuer", address())
                .put("authorization_endpoint", address() + "/authorize")
                .put("token_endpoint", address() + "/token")
                .put("userinfo_endpoint", address() + "/userinfo")
                .put("jwks_uri", address() + "/keys");
        server.createContext("/.well-known/openid-configuration", exchange -> respond(exchange, 200, discovery));
        server.createContext(
                "/common/v2.0/.well-known/openid-configuration", exchange -> respond(exchange, 200, discovery));
        server.createContext("/keys", this::keys);
        server.createContext("/token", this::token);
        server.createContext("/userinfo", exchange -> respond(exchange, userInfo.isEmpty() ? 401 : 200, userInfo));
        server.createContext("/v1.0/me/getMemberObjects", this::groups);
        server.start();
    }

    /**
     * Returns the server settings for signing in with this provider.
     *
     * @param roles the group-to-role mapping, such as {@code dev=editor}
     */
    public Map<Setting<?>, String> settings(String roles) {
        return Map.of(
                Settings.HTTP_URL,
                "https://config.example",
                Settings.HTTP_OIDC_ISSUER,
                address(),
                Settings.HTTP_OIDC_CLIENT_ID,
                CLIENT,
                Settings.HTTP_OIDC_CLIENT_SECRET,
                SECRET,
                Settings.HTTP_OIDC_ROLES,
                roles);
    }

    private void keys(HttpExchange exchange) {
        Callable<Void> delayedResponse = () -> {
            respond(exchange, 200, new JsonObject(new JWKSet(KEY.toPublicJWK()).toString()));
            return null;
        };
        var unused = scheduler.schedule(delayedResponse, keysDelayMs, TimeUnit.MILLISECONDS);
    }

    public String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private static void respond(HttpExchange exchange, int status, JsonObject json) throws IOException {
        byte[] bytes = json.encode().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    static Map<String, String> form(String text) {
        Map<String, String> form = new HashMap<>();
        for (String part : text.split("&", -1)) {
            int equals = part.indexOf('=');
            form.put(part.substring(0, equals), URLDecoder.decode(part.substring(equals + 1), StandardCharsets.UTF_8));
        }
        return form;
    }

    /** Authenticates the client with the configured method. Both credentials are form-encoded. */
    private boolean authenticatesClient(HttpExchange exchange, Map<String, String> form) {
        String header = exchange.getRequestHeaders().getFirst("Authorization");
        if (header == null || clientInForm) {
            return clientInForm && SECRET.equals(form.get("client_secret")) && CLIENT.equals(form.get("client_id"));
        }
        String[] both = new String(Base64.getDecoder().decode(header.substring(6)), StandardCharsets.UTF_8).split(":");
        return both.length == 2
                && URLDecoder.decode(both[0], StandardCharsets.UTF_8).equals(CLIENT)
                && URLDecoder.decode(both[1], StandardCharsets.UTF_8).equals(SECRET);
    }

    private void token(HttpExchange exchange) throws IOException {
        Map<String, String> form = form(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        if (authenticatesClient(exchange, form)) {
            respond(
                    exchange,
                    200,
                    new JsonObject()
                            .put("id_token", signed(identity, lastAuthorizationRequest.get("nonce")))
                            .put("access_token", access.isEmpty() ? "for the provider alone" : signed(access, null)));
        } else {
            respond(
                    exchange,
                    401,
                    new JsonObject().put("error", "invalid_client").put("error_description", "Bad\nsecret"));
        }
    }

    private String signed(Map<String, Object> extraClaims, String nonce) throws IOException {
        JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder()
                .issuer(discovery.getString("issuer"))
                .audience(nonce == null ? "account" : CLIENT)
                .subject("1")
                .issueTime(new Date())
                .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                .claim("nonce", nonce);
        extraClaims.forEach(claims::claim);
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(KEY.getKeyID()).build(), claims.build());
        try {
            token.sign(new RSASSASigner(KEY));
            return token.serialize();
        } catch (JOSEException e) {
            throw new IOException(e);
        }
    }

    private void groups(HttpExchange exchange) throws IOException {
        boolean known = exchange.getRequestMethod().equals("POST")
                && exchange.getRequestHeaders().getFirst("Authorization").equals("Bearer for the provider alone");
        respond(exchange, known ? 200 : 403, new JsonObject().put("value", new JsonArray(overageGroups)));
    }

    /** Simulates a browser that follows this authorization URL, and returns the URL's query parameters. */
    public Map<String, String> visit(String address) {
        lastAuthorizationRequest.clear();
        lastAuthorizationRequest.putAll(form(address.substring(address.indexOf('?') + 1)));
        return lastAuthorizationRequest;
    }

    @Override
    public void close() {
        server.stop(0);
        scheduler.shutdownNow();
    }
}
