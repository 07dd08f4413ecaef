package io.latchkey.server.http.support;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives the secrets with which Apollo clients sign requests. Verifying a signature requires the secret itself rather
 * than a hash. To avoid storing secrets, each is derived on demand from the token's ID and this key, which all servers
 * have in their settings.
 */
public final class ApolloKey {
    /** Replaces the hash in such a token. No text has this hash, so the token cannot be used in any other way. */
    public static final String MARK = "apollo";

    /** The length of the secrets that Apollo's portal generates. */
    private static final int SECRET_BYTES = 16;

    private final SecretKeySpec key;

    public ApolloKey(String text) {
        this.key = new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), "HmacSHA256");
    }

    /** Returns a token's secret, which is stable and identical on all servers. */
    public String secret(String tokenId) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(key);
            byte[] made = mac.doFinal((MARK + " " + tokenId).getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(Arrays.copyOf(made, SECRET_BYTES));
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
