package io.latchkey.server.http.support;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Makes the secrets with which Apollo's clients sign their requests. To check a signature takes the secret itself, and
 * not only a hash. So that no server has to keep secrets, each is made anew of this key, which all servers have in
 * their settings, and of the id of a token.
 */
public final class ApolloKey {
    /** Stands in such a token in the place of its hash. No text has this hash, so nobody signs in otherwise by it. */
    public static final String MARK = "apollo";

    /** As long as the secrets that Apollo's portal makes. */
    private static final int SECRET_BYTES = 16;

    private final SecretKeySpec key;

    public ApolloKey(String text) {
        this.key = new SecretKeySpec(text.getBytes(StandardCharsets.UTF_8), "HmacSHA256");
    }

    /** The secret of a token, the same at any time and on all servers. */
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

    /** Leaves out the key, which must not reach a log. */
    @Override
    public String toString() {
        return "Apollo signing key";
    }
}
