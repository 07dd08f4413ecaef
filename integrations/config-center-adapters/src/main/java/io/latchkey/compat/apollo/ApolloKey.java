package io.latchkey.compat.apollo;

import io.latchkey.server.http.support.DerivedToken;
import io.latchkey.server.http.support.ProblemException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Derives the secrets with which Apollo clients sign requests. Verifying a signature requires the secret itself rather
 * than a hash. To avoid storing secrets, each is derived on demand from the token's ID and this key, which all servers
 * have in their settings.
 */
public final class ApolloKey {
    /** See {@link DerivedToken#kind}. */
    static final String MARK = DerivedToken.APOLLO;

    /** The length of the secrets that Apollo's portal generates. */
    private static final int SECRET_BYTES = 16;

    private final SecretKeySpec key;

    public ApolloKey(String text) {
        this.key = new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), "HmacSHA256");
    }

    /** Returns the kind of access token that Apollo clients use, which is unavailable without a key. */
    public static DerivedToken tokenKind(@Nullable ApolloKey key) {
        return new AccessKeys(key);
    }

    private record AccessKeys(@Nullable ApolloKey key) implements DerivedToken {
        @Override
        public String kind() {
            return MARK;
        }

        @Override
        public void requireAvailable(boolean personal) {
            if (personal) {
                throw ProblemException.conflict(
                        "an Apollo access key cannot be a personal token; create it as an application token");
            } else if (key == null) {
                throw ProblemException.conflict(
                        "Apollo access keys are not enabled; set http.apolloKeyFile to the same key on all servers and"
                                + " restart them");
            }
        }

        @Override
        public String secret(String tokenId, long secretVersion) {
            return Objects.requireNonNull(key).secret(tokenId, secretVersion);
        }
    }

    String secret(String tokenId, long secretVersion) {
        String input = MARK + " " + tokenId + (secretVersion == 0 ? "" : " " + secretVersion);
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(key);
            byte[] created = mac.doFinal(input.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(Arrays.copyOf(created, SECRET_BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HmacSHA256 is not available", e);
        }
    }

    /** Omits the key, which must not be logged. */
    @Override
    public String toString() {
        return "Apollo signing key";
    }
}
