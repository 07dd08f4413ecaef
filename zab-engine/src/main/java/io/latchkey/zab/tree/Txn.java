package io.latchkey.zab.tree;

import io.latchkey.protocol.ErrorCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A state change that the leader has decided and every replica applies deterministically. */
public sealed interface Txn {
    /**
     * {@code path} is final, including any sequence number. {@code ephemeralOwner} is 0 unless the kind is EPHEMERAL.
     */
    record Create(String path, byte @Nullable [] data, List<Acl> acl, NodeKind kind, long ephemeralOwner)
            implements Txn {}

    record Delete(String path) implements Txn {}

    /** {@code version} is the resulting version of the znode. */
    record SetData(String path, byte @Nullable [] data, int version) implements Txn {}

    record SetAcl(String path, List<Acl> acl, int version) implements Txn {}

    /** A successful check or a sync. Consumes a zxid and changes nothing. */
    record Noop() implements Txn {}

    record Multi(List<Txn> ops) implements Txn {}

    /** {@code main} plus the additions of a {@link WriteRule}. The client sees the result of {@code main}. */
    record Extended(Txn main, List<Txn> also) implements Txn {}

    record OpenSession(long id, byte[] password, int timeoutMs) implements Txn {}

    record AttachSession(long id) implements Txn {}

    /**
     * Atomically removes the session and its listed ephemerals (ZOOKEEPER-3145).
     *
     * @param delayed the ascending indexes of the {@code ephemerals} that leave a {@link NodeKind#TOMBSTONE}
     */
    record CloseSession(long id, List<String> ephemerals, boolean expired, List<Integer> delayed) implements Txn {
        /** Creates a close that leaves no tombstones. */
        public CloseSession(long id, List<String> ephemerals, boolean expired) {
            this(id, ephemerals, expired, List.of());
        }
    }

    /**
     * A {@link CloseSession} for a session whose ephemeral paths might not fit in a transaction, which would prevent it
     * from ever closing (ZOOKEEPER-4306). Deletes all its ephemerals at that zxid, sorted by path.
     */
    record CloseCrowdedSession(long id, boolean expired, List<Integer> delayed) implements Txn {}

    /**
     * A rejected request. It is still logged, so that each session's responses stay in order.
     *
     * @param ops for a multi, the result of each operation; otherwise empty
     */
    record Failed(ErrorCode why, List<ErrorCode> ops) implements Txn {}

    /**
     * A transaction as it is proposed, journaled and applied.
     *
     * @param originServer the server that received the client's request
     * @param originNumber that server's correlation number, or 0 if no requester is waiting
     * @param sessionId the request's session, or 0
     * @param timeMs the leader's wall clock in epoch milliseconds, monotonic within an epoch
     * @param digest the {@link DataTree#digest} after this transaction, as computed by the leader
     */
    record TxnRecord(int originServer, long originNumber, long sessionId, long timeMs, long digest, Txn txn) {}
}
