package io.latchkey.server.http.support;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * The key of the administrators, a secret text.
 *
 * @param file the file on the server's machine that has the key; null if somebody has chosen the key
 */
public record AdminKey(String text, @Nullable Path file) {
    /** Tells what is right when {@link #fits} says no. */
    public static final String EXPECTED =
            "the admin key must have at most 1024 characters, all ASCII, because it is sent in an HTTP header";

    /** The beginning of all keys that servers make for themselves. */
    public static final String OWN_PREFIX = "latchkey-admin-";

    /** A key that somebody has chosen. */
    public AdminKey(String text) {
        this(text, null);
    }

    /** Whether a header can carry it. */
    public static boolean fits(String text) {
        return text.matches("[ -~]{0,1024}");
    }

    /** Whether a server may have made this key. No other secret looks like that. */
    public static boolean isOwn(String text) {
        return text.matches(OWN_PREFIX + "[A-Za-z0-9_-]{43}");
    }

    /** Whether this is the key. Takes the same time for a good guess as for a bad one. */
    boolean is(String presented) {
        return MessageDigest.isEqual(presented.getBytes(StandardCharsets.UTF_8), text.getBytes(StandardCharsets.UTF_8));
    }

    /** Leaves out the key, which must not reach a log. */
    @Override
    public String toString() {
        return "an admin key";
    }
}
