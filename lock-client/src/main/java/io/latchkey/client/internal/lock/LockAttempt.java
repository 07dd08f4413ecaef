package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockLease;
import io.latchkey.client.internal.recipe.NodeRemoval;
import io.latchkey.client.internal.recipe.PendingOperation;
import io.latchkey.client.internal.session.EntryListener;
import io.latchkey.client.internal.session.EntryStatus;
import io.latchkey.client.internal.session.LockRequest;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.CuratorLatches;
import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.HeldLocksMarker;
import io.latchkey.protocol.LockDelay;
import io.latchkey.protocol.MinHoldRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to acquire a lock. It creates at most one queue entry, and removes it unless the lock is granted. The
 * entry's name contains the attempt's UUID, by which it is found after a lost response. A {@link QueueProtocol}
 * performs the requests.
 *
 * <p>An attempt belongs to the session that created its entry and fails with it. It never continues in another session,
 * because the old entry stays visible for a while and could be mistaken for the new one.
 */
final class LockAttempt extends AcquireAttempt<LockLease> implements LockQueues.SessionMember {
    /** The path where the servers record, by token, why they aborted a wait. */
    private static final String DEADLOCKS = "/latchkey/deadlocks";

    final QueuePath path;
    final EntryKind kind;
    private final AcquireOptions options;
    /** The name prefix of its entries. */
    String prefix;

    private final Runnable onEntered;
    private QueueProtocol protocol = new LatchkeyProtocol(this);
    private @Nullable ServerSession ownerSession;
    private @Nullable String entryName;
    private long czxid;
    private boolean joined;
    private boolean grantDeferred;
    /** The grant that arrived while {@link #grantDeferred} was set. */
    private @Nullable Runnable deferredGrant;

    /** Creates an attempt. Thread-safe. */
    LockAttempt(LockQueues queues, QueuePath path, EntryKind kind, AcquireOptions options) {
        this(queues, path, kind, options, null, () -> {});
    }

    /**
     * Creates an attempt that runs {@code onEntered} on the event loop once it is queued. Thread-safe.
     *
     * @param rank the {@link CuratorLatches rank} of an election's candidate, or null for a lock
     */
    LockAttempt(
            LockQueues queues,
            QueuePath path,
            EntryKind kind,
            AcquireOptions options,
            @Nullable String rank,
            Runnable onEntered) {
        super(queues, "lock " + path.name(), options.waitAtMost());
        this.path = path;
        this.kind = kind;
        this.options = options;
        this.onEntered = onEntered;
        prefix = prefix(queues.core.newId(), rank, 0);
    }

    /** Names the entry so that it can have a minimum hold. Must be called first. */
    void allowMinHold() {
        prefix = prefix(queues.core.newId(), null, MinHoldRequest.NOMINAL_DELAY_MS);
    }

    @Override
    void declareHeld(List<Long> czxids) {
        prefix = prefix.substring(0, prefix.length() - kind.mark().length()) + HeldLocksMarker.of(czxids) + kind.mark();
    }

    /** Returns the entry name prefix: a UUID, followed by the hold's attributes that other parties need. */
    private String prefix(UUID id, @Nullable String rank, long delayMillisMin) {
        long ours = (id.getMostSignificantBits() & ~0xf000L)
                | 8L << 12; // This UUID version identifies this library's entries.
        return "_c_" + new UUID(ours, id.getLeastSignificantBits()) + "-"
                + LockDelay.mark(Math.max(delayMillisMin, PendingOperation.millis(options.lockDelay())))
                + (options.victim() ? EntryName.VICTIM : "")
                + (options.revocable() ? EntryName.REVOCABLE : "")
                + (rank == null ? "" : CuratorLatches.mark(rank) + EntryName.CANDIDATE)
                + kind.mark();
    }

    @Override
    public void start() {
        if (!begin()) {
            return;
        }
        queues.addWaiting(this);
        if (queues.session().maySupportExtension()) {
            protocol.start();
        } else {
            switchToZooKeeperProtocol().start();
        }
    }

    // Use as part of a multi-lock.

    /**
     * Starts passively. A {@link MultiLockAttempt} creates the entry together with others and enforces the deadline.
     */
    void startJoined() {
        joined = true;
        queues.addWaiting(this);
    }

    /** Returns whether the attempt is part of a multi-lock and must not create its own entry. */
    boolean isJoined() {
        return joined;
    }

    /** Handles an entry that the servers created and whose status they push. */
    void onStatus(EntryStatus entry, RequestResult<?> outcome) {
        LatchkeyProtocol served = new LatchkeyProtocol(this);
        protocol = served;
        served.onEntry(entry, outcome);
    }

    /**
     * Resumes with an existing entry of this attempt, instead of {@link #start}. The server pushes the entry's status.
     */
    void resume(EntryStatus entry, RequestResult<?> outcome) {
        if (!isDone()) {
            queues.addWaiting(this);
        }
        onStatus(entry, outcome);
    }

