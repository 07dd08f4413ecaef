package io.latchkey.zab.tree;

import io.latchkey.zab.core.Zxid;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Whether the tree has taken the place of other data, since a backup was restored or another tree imported. What
 * clients have seen of those data may never have happened in this tree, though its zxids are greater. So they must not
 * go on from there: they would keep it for ever.
 *
 * <p>A node says so. Its mzxid is the first zxid of the new history, and its data the last one that sessions may have
 * seen. The first leader writes it once more, before all else: so the new history begins in an epoch that no other one
 * has used ({@link #epoch}), even if the same tree is put in place a second time.
 */
public final class RestoreMarker {
    /** So far goes the epoch up. There were fewer elections since the tree was saved. */
    public static final long EPOCHS_AHEAD = 1 << 16;

    static final String NAME = "beginning";

    private static final String PATH = SystemNodes.RESERVED + "/" + NAME;

    /** No elections follow one another as fast. */
    private static final long EPOCH_MS = 250;

    /** Two hours. More would leave fewer epochs, and JavaScript's numbers are exact up to two millions of them. */
    private static final long EPOCHS = EPOCHS_AHEAD / 2;

    private static final VarHandle ZXID = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private RestoreMarker() {}

    /**
     * Whether somebody has to read everything again.
     *
     * @param held he has everything up to this zxid; 0 or less for nothing
     */
    public static boolean endsCopy(DataTree tree, long held) {
        ZNode node = tree.node(PATH);
        boolean marked = node != null && held < node.stat().mzxid();
        // earlier releases restore without such a node, but go up by as many epochs
        return held > 0 && (marked || Zxid.epoch(held) + EPOCHS_AHEAD <= Zxid.epoch(tree.zxid()));
    }

    /** Whether a client has seen a transaction that may never have happened: no session goes on from there. */
    public static boolean endsSession(DataTree tree, long seen) {
        ZNode node = tree.node(PATH);
        return node != null && seen < node.stat().mzxid() && seen > lastSeen(node);
    }

    /** Whether the tree has ever taken the place of others: then a key may have had the same version twice. */
    public static boolean isIn(DataTree tree) {
        return tree.node(PATH) != null;
    }

    private static long lastSeen(ZNode node) {
        byte[] zxid = node.data();
        return zxid == null || zxid.length < Long.BYTES ? 0 : (long) ZXID.get(zxid, 0);
    }

    /** The tree, for servers whose clients come along from where it was made. */
    public static DataTree of(DataTree tree) {
        TreeEdit edit = new TreeEdit(tree, tree.zxid(), 0);
        mark(edit, tree.zxid());
        return edit.tree();
    }

    /** @param last zxid of the tree that was saved */
    static void mark(TreeEdit edit, long last) {
        ZNode node = edit.node(PATH);
        // what an earlier beginning has ended is still ended
        byte[] seen = new byte[Long.BYTES];
        ZXID.set(seen, 0, node == null ? last : Math.min(last, lastSeen(node)));
        if (node == null) { // a tree that looks like ZooKeeper's still does, see HiddenDefaultNodes
            edit.createSystemNode(new Txn.Create(PATH, seen, SystemNodes.READ_ONLY, NodeKind.PERSISTENT, 0));
        } else {
            edit.apply(new Txn.SetData(PATH, seen, 0));
        }
    }

    /** What the first leader has to do before all else; null if there is nothing to do, or it is done. */
    public static @Nullable Request firstRequest(DataTree tree) {
        ZNode node = tree.node(PATH);
        return node == null || node.stat().version() > 0 ? null : new Request.SetData(PATH, node.data(), 0);
    }

    /**
     * An epoch that a server promises before it starts with such a tree, so that the first leader takes a later one. It
     * differs with the time: so whoever puts the same tree in place again need not know how far the last history came.
     *
     * @param ofTree the epoch of the tree, or one above it
     */
    public static long epoch(long ofTree, long nowMs) {
        return ofTree + nowMs / EPOCH_MS % EPOCHS;
    }
}
