package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockLease;
import io.latchkey.client.internal.recipe.PendingOperation;
import io.latchkey.client.internal.session.EntryListener;
import io.latchkey.client.internal.session.LockRequest;
import io.latchkey.client.internal.session.LockRequest.EntryStatus;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.EntryName.EntryKind;
import io.latchkey.protocol.HeldLocksMarker;
import io.latchkey.protocol.LockDelay;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One try to get a lock. It makes at most one entry in the queue, and removes it again unless the lock is granted. The
 * entry's name has the attempt's own UUID, by which the entry is found again when the answer to its creation was lost.
 * The {@link QueueProtocol} knows how to get into the queue.
 *
 * <p>An attempt belongs to the session that made its entry, and fails when that session ends. It never goes on in
 * another session: the old entry is still visible for a while, and could be mistaken for the new one.
 */
final class LockAttempt extends AcquireAttempt<LockLease> implements LockQueues.Member {
    /** Where the servers say why they have ended waits, by token. */
    private static final String DEADLOCKS = "/latchkey/deadlocks";

    final QueuePath path;
    final EntryKind kind;
    private final AcquireOptions options;
    /** How the names of its entries begin. */
    String prefix;

    private final Runnable onEntered;
    private QueueProtocol way = new LatchkeyProtocol(this);
    private @Nullable ServerSession home;
    private @Nullable String node;
    private long czxid;
    private boolean joined;

    /** Prepares a try. Any thread. */
    LockAttempt(LockQueues queues, QueuePath path, EntryKind kind, AcquireOptions options) {
        this(queues, path, kind, options, () -> {});
    }

    /** Prepares a try that tells, on the loop, when it has a place in the queue. Any thread. */
    LockAttempt(LockQueues queues, QueuePath path, EntryKind kind, AcquireOptions options, Runnable onEntered) {
        super(queues, "lock " + path.name(), options.waitAtMost());
        this.path = path;
        this.kind = kind;
        this.options = options;
        this.onEntered = onEntered;
        prefix = prefix(queues.core.newId());
    }

    @Override
    void declareHeld(List<Long> czxids) {
        prefix = prefix.substring(0, prefix.length() - kind.mark().length()) + HeldLocksMarker.of(czxids) + kind.mark();
    }

    /** What the names of all its entries begin with: a UUID, then what others must know of the hold. */
    private String prefix(UUID id) {
        long ours = (id.getMostSignificantBits() & ~0xf000L) | 8L << 12; // others know our entries by this version
        return "_c_" + new UUID(ours, id.getLeastSignificantBits()) + "-"
                + LockDelay.mark(PendingOperation.millis(options.lockDelay()))
                + (options.victim() ? EntryName.VICTIM : "")
                + (options.revocable() ? EntryName.REVOCABLE : "")
                + (queues.areElections() ? EntryName.CANDIDATE : "")
                + kind.mark();
    }

    @Override
    public void start() {
        if (!begin()) {
            return;
        }
        queues.addWaiting(this);
        if (queues.mayAskServers()) {
            way.start();
        } else {
            inZooKeepersWay().start();
        }
    }

    // ---- as a part of several

    /**
     * Begins without doing anything: a {@link MultiLockAttempt} makes the entry together with others, and limits the time.
     */
    void startJoined() {
        joined = true;
        queues.addWaiting(this);
    }

    /** Whether the attempt must not make an entry by itself. */
    boolean isJoined() {
        return joined;
    }

    /** The servers have made the entry, and tell what becomes of it. */
    void onStatus(EntryStatus entry, RequestResult<?> outcome) {
        LatchkeyProtocol served = new LatchkeyProtocol(this);
        way = served;
        served.onEntry(entry, outcome);
    }

    /**
     * Goes on with an entry that was made for this attempt already, in place of {@link #start}. The server tells what
     * becomes of the entry.
     */
    void goOn(EntryStatus entry, RequestResult<?> outcome) {
        if (!isDone()) {
            queues.addWaiting(this);
        }
        onStatus(entry, outcome);
    }

    /** Goes on when an entry may have been made for this attempt in that session, in place of {@link #start}. */
    void recover(ServerSession session) {
        if (!isDone()) {
            queues.addWaiting(this);
        }
        home = session;
        inZooKeepersWay().recover();
    }

    // ---- for its way

    /** Goes on with requests that every ZooKeeper knows. */
    ZooKeeperProtocol inZooKeepersWay() {
        ZooKeeperProtocol next = new ZooKeeperProtocol(this);
        way = next;
        return next;
    }

    /** The entry to make, for servers that also make the nodes above it. */
    LockRequest.NewEntry newEntry() {
        return new LockRequest.NewEntry(path.path(), path.containersAtOnce(), prefix, queues.ownerBytes(options));
    }

    /** The entry to make, for every ZooKeeper. */
    ZkRequest<ZkRequest.Created> creation() {
        return ZkRequest.createNode(
                path.entry(prefix), queues.ownerBytes(options), ZkRequest.Mode.EPHEMERAL_SEQUENTIAL);
    }

    /** Whether the servers may remove the entry while it waits. */
    boolean mayBeVictim() {
        return options.victim();
    }

    /** Whether servers without Latchkey's own requests can do what the options want; if not, the attempt has failed. */
    boolean canDoWithoutLatchkey() {
        if (!options.lockDelay().isZero()) {
            fail("lock-delay requires a Latchkey server, but this server supports only the ZooKeeper protocol");
        }
        return !isDone();
    }