    /** Resumes when an entry may have been created in that session, instead of {@link #start}. */
    void recover(ServerSession session) {
        if (!isDone()) {
            queues.addWaiting(this);
        }
        ownerSession = session;
        switchToZooKeeperProtocol().recover();
    }

    // Use as an election's candidate.

    /** Keeps the attempt waiting at the head of the queue until {@link #allowGrant} is called. */
    void deferGrant() {
        grantDeferred = true;
    }

    void allowGrant() {
        grantDeferred = false;
        if (deferredGrant != null && !isDone()) {
            deferredGrant.run();
        }
    }

    // Methods for the queue protocols.

    /** Switches to standard ZooKeeper requests. */
    ZooKeeperProtocol switchToZooKeeperProtocol() {
        ZooKeeperProtocol next = new ZooKeeperProtocol(this);
        protocol = next;
        return next;
    }

    /** Describes the entry for servers that also create its ancestors. */
    LockRequest.NewEntry newEntry() {
        return new LockRequest.NewEntry(path.path(), path.inlineContainerCount(), prefix, queues.ownerBytes(options));
    }

    /** Returns the standard ZooKeeper request that creates the entry. */
    ZkRequest<ZkRequest.Created> createRequest() {
        return ZkRequest.createNode(
                path.entry(prefix), queues.ownerBytes(options), ZkRequest.NodeMode.EPHEMERAL_SEQUENTIAL);
    }

    /** Returns whether the servers may remove the waiting entry to break a deadlock. */
    boolean mayBeVictim() {
        return options.victim();
    }

    /** Returns whether the options work without Latchkey's extension. If not, fails the attempt. */
    boolean checkStockProtocolSupported() {
        if (!options.lockDelay().isZero()) {
            fail("lock-delay requires a Latchkey server, but this server supports only the ZooKeeper protocol");
        }
        return !isDone();
    }

    /** Returns the owning session, or null if nothing has been sent. */
    @Nullable
    ServerSession ownerSession() {
        return ownerSession;
    }

    /** Returns the entry's name, or null if there is none. */
    @Nullable
    String entryName() {
        return entryName;
    }

    /** Records that a request was sent in the session, so the entry may exist there. */
    void bindToSession(@Nullable ServerSession session) {
        ownerSession = session;
    }

    /** Records the created entry, and removes it if the attempt was cancelled. */
    void onEntryCreated(String entry, long itsCzxid, RequestResult<?> outcome) {
        entryName = entry;
        czxid = itsCzxid;
        ownerSession = outcome.serverSession();
        if (isDone()) {
            removeEntry();
        } else {
            onEntered.run();
        }
    }

    @Override
    void onBlocked() {
        if (ownerSession != null) {
            queues.pauses.onBlocked(path, czxid, ownerSession);
        }
        super.onBlocked();
    }

    /** Creates the queue's ancestors, then continues unless the attempt has ended. */
    void makeParents(Runnable then) {
        if (isDone()) {
            return;
        }
        queues.createParents(path, code -> {
            // After a connection loss, the next try determines what is missing. A missing parent may be about to be
            // created by another client.
            if (!isDone() && (code == ResultCode.OK || code == ResultCode.CONNECTION_LOST)) {
                then.run();
            } else {
                fail(code);
            }
        });
    }

    // Completion.

    /** @param followed whether the server pushes the entry's status */
    void grant(boolean followed) {
        if (grantDeferred) {
            deferredGrant = () -> grant(followed);
            return;
        }
        ServerSession session = ownerSession;
        String mine = entryName;
        if (session == null || mine == null || !session.alive()) {
            fail(ResultCode.SESSION_EXPIRED);
            return;
        }
        entryName = null; // The hold owns it from here on.
        end();
        HeldLock hold =
                new HeldLock(queues, List.of(path.entry(mine)), queues.token(path.name(), czxid), session, options);
        hold.startMonitoring(followed);
        if (!joined) { // Otherwise the hold limit starts when all parts are granted.
            hold.startHoldTimer();
        }
        LockLease lease = new SingleLease(hold);
        if (!grant(lease)) {
            lease.close();
        }
    }

    @Override
    void checkSelfDeadlock(AcquisitionSite waiting) {
        if (options.waitAtMost() == null && entryName != null) {
            failIfSelfHeld(queues.heldBy(waiting, path.path()));
        }
    }

    @Override
    public void onExpired(ServerSession ended) {
        if (ownerSession == ended) {
            fail(ResultCode.SESSION_EXPIRED);
        }
    }

    @Override
    public void onConnected() {
        protocol.onConnected();
        if (grantDeferred && entryName != null) {
            onEntered.run(); // The candidate may be watching a Curator latch.
        }
    }

