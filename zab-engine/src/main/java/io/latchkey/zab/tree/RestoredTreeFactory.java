package io.latchkey.zab.tree;

import io.latchkey.protocol.ZPath;
import java.util.Collection;
import java.util.List;

/**
 * What a new ensemble begins with when it gets the tree of an old one. Clients have done more since that tree was
 * saved, so none of them may continue from it: their sessions have ended, as if by their timeouts, and with them what
 * they held. Who belonged to the old ensemble is forgotten.
 *
 * <p>The result follows from the arguments alone, so that every server can make it for itself.
 */
public final class RestoredTreeFactory {
    private static final byte[] NO_BYTES = {};

    private final Preparer preparer;

    /** @param rules that a leader asks, since some nodes end */
    public RestoredTreeFactory(List<WriteRule> rules) {
        this.preparer = new Preparer(rules);
    }

    /**
     * The tree to begin with.
     *
     * @param zxid of the first thing that happens to it, above all that anybody has seen
     * @param without paths of nodes that go too, with all below them; may be missing
     */
    public DataTree of(DataTree old, long zxid, Collection<String> without) {
        ZNode members = old.node(Request.StoreMembers.ZOOKEEPER_PATH);
        long timeMs = members == null ? 0 : members.stat().mtime(); // any will do that is the same everywhere
        DataTree tree = old;
        long next = zxid;
        List<Long> sessions = old.sessions().stream().map(Session::id).sorted().toList();
        for (long id : sessions) {
            Submission end = Submission.ofServer(new Request.ExpireSession(id));
            tree = preparer.prepare(tree, next++, 0, 0, timeMs, end).applied().tree();
        }
        TreeEdit edit = TreeEdit.next(tree, next, timeMs);
        RestoreMarker.mark(edit, old.zxid());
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
