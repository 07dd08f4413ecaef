package io.latchkey.server.security.authz;

import io.latchkey.protocol.AccessToken;
import io.latchkey.protocol.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The text of a token, {@code lk_ID_SECRETCHECK}. Secret scanners recognize the prefix, and the last six characters are
 * a checksum that detects typos. It is a bearer credential, so the server stores only its hash.
 */
public record TokenFormat(String id, String text) {
    private static final String ID_LETTERS = "abcdefghijklmnopqrstuvwxyz234567";
    private static final int ID_LENGTH = 8;
    private static final int SECRET_BYTES = 32;

    public static TokenFormat generate(SecureRandom random) {
        StringBuilder id = new StringBuilder();
        for (int i = 0; i < ID_LENGTH; i++) {
            id.append(ID_LETTERS.charAt(random.nextInt(ID_LETTERS.length())));
        }
        return generate(id.toString(), random);
    }

    /** Generates a new secret for an existing ID. */
    public static TokenFormat generate(String id, SecureRandom random) {
        return new TokenFormat(id, AccessToken.of(id, generateSecret(random)).text());
    }

    /** Generates a 256-bit secret that is safe for headers and cookies. */
    public static String generateSecret(SecureRandom random) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    /** Returns null if the text is not a well-formed token. */
    public static @Nullable TokenFormat parse(String text) {
        AccessToken token = AccessToken.parse(text);
        return token == null ? null : new TokenFormat(token.id(), text);
    }

    /** Returns the hash of a secret. A secret of this length does not need a slow hash. */
    public static String hash(String secret) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Sha256.of(secret));
    }

    boolean hasHash(String hash) {
        return MessageDigest.isEqual(
                hash(text).getBytes(StandardCharsets.US_ASCII), hash.getBytes(StandardCharsets.US_ASCII));
    }

    /** Omits the secret, which must not be logged. */
    @Override
    public String toString() {
        return "token " + id;
    }
}
