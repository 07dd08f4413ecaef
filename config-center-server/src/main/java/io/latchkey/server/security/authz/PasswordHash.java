package io.latchkey.server.security.authz;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Salted PBKDF2 with HMAC-SHA-256, stored with its parameters as {@code pbkdf2-sha256:ROUNDS:SALT:HASH}. Hashing
 * deliberately takes about 100 ms of CPU time and must never run on an event loop.
 */
public final class PasswordHash {
    /** As recommended by OWASP. */
    public static final int ROUNDS = 600_000;

    /** Describes the rule that {@link #isValidPassword} enforces. */
    public static final String PASSWORD_RULE = "a password must have 8 to 1000 characters";

    private static final String SCHEME = "pbkdf2-sha256";
    private static final int SALT_BYTES = 16;
    private static final int HASH_BITS = 256;
    private static final int PASSWORD_MIN = 8;
    private static final int PASSWORD_MAX = 1_000;

    private PasswordHash() {}

    public static boolean isValidPassword(String text) {
        return text.length() >= PASSWORD_MIN && text.length() <= PASSWORD_MAX;
    }

    public static String create(String password, int rounds, SecureRandom random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        Base64.Encoder text = Base64.getEncoder().withoutPadding();
        return String.join(
                ":",
                SCHEME,
                String.valueOf(rounds),
                text.encodeToString(salt),
                text.encodeToString(hash(password, salt, rounds)));
    }

    /** Computes a hash with the given number of rounds. */
    public interface Hashing {
        byte[] hash(String password, byte[] salt, int rounds);
    }

    /**
     * Returns whether the password matches. Always performs {@code roundsInAll} + 1 rounds, so that timing reveals
     * neither the parameters of a hash nor whether the user exists.
     *
     * @param roundsInAll at least the round count of the stored hash
     */
    public static boolean matches(String password, String stored, int roundsInAll, Hashing hashing) {
        String[] parts = stored.split(":", -1);
        if (parts.length != 4 || !parts[0].equals(SCHEME)) {
            throw new IllegalStateException("a password hash uses a scheme that this version does not support");
        }
        int rounds = Integer.parseInt(parts[1]);
        byte[] salt = Base64.getDecoder().decode(parts[2]);
        byte[] found = hashing.hash(password, salt, rounds);
        byte[] rest = hashing.hash(password, salt, Math.max(0, roundsInAll - rounds) + 1);
        return rest.length > 0 && MessageDigest.isEqual(Base64.getDecoder().decode(parts[3]), found);
    }

    /** Returns the round count of a stored hash, or 0 if there is none or its format is unknown. */
    static int rounds(@Nullable String stored) {
        String[] parts = stored == null ? new String[0] : stored.split(":", -1);
        return parts.length == 4 && parts[0].equals(SCHEME) ? Integer.parseInt(parts[1]) : 0;
    }

    public static byte[] hash(String password, byte[] salt, int rounds) {
        PBEKeySpec spec = new PBEKeySpec(password.toCharArray(), salt, rounds, HASH_BITS);
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(spec)
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has PBKDF2 with HMAC-SHA-256", e);
        } finally {
            spec.clearPassword();
        }
    }
}
