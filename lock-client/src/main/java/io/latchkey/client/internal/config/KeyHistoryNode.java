package io.latchkey.client.internal.config;

import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.protocol.HistoryKeyEncoder;
import org.jspecify.annotations.Nullable;

/**
 * The node by which Latchkey's servers count the versions of a key: the key's version is the version of this node plus
 * 1. It goes on when the key is deleted and made again. See docs/use/configuration-center.md.
 */
public final class KeyHistoryNode {
    private static final String CONFIG = "/config";

    private KeyHistoryNode() {}

    /**
     * The history node of a key. Null where servers count no versions: outside of {@code /config}, and below a chroot.
     */
    static @Nullable String of(SharedClientState core, String path) {
        boolean counted = core.options().configRoot().equals(CONFIG)
                && core.options().servers().chroot().isEmpty();
        return counted ? of(path) : null;
    }

    /** The history node of the key whose value is at that path; null for a namespace. */
    public static @Nullable String of(String path) {
        int namespace = CONFIG.length() + 1;
        int slash = path.indexOf('/', namespace);
        return slash < 0
                ? null
                : HistoryKeyEncoder.ROOT + "/" + path.substring(namespace, slash + 1)
                        + HistoryKeyEncoder.of(path.substring(slash + 1));
    }
}
