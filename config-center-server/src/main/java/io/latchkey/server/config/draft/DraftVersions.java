package io.latchkey.server.config.draft;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Numbers drafts so that a key never has the same draft version twice. An approval names only a key and a version, and
 * would otherwise cover a draft that replaced the reviewed one.
 *
 * <p>The highest version of the drafts that have ended is stored for each of a fixed number of buckets of keys. The
 * table is therefore bounded, reveals no names, and outlives namespaces. Keys that share a bucket skip numbers.
 */
public final class DraftVersions {
    private static final int FORMAT = 1;
    private static final String ENDED = "ended";
    private static final int BUCKETS = 1_024;

    /** 2026-01-01T00:00:00Z. */
    private static final long ORIGIN_MS = 1_767_225_600_000L;

    private DraftVersions() {}

    /** Returns the version for the next save of a key's draft. */
    static int next(DataTree tree, ConfigKey key, @Nullable Draft present) {
        int ended = table(tree).getInteger(bucket(key), 0);
        return Math.max(Math.max(ended, afterRestore(tree)), present == null ? 0 : present.version()) + 1;
    }

    /**
     * A backup lacks the versions that were assigned after it, so numbering continues from the time of the restore, in
     * seconds. Data that had no users then, such as an import from ZooKeeper, had no approvals to confuse.
     */
    private static int afterRestore(DataTree tree) {
        Stat restored = RestoreMarker.stat(tree);
        ZNode users = tree.node(AccessStore.USERS);
        return restored == null || users == null || users.czxid() > restored.mzxid()
                ? 0
                : (int) TimeUnit.MILLISECONDS.toSeconds(Math.max(0, restored.mtime() - ORIGIN_MS));
    }

    /** Returns a request that fails if a draft has ended since this tree, or creates the missing table. */
    static Request guard(DataTree tree) {
        ZNode node = tree.node(DraftStore.ROOT);
        return node == null
                ? ConfigTree.createInternalNode(DraftStore.ROOT, null)
                : new Request.Check(DraftStore.ROOT, node.version());
    }

    /** Returns a request that records the end of existing drafts, and fails if another has ended since this tree. */
    public static Request retire(DataTree tree, List<Draft> drafts) {
        JsonObject table = table(tree);
        for (Draft draft : drafts) {
            String bucket = bucket(draft.key());
            table.put(bucket, Math.max(table.getInteger(bucket, 0), draft.version()));
        }
        byte[] data =
                new JsonObject().put("v", FORMAT).put(ENDED, table).toBuffer().getBytes();
        return new Request.SetData(
                DraftStore.ROOT,
                data,
                Objects.requireNonNull(tree.node(DraftStore.ROOT)).version());
    }

    private static JsonObject table(DataTree tree) {
        ZNode node = tree.node(DraftStore.ROOT);
        byte[] data = node == null ? null : node.data();
        return data == null ? new JsonObject() : new JsonObject(Buffer.buffer(data)).getJsonObject(ENDED);
    }

    /** The hash code of a string is specified, so it is the same in every release. */
    private static String bucket(ConfigKey key) {
        return Integer.toString(Math.floorMod((key.namespace() + "/" + key.key()).hashCode(), BUCKETS));
    }
}
