package io.latchkey.server.http.support;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** The secret admin key, which changes when its file is replaced. Thread-safe. */
public final class AdminKey {
    /** Describes the rule that {@link #isValid} enforces. */
    public static final String EXPECTED =
            "the admin key must have at most 1024 characters, all ASCII, because it is sent in an HTTP header";

    /** The prefix of all server-generated keys. */
    public static final String GENERATED_PREFIX = "latchkey-admin-";

    private final @Nullable Path file;
    private volatile String text;

    /** @param file see {@link #file} */
    public AdminKey(String text, @Nullable Path file) {
        this.text = text;
        this.file = file;
    }

    /** Creates a configured key. */
    public AdminKey(String text) {
        this(text, null);
    }

    /** Returns whether the text is valid in a header. */
    public static boolean isValid(String text) {
        return text.matches("[ -~]{0,1024}");
    }

    /** Returns whether the text looks like a server-generated key. No other secret has that form. */
    public static boolean isGenerated(String text) {
        return text.matches(GENERATED_PREFIX + "[A-Za-z0-9_-]{43}");
    }

    /** Returns the file of a generated key, or null if the key was configured. */
    public @Nullable Path file() {
        return file;
    }

    /** Replaces the key. The previous key is rejected from now on. */
    public void replace(String replacement) {
        text = replacement;
    }

    /** Compares the presented key in constant time. */
    public boolean matches(String presented) {
        return MessageDigest.isEqual(presented.getBytes(StandardCharsets.UTF_8), text.getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the key, which must not be logged. */
    @Override
    public String toString() {
        return "an admin key";
    }
}
