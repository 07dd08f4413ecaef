package io.latchkey.zab.tree;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A well-formed request to change the tree. The leader's {@link Preparer} turns it into a {@link Txn}. Paths are as the
 * client sent them, and the leader validates them with {@link ZPath}.
 */
public sealed interface Request {
    /** Expected version that matches every version. */
    int ANY_VERSION = -1;

    /** A client operation on one node. */
    sealed interface OfNode extends Request {
        String path();
    }

    record Create(String path, byte @Nullable [] data, List<Acl> acl, CreateMode mode) implements OfNode {}

    record Delete(String path, int version) implements OfNode {}

    record SetData(String path, byte @Nullable [] data, int version) implements OfNode {}

    record SetAcl(String path, List<Acl> acl, int version) implements OfNode {}

    /** Fails unless the znode exists with this version. Changes nothing. */
    record Check(String path, int version) implements OfNode {}

    /** Applies {@code ops} atomically. Only Create, Delete, SetData, Check and Refused are allowed. */
    record Multi(List<Request> ops) implements Request {}

    /**
     * Atomically creates an entry in each of these lock queues, creating missing queues. The result lists all created
     * nodes, with the entries last in the order of {@code entries}, and is empty if the entries already existed.
     *
     * @param entries at least one entry, each for a different queue
     * @param acl the ACL of all created nodes
     * @param onlyIfFree whether to fail with {@link ErrorCode#NOT_EMPTY} unless all are granted immediately
     * @param retried whether the session may already have these entries from a request whose response was lost, in
     *     which case nothing is created
     */
    record Acquire(List<NewEntry> entries, List<Acl> acl, boolean onlyIfFree, boolean retried) implements Request {}

    /**
     * A queue entry to create.
     *
     * @param queue the path of the queue's parent node
     * @param containers how many trailing nodes of that path to create as containers if missing, or 0 for none
     * @param prefix the name prefix, such as {@code _c_UUID-lock-}. It identifies the attempt, and its suffix marks the
     *     entry as exclusive ({@code lock-}, {@code __WRIT__}) or shared ({@code __READ__})
     * @param data the entry's data, which may describe its owner
     */
    record NewEntry(String queue, int containers, String prefix, byte @Nullable [] data) {
        /** Returns whether the entry would be granted immediately. */
        public boolean isFree(DataTree tree) {
            return tree.queue(queue).isFree(EntryName.isSharedPrefix(prefix)) && LockPause.session(tree) == null;
        }

        /**
         * Returns the name of the entry that an earlier request of this attempt created in the session, or null.
         * Entries of the same attempt in other sessions are ignored, because they are deleted with their session.
         */
        public @Nullable String findEntry(DataTree tree, long sessionId) {
            for (String name : tree.attempt(queue, prefix)) {
                ZNode node = tree.node(ZPath.child(queue, name));
                if (node != null && node.owner() == sessionId) {
                    return name;
                }
            }
            return null;
        }
    }

    /**
     * Acquires semaphore permits if they are available and no client is waiting, otherwise creates a queue entry.
     * Missing ancestors are created. The result lists all created nodes, with the permits or the entry last, and is
     * empty if they already existed.
     *
     * @param entry an exclusive entry in the semaphore's {@code locks} queue. The permits have the same data, and the
     *     same prefix ending in {@code lease-}
     * @param count the number of permits, at least 1
     * @param initialMax the limit if the {@code max} node does not specify one, at least 0
     * @param acl the ACL of all created nodes
     * @param onlyIfFree whether to fail with {@link ErrorCode#NOT_EMPTY} instead of queuing
     * @param retried whether the session may already have them from a request whose response was lost
     */
    record TakePermits(NewEntry entry, int count, int initialMax, List<Acl> acl, boolean onlyIfFree, boolean retried)
            implements Request {
        /** Returns whether the permits would be granted now. */
        public boolean isFree(DataTree tree) {
            Permits permits = Permits.ofQueue(entry.queue());
            return permits != null && permits.isAvailable(tree, count, initialMax);
        }

        /** Returns the sorted paths of the permits that this request acquired for the session. Scans all permits. */
        public List<String> findHeld(DataTree tree, long sessionId) {
            Permits permits = Permits.ofQueue(entry.queue());
            return permits == null ? List.of() : permits.held(tree, EntryName.permitPrefix(entry.prefix()), sessionId);
        }
    }

    /** A no-op transaction, ordered after all earlier writes so that a subsequent read sees them. */
    record Sync() implements Request {}

    /** A request that the connection already rejected. It keeps its position in the session's order. */
    record Refused(ErrorCode why) implements Request {}

    record OpenSession(long id, byte[] password, int timeoutMs) implements Request {}

    record AttachSession(long id, byte[] password) implements Request {}

    record CloseSession(long id) implements Request {}

    /** Issued by the leader when a session times out. */
    record ExpireSession(long id) implements Request {}

    /**
     * Changes the cluster's membership. The leader turns it into a {@link StoreMembers}.
     *
     * @param members the complete new membership in the format of {@link StoreMembers#PATH}; disk labels are ignored
     * @param fromZxid the expected zxid of the last change, 0 if there was none, or -1 for any
     */
    record Reconfigure(byte[] members, long fromZxid) implements Request {}

    /** Transfers leadership to the given server, or to the best candidate if it is 0. */
    record TransferLeadership(int successor) implements Request {}

    /**
     * Issued by the leader to store the configuration that takes effect with this transaction.
     *
     * @param zooKeeperText the content of {@link #ZOOKEEPER_PATH}, or null to leave it unchanged
     */
    record StoreMembers(byte[] members, byte @Nullable [] zooKeeperText) implements Request {
        public static final String PATH = "/latchkey/members";
        public static final String ZOOKEEPER_PATH = "/zookeeper/config";
    }

    /** Issued by the leader to delete a container that once had a child and is still empty, or an expired TTL node. */
    record ReapContainer(String path) implements Request {}
}
