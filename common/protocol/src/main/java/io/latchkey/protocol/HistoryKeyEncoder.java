package io.latchkey.protocol;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a configuration key as a single znode name, so that multi-level keys need no directories in their namespace's
 * history. {@code :} represents {@code /}, and {@code ~} escapes a literal {@code :} or {@code ~}. A name that would be
 * too long is replaced by {@code ~#} and its hash; no other name has that prefix.
 */
public final class HistoryKeyEncoder {
    /** The parent of the version history of all namespaces. Only the server writes it. */
    public static final String ROOT = "/latchkey/history";

    private static final int LENGTH_MAX = 4_000;
    private static final String HASHED = "~#";

    private HistoryKeyEncoder() {}

    public static String of(String key) {
        String name = key.replace("~", "~~").replace(":", "~:").replace('/', ':');
        return name.length() <= LENGTH_MAX ? name : HASHED + HexFormat.of().formatHex(Sha256.of(key));
    }

    /** Decodes a history name, or returns null if it is a hash. */
    public static @Nullable String keyOf(String name) {
        if (name.startsWith(HASHED)) {
            return null;
        }
        StringBuilder key = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c == '~' && i + 1 < name.length()) {
                key.append(name.charAt(++i));
            } else {
                key.append(c == ':' ? '/' : c);
            }
        }
        return key.toString();
    }
}
