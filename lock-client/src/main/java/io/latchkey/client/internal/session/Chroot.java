package io.latchkey.client.internal.session;

import java.util.ArrayList;
import java.util.List;

/**
 * Translates between client and server paths.
 *
 * @param prefix the empty string, or a path such as {@code /app}
 */
record Chroot(String prefix) {

    String toServer(String path) {
        return path.equals("/") && !prefix.isEmpty() ? prefix : prefix + path;
    }

    /** Returns the paths of the prefix's nodes, top down. */
    List<String> levels() {
        List<String> levels = new ArrayList<>();
        for (int slash = prefix.indexOf('/', 1); slash > 0; slash = prefix.indexOf('/', slash + 1)) {
            levels.add(prefix.substring(0, slash));
        }
        if (!prefix.isEmpty()) {
            levels.add(prefix);
        }
        return levels;
    }

    String toClient(String path) {
        if (prefix.isEmpty() || !path.startsWith(prefix)) {
            return path;
        }
        return path.length() == prefix.length() ? "/" : path.substring(prefix.length());
    }
}
