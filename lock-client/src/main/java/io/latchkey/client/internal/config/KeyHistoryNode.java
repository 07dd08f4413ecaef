package io.latchkey.client.internal.config;

import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.protocol.HistoryKeyEncoder;
import org.jspecify.annotations.Nullable;

/**
 * Locates the history node with which Latchkey servers version a key. The key's version is this node's version plus 1,
 * and continues when the key is deleted and re-created. See docs/reference/configuration.md.
 */
public final class KeyHistoryNode {
    private static final String CONFIG = "/config";

    private KeyHistoryNode() {}

    /**
     * Returns the key's history node, or null where keys are not versioned: outside of {@code /config} and under a
     * chroot.
     */
    static @Nullable String of(SharedClientState core, String path) {
        boolean counted = core.options().configRoot().equals(CONFIG)
                && core.options().servers().chroot().isEmpty();
        return counted ? of(path) : null;
    }

    /** Returns the history node of the key at this path, or null for a namespace. */
    public static @Nullable String of(String path) {
        int namespace = CONFIG.length() + 1;
        int slash = path.indexOf('/', namespace);
        return slash < 0
                ? null
                : HistoryKeyEncoder.ROOT + "/" + path.substring(namespace, slash + 1)
                        + HistoryKeyEncoder.of(path.substring(slash + 1));
    }
}
