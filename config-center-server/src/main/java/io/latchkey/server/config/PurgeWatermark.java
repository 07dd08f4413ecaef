package io.latchkey.server.config;

import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Records when namespaces were purged, without naming them. A purged namespace no longer shows that its keys were
 * deleted, so any namespace that was created after a purge may lack earlier deletions. Clients that were disconnected
 * since then reload it, instead of keeping the deleted keys.
 */
public final class PurgeWatermark {
    /** Its data is the zxids before the first and the latest purge, separated by a space. */
    private static final String PATH = ReservedPath.DELETED_KEYS;

    private PurgeWatermark() {}

    private static String @Nullable [] zxids(DataTree tree) {
        ZNode node = tree.node(PATH);
        byte[] data = node == null ? null : node.data();
        return data == null ? null : new String(data, StandardCharsets.US_ASCII).split(" ", -1);
    }

    /** Returns the request that records a purge of this tree. */
    public static Request advance(DataTree tree) {
        String[] zxids = zxids(tree);
        byte[] data = ((zxids == null ? Long.toString(tree.zxid()) : zxids[0]) + " " + tree.zxid())
                .getBytes(StandardCharsets.US_ASCII);
        ZNode node = tree.node(PATH);
        return node == null
                ? ConfigTree.createInternalNode(PATH, data)
                : new Request.SetData(PATH, data, node.version());
    }

    /** Returns the zxid up to which an earlier namespace with this name may have been purged, or 0. */
    static long of(DataTree tree, String namespace) {
        String[] zxids = zxids(tree);
        if (zxids == null) {
            return 0;
        }
        ZNode history = tree.node(ConfigKey.historyPath(namespace));
        long created = history == null ? Long.MAX_VALUE : history.czxid();
        return created <= Long.parseLong(zxids[0]) ? 0 : Math.min(Long.parseLong(zxids[1]), created - 1);
    }
}
