package io.latchkey.zab.tree;

import io.latchkey.zab.core.Zxid;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Marks a tree that replaced other data through a restore or import. Transactions that clients saw before may not exist
 * in this tree, although its zxids are greater. Clients must not resume from that state, or they would keep it
 * indefinitely.
 *
 * <p>The marker is a node whose mzxid is the first zxid of the new history, and whose data is the last zxid that
 * sessions may have seen. The first leader rewrites it before anything else, so the new history starts in an unused
 * epoch even if the same tree is restored twice.
 */
public final class RestoreMarker {
    /** The least increase of the epoch by a restore in earlier releases, which exceeds the number of elections since the tree was saved. */
    public static final long EPOCHS_AHEAD = 1 << 16;

    static final String NAME = "beginning";

    private static final String PATH = SystemNodes.RESERVED + "/" + NAME;

    private static final VarHandle ZXID = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private RestoreMarker() {}

    /**
     * Returns whether a client's cached copy is invalid and must be reloaded.
     *
     * @param held the zxid up to which the client has everything, or 0 or less for nothing
     */
    public static boolean invalidatesCache(DataTree tree, long held) {
        ZNode node = tree.node(PATH);
        boolean marked = node != null && held < node.stat().mzxid();
        // Earlier releases restore without a marker, but increase the epoch by the same amount.
        return held > 0 && (marked || Zxid.epoch(held) + EPOCHS_AHEAD <= Zxid.epoch(tree.zxid()));
    }

    /**
     * Returns whether a client has seen a transaction that may not exist in this history, so that its session cannot
     * resume.
     */
    public static boolean invalidatesSession(DataTree tree, long seen) {
        ZNode node = tree.node(PATH);
        return node != null && seen < node.stat().mzxid() && seen > lastSeen(node);
    }

    /** Returns whether a transaction precedes the last restore, so that its effect may have been undone before that. */
    public static boolean isRestored(DataTree tree, long zxid) {
        ZNode node = tree.node(PATH);
        return node != null && zxid < node.mzxid();
    }

    /** Returns whether the tree was ever restored, in which case a key may have had the same version twice. */
    public static boolean isPresentIn(DataTree tree) {
        return tree.node(PATH) != null;
    }

    /** Returns the marker's metadata, whose mzxid and mtime are those of the last restore; null if there was none. */
    public static @Nullable Stat stat(DataTree tree) {
        ZNode node = tree.node(PATH);
        return node == null ? null : node.stat();
    }

    /** Returns the zxid of the data that the tree was restored from, or that of the tree if it was never restored. */
    public static long sourceZxid(DataTree tree) {
        ZNode node = tree.node(PATH);
        return node == null ? tree.zxid() : lastSeen(node);
    }

    private static long lastSeen(ZNode node) {
        byte[] zxid = node.data();
        return zxid == null || zxid.length < Long.BYTES ? 0 : (long) ZXID.get(zxid, 0);
    }

    /** Returns the marked tree, for a cluster that takes over the clients of the tree's source. */
    public static DataTree of(DataTree tree) {
        TreeEdit edit = new TreeEdit(tree, tree.zxid(), 0);
        mark(edit, tree.zxid());
        return edit.tree();
    }

    /** @param last the zxid of the saved tree */
    static void mark(TreeEdit edit, long last) {
        ZNode node = edit.node(PATH);
        // Whatever an earlier restore invalidated stays invalid.
        byte[] seen = new byte[Long.BYTES];
        ZXID.set(seen, 0, node == null ? last : Math.min(last, lastSeen(node)));
        if (node == null) { // A tree that looks like ZooKeeper's still does; see HiddenDefaultNodes.
            edit.createSystemNode(new Txn.Create(PATH, seen, SystemNodes.READ_ONLY, NodeKind.PERSISTENT, 0));
        } else {
            edit.apply(new Txn.SetData(PATH, seen, 0));
        }
    }

    /** Returns the request that the first leader must propose before any other, or null if none is needed. */
    public static @Nullable Request firstRequest(DataTree tree) {
        ZNode node = tree.node(PATH);
        return node == null || node.stat().version() > 0 ? null : new Request.SetData(PATH, node.data(), 0);
    }

    /** Returns whether the operation is that of the {@link #firstRequest}. */
    public static boolean isRewrittenBy(Txn op) {
        return op instanceof Txn.SetData set && set.path().equals(PATH);
    }
}
