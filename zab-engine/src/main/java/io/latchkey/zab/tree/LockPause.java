package io.latchkey.zab.tree;

import io.latchkey.protocol.CuratorLatches;
import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.PauseEntry;
import io.latchkey.protocol.ZPath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The time after a restore in which no lock is granted, because a holder from before it may still have a valid lease.
 *
 * <p>One session without a client stands for all such holders. It owns a {@link PauseEntry} at the head of every queue
 * that a client joins, so each recipe waits in its usual way. The pause ends when the session expires, and like any
 * session it survives restarts and gets its full timeout from each new leader.
 */
public final class LockPause {
    /** The session of a restored tree, whose timeout is the longest in the saved tree. Its server ID is 0. */
    private static final long REQUESTED = 0x00ff_ffff_ffff_fffeL;

    /** Replaces {@link #REQUESTED}. It has another ID, so that the earlier deadline cannot end it. */
    private static final long STARTED = REQUESTED + 1;

    private static final String LATCH = "latch-";

    private LockPause() {}

    /** Returns the session that blocks all locks, or null if locks are granted. */
    public static @Nullable Session session(DataTree tree) {
        Session started = tree.session(STARTED);
        return started == null ? tree.session(REQUESTED) : started;
    }

    /** Returns the tree with a pause, for a cluster that takes over the sessions of the tree's source. */
    public static DataTree of(DataTree tree) {
        TreeEdit edit = new TreeEdit(tree, tree.zxid(), 0);
        if (tree.session(REQUESTED) == null) {
            edit.apply(request(tree));
        }
        return edit.tree();
    }

    /** Returns the transaction that requests a pause. It depends only on the tree, like the rest of a restore. */
    static Txn request(DataTree saved) {
        int longestMs =
                saved.sessions().stream().mapToInt(Session::timeoutMs).max().orElse(1);
        return new Txn.OpenSession(REQUESTED, new byte[Session.PASSWORD_BYTES], longestMs);
    }

    /**
     * Returns the transactions that start a requested pause, or none if there is no request.
     *
     * @param timeoutMsMax the longest timeout that a session may have had
     * @param password random bytes, so that no client can end or renew the session
     */
    public static List<Txn> start(DataTree tree, int timeoutMsMax, byte[] password) {
        Session requested = tree.session(REQUESTED);
        if (requested == null || tree.session(STARTED) != null || tree.ephemeralCount(REQUESTED) > 0) {
            return List.of();
        }
        return List.of(
                new Txn.CloseSession(REQUESTED, List.of(), false),
                new Txn.OpenSession(STARTED, password, Math.max(timeoutMsMax, requested.timeoutMs())));
    }

    /**
     * Returns the creation of the pause entry that must precede a new znode, or null if none is needed. It takes the
     * next sequence number, so the new znode must take the one after it.
     */
    static Txn.@Nullable Create entryBefore(TreeEdit edit, Request request) {
        if (!(request instanceof Request.Create create) || !create.mode().sequential()) {
            return null;
        }
        DataTree tree = edit.treeSoFar();
        Session pause = session(tree);
        int slash = create.path().lastIndexOf('/');
        if (pause == null || slash < 0) {
            return null;
        }
        String queue = slash == 0 ? ZPath.ROOT : create.path().substring(0, slash);
        ZNode parent = tree.node(queue);
        String mark = parent == null ? null : markSeenBy(create, queue);
        if (parent == null || mark == null) {
            return null;
        }
        String prefix = PauseEntry.PREFIX + mark;
        boolean exists = mark.equals(LATCH) // Latches are not indexed.
                ? parent.childNames().stream().anyMatch(name -> name.startsWith(prefix))
                : !tree.attempt(queue, prefix).isEmpty();
        String path = ZPath.child(queue, prefix + OpPreparer.sequence(parent.createCount()));
        return exists ? null : new Txn.Create(path, PauseEntry.data(), Acl.OPEN, NodeKind.EPHEMERAL, pause.id());
    }

    /** Returns the end of a name that the creator's recipe takes for an exclusive entry, or null if it has no queue. */
    private static @Nullable String markSeenBy(Request.Create create, String queue) {
        if (EntryName.isOfOtherRecipe(queue) || ZPath.isAtOrBelow(queue, "/config") || SystemNodes.isReserved(queue)) {
            return null;
        }
        String path = create.path() + OpPreparer.sequence(0);
        EntryName entry = EntryName.parse(path);
        if (entry != null) {
            return entry.kind().exclusive().mark();
        } else if (CuratorLatches.isLatch(path)) {
            return LATCH;
        }
        // Other recipes follow ZooKeeper's, unless they register a service instance, which is a JSON object.
        byte[] data = create.data();
        boolean registration = data != null && data.length > 0 && data[0] == '{';
        return create.mode().kind() == NodeKind.EPHEMERAL && !registration ? EntryKind.LOCK.mark() : null;
    }
}
