package io.latchkey.zab.tree;

import io.latchkey.protocol.ZPath;
import java.util.Collection;
import java.util.List;

/**
 * Builds the initial tree of a new cluster from the tree of an old one. Clients have moved on since that tree was
 * saved, so none may resume from it: all sessions are expired and their ephemerals deleted. Their holders may still
 * be running, so the cluster starts with a {@link LockPause}. The old membership is discarded.
 *
 * <p>The result is a pure function of the arguments, so each server can compute it independently.
 */
public final class RestoredTreeFactory {
    private static final byte[] NO_BYTES = {};

    private final Preparer preparer;

    /** @param rules the leader's write rules, which apply to the deletions */
    public RestoredTreeFactory(List<WriteRule> rules) {
        this.preparer = new Preparer(rules);
    }

    /**
     * Returns the initial tree.
     *
     * @param zxid the zxid of its first transaction, above that of {@code old}
     * @param without subtrees to delete as well; they need not exist
     */
    public DataTree of(DataTree old, long zxid, Collection<String> without) {
        ZNode members = old.node(Request.StoreMembers.ZOOKEEPER_PATH);
        long timeMs = members == null ? 0 : members.stat().mtime(); // Any value works if it is the same on all servers.
        DataTree tree = old;
        long next = zxid;
        List<Long> sessions = old.sessions().stream().map(Session::id).sorted().toList();
        for (long id : sessions) {
            Submission end = Submission.ofServer(new Request.ExpireSession(id));
            tree = preparer.prepare(tree, next++, 0, 0, timeMs, end).applied().tree();
        }
        TreeEdit edit = TreeEdit.next(tree, next, timeMs);
        RestoreMarker.mark(edit, old.zxid());
        edit.apply(LockPause.request(old));
        delete(edit, Request.StoreMembers.PATH);
        without.forEach(path -> delete(edit, path));
        if (members != null) {
            int version = members.stat().version() + 1;
            edit.apply(new Txn.SetData(Request.StoreMembers.ZOOKEEPER_PATH, NO_BYTES, version));
        }
        return edit.tree();
    }

    private static void delete(TreeEdit edit, String path) {
        ZNode node = edit.node(path);
        if (node != null) {
            List.copyOf(node.childNames()).forEach(name -> delete(edit, ZPath.child(path, name)));
            edit.apply(new Txn.Delete(path));
        }
    }
}