    /** The session that it belongs to; null as long as nothing was sent. */
    @Nullable
    ServerSession home() {
        return home;
    }

    /** The name of its entry; null while it has none. */
    @Nullable
    String node() {
        return node;
    }

    /** A request was sent in that session, so the entry may exist there. */
    void belongsTo(@Nullable ServerSession session) {
        home = session;
    }

    /** The entry exists. If nobody wants it any more, it is removed. */
    void entered(String entry, long itsCzxid, RequestResult<?> outcome) {
        node = entry;
        czxid = itsCzxid;
        home = outcome.serverSession();
        if (isDone()) {
            removeEntry();
        } else {
            onEntered.run();
        }
    }

    /** Makes the nodes above the queue, and goes on if the attempt still wants to. */
    void makeParents(Runnable then) {
        if (isDone()) {
            return;
        }
        queues.makeParents(path, code -> {
            // Without a connection, the next try finds out itself what is missing. If a parent is missing, another
            // client may be about to make it.
            if (!isDone() && (code == ResultCode.OK || code == ResultCode.CONNECTION_LOST)) {
                then.run();
            } else {
                fail(code);
            }
        });
    }

    // ---- ending

    /** @param followed whether the server tells what becomes of the entry */
    void grant(boolean followed) {
        ServerSession session = home;
        String mine = node;
        if (session == null || mine == null || !session.alive()) {
            fail(ResultCode.SESSION_EXPIRED);
            return;
        }
        node = null; // it is the hold's from here on
        end();
        HeldLock hold =
                new HeldLock(queues, List.of(path.entry(mine)), queues.token(path.name(), czxid), session, options);
        hold.begin(followed);
        if (!joined) { // otherwise the limit begins when all parts are granted
            hold.limit();
        }
        LockLease lease = new SingleLease(hold);
        if (!grant(lease)) {
            lease.close();
        }
    }

    @Override
    void suspect(AcquisitionSite waiting) {
        if (options.waitAtMost() == null && node != null) {
            failIfOwn(queues.heldBy(waiting, path.path()));
        }
    }

    @Override
    public void onExpired(ServerSession ended) {
        if (home == ended) {
            fail(ResultCode.SESSION_EXPIRED);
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

    /** Somebody removed the entry: perhaps the servers, which then say why. */
    void failRemoved() {
        ServerSession session = home;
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
                byte[] circle = outcome.get().data();
                fail(circle == null ? removed : "deadlock: " + new String(circle, StandardCharsets.UTF_8));
            } else {
                queues.core.repeatAfter(outcome.code(), this::failRemoved, code -> failRemoved(session, removed));
            }
        });
    }

    @Override
    protected void onEnd() {
        queues.remove(this);
        way.end();
        removeEntry();
    }

    /**
     * Removes the entry from the queue. If the request that makes it is still under way, {@link #entered} does this
     * later.
     */
    private void removeEntry() {
        String mine = node;
        ServerSession session = home;
        if (mine != null && session != null) {
            node = null;
            queues.leave(List.of(path.entry(mine)), session);
        }
    }

    /** How an {@link LockAttempt} gets into its queue and learns that it is granted. Loop only. */
    interface QueueProtocol {
        /** Begins. */
        void start();

        /** The attempt has ended: stops following its entry. */
        void end();
    }

    /**
     * Gets a lock from servers that know Latchkey's own requests: one request makes the entry, and the server tells
     * when it is granted. If the server or its leader doesn't know these requests, the attempt goes on with {@link
     * ZooKeeperProtocol}.
     */
    private static final class LatchkeyProtocol
            implements LockAttempt.QueueProtocol, EntryRequest.Asker, EntryListener {
        private final LockAttempt attempt;
        private @Nullable String followed;

        LatchkeyProtocol(LockAttempt attempt) {
            this.attempt = attempt;
        }

        @Override
        public void start() {
            new EntryRequest(attempt.queues, attempt, this).ask();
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
            if (entry.state() == EntryStatus.State.GONE) {
                attempt.belongsTo(outcome.serverSession());
                attempt.failRemoved();
                return;
            }
            attempt.entered(attempt.path.nodeOf(entry.path()), entry.czxid(), outcome);
            if (attempt.isDone()) {
                return;
            }
            if (entry.state() == EntryStatus.State.GRANTED) {
                attempt.grant(true);
            } else {
                followed = entry.path();
                attempt.queues.session().follow(entry.path(), this);
                attempt.onBlocked();
            }
        }

        @Override
        public void makeParents(Runnable then) {
            attempt.makeParents(then);
        }

        @Override
        public void useZooKeeperProtocol() {
            attempt.inZooKeepersWay().start();
        }

        @Override
        public void recover(ServerSession session) {
            attempt.belongsTo(session);
            attempt.inZooKeepersWay().recover();
        }

        @Override
        public void onStatus(EntryStatus entry) {
            if (entry.state() == EntryStatus.State.GRANTED) {
                attempt.grant(true);
            } else if (entry.state() == EntryStatus.State.GONE) {
                attempt.failRemoved();
            } else if (entry.state() == EntryStatus.State.BESIDE_KAZOO) {
                attempt.queues.kazooWarnings.on(entry.path());
            }
        }

        @Override
        public void onUnfollowed() {
            followed = null;
            attempt.inZooKeepersWay().list();
        }

        @Override
        public void end() {
            if (followed != null) {
                attempt.queues.session().unfollow(followed);
                followed = null;
            }
        }
    }
}
