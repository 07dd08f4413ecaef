package io.latchkey.protocol;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A key of the configuration as the name of a single node, so that keys with several levels need no folders in the
 * history of their namespace. {@code :} stands for {@code /}; behind a {@code ~}, a {@code :} or {@code ~} stands for
 * itself. A name that would be too long is replaced by its hash behind {@code ~#}, with which no other name begins.
 */
public final class HistoryKeyEncoder {
    /** The node below which the revisions of all namespaces live; written by the server alone. */
    public static final String ROOT = "/latchkey/history";

    private static final int LENGTH_MAX = 4_000;
    private static final String HASHED = "~#";

    private HistoryKeyEncoder() {}

    public static String of(String key) {
        String name = key.replace("~", "~~").replace(":", "~:").replace('/', ':');
        return name.length() <= LENGTH_MAX ? name : HASHED + HexFormat.of().formatHex(Sha256.of(key));
    }

    /** The key that has this name in the history; null if the name is a hash. */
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