    /** Fails an attempt that cannot read its queue after a lost response, and removes the entry if there is one. */
    void failUnrecovered(ResultCode code) {
        fail(code);
        if (ownerSession != null) {
            NodeRemoval.ofPrefix(core, path.entry(prefix), ownerSession);
        }
    }

    @Override
    public void onClosed() {
        fail(ResultCode.CLOSED);
    }

    @Override
    void fail(ResultCode code) {
        if (code == ResultCode.NO_NODE) {
            fail("the parent znode of " + path.root() + " does not exist");
        } else {
            super.fail(code);
        }
    }

    /** Fails the attempt because its entry was deleted. If the servers deleted it, they supply the reason. */
    void failRemoved() {
        ServerSession session = ownerSession;
        String removed = "the queue entry has been removed";
        if (session == null) {
            fail(removed);
            return;
        } else if (!options.victim() || czxid == 0) {
            failRemoved(session, removed);
            return;
        }
        String reason = String.format(Locale.ROOT, "%s/%020d", DEADLOCKS, czxid);
        queues.session().submit(ZkRequest.readNode(reason, null), session, outcome -> {
            if (outcome.ok()) {
                byte[] cycle = outcome.get().data();
                fail(cycle == null ? removed : "deadlock: " + new String(cycle, StandardCharsets.UTF_8));
            } else {
                queues.core.retryIfTransient(outcome.code(), this::failRemoved, code -> failRemoved(session, removed));
            }
        });
    }

    @Override
    protected void onEnd() {
        queues.remove(this);
        protocol.end();
        removeEntry();
    }

    /** Removes the entry. If its creation is still in flight, {@link #onEntryCreated} removes it later. */
    private void removeEntry() {
        String mine = entryName;
        ServerSession session = ownerSession;
        if (mine != null && session != null) {
            entryName = null;
            queues.leave(List.of(path.entry(mine)), session);
        }
    }

    /** How a {@link LockAttempt} joins its queue and learns that it is granted. Confined to the event loop. */
    interface QueueProtocol {
        void start();

        /** See {@link LockQueues.SessionMember#onConnected}. */
        default void onConnected() {}

        /** Stops monitoring the entry because the attempt has ended. */
        void end();
    }

    /**
     * Acquires a lock with Latchkey's extension: one request creates the entry, and the server pushes the grant. Falls
     * back to {@link ZooKeeperProtocol} if the server or its leader does not support it.
     */
    private static final class LatchkeyProtocol
            implements LockAttempt.QueueProtocol, EntryRequest.Requester, EntryListener {
        private final LockAttempt attempt;
        private @Nullable String followed;

        LatchkeyProtocol(LockAttempt attempt) {
            this.attempt = attempt;
        }

        @Override
        public void start() {
            new EntryRequest(attempt.queues, attempt, this).send();
        }

        @Override
        public ZkRequest<List<EntryStatus>> request(boolean retried) {
            return LockRequest.acquire(List.of(attempt.newEntry()), attempt.onlyIfFree(), retried);
        }

        @Override
        public void onEntries(List<EntryStatus> entries, RequestResult<?> outcome) {
            onEntry(entries.get(0), outcome);
        }

        void onEntry(EntryStatus entry, RequestResult<?> outcome) {
            if (entry.state() == EntryStatus.EntryState.GONE) {
                attempt.bindToSession(outcome.serverSession());
                attempt.failRemoved();
                return;
            }
            attempt.onEntryCreated(attempt.path.entryName(entry.path()), entry.czxid(), outcome);
            if (attempt.isDone()) {
                return;
            }
            boolean granted = entry.state() == EntryStatus.EntryState.GRANTED;
            if (!granted || attempt.grantDeferred) {
                followed = entry.path();
                attempt.queues.session().subscribeEntry(entry.path(), this);
            }
            if (granted) {
                attempt.grant(true);
            } else {
                attempt.onBlocked();
            }
        }

        @Override
        public void createParents(Runnable then) {
            attempt.makeParents(then);
        }

        @Override
        public void useZooKeeperProtocol() {
            attempt.switchToZooKeeperProtocol().start();
        }

        @Override
        public void recover(ServerSession session) {
            attempt.bindToSession(session);
            attempt.switchToZooKeeperProtocol().recover();
        }

        @Override
        public void onStatus(EntryStatus entry) {
            switch (entry.state()) {
                case GRANTED -> attempt.grant(true);
                case GONE -> attempt.failRemoved();
                default -> {}
            }
        }

        @Override
        public void onPushUnsupported() {
            followed = null;
            attempt.deferredGrant = null;
            attempt.switchToZooKeeperProtocol().list();
        }

        @Override
        public void end() {
            if (followed != null) {
                attempt.queues.session().unsubscribeEntry(followed);
                followed = null;
            }
        }
    }
}
