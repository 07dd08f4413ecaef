package io.latchkey.compat.apollo;

import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Token;
import io.vertx.core.http.HttpServerRequest;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The proof that a client knows its secret: {@code Authorization: Apollo APP:SIGNATURE}.
 *
 * @param signed the candidate signed strings, which differ between client languages
 */
record ApolloSignature(String application, String signature, long timeMs, Set<String> signed) {
    /** The tolerated clock skew. A request replayed within this window can only read. */
    private static final long CLOCK_SKEW_MS = TimeUnit.MINUTES.toMillis(5);

    private static final Pattern FORM = Pattern.compile("(?i)Apollo ([^:]+):(\\S+)");
    private static final Pattern TIME = Pattern.compile("\\d{1,18}");

    /** Returns null if the request is unsigned. */
    static @Nullable ApolloSignature of(HttpServerRequest request) {
        String authorization = request.getHeader("Authorization");
        String time = request.getHeader("Timestamp");
        Matcher form = FORM.matcher(authorization == null ? "" : authorization.strip());
        if (!form.matches() || time == null || !TIME.matcher(time).matches()) {
            return null;
        }
        String path = request.path();
        String query = request.query() == null ? "" : "?" + request.query();
        Set<String> signed = new LinkedHashSet<>();
        signed.add(request.uri());
        signed.add(decoded(path) + query); // The Go client.
        signed.add(withoutPrefix(path) + query); // The Python client.
        signed.add(decoded(withoutPrefix(path)) + query);
        return new ApolloSignature(form.group(1), form.group(2), Long.parseLong(time), signed);
    }

    private static String decoded(String path) {
        try {
            return URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return path;
        }
    }

    private static String withoutPrefix(String path) {
        return path.startsWith(ApolloAdapter.PREFIX) ? path.substring(ApolloAdapter.PREFIX.length()) : path;
    }

    /** Verifies the signature. Returns null if no valid token of the application has this secret. */
    @Nullable
    Authentication verify(AccessPolicy policy, ApolloKey key, long nowMs, Consumer<Token> onExpired) {
        if (Math.abs(nowMs - timeMs) > CLOCK_SKEW_MS) {
            return null;
        }
        for (Token token : policy.tokens()) {
            Identity identity = Identity.token(token.id());
            if (token.hash().equals(ApolloKey.MARK) && token.name().equals(application)) {
                for (long version : token.secretVersions().toArray()) {
                    if (isSignedBy(key.secret(token.id(), version))) {
                        if (!policy.isValid(identity, nowMs)) {
                            onExpired.accept(token);
                            return null;
                        }
                        return new Authentication(identity, Authentication.CredentialType.TOKEN, token.id(), version);
                    }
                }
            }
        }
        return null;
    }

    private boolean isSignedBy(String secret) {
        return signed.stream()
                .anyMatch(text -> MessageDigest.isEqual(
                        sign(secret, timeMs + "\n" + text).getBytes(StandardCharsets.US_ASCII),
                        signature.getBytes(StandardCharsets.US_ASCII)));
    }

    private static String sign(String secret, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA1"));
            return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA1 is not available", e);
        }
    }
}
