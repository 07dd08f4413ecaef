package io.latchkey.zab.runtime.dispatch;

import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.runtime.ZabServer.TurnRunner;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The engine's only input queue. Any thread may add to it without blocking. The thread that runs the next turn drains
 * it completely; see the package documentation.
 *
 * <p>Every kind of input is bounded. Submissions count against a number and a byte limit until {@link #release}, and
 * are rejected beyond them. A peer that overflows its {@link PeerFrameQueue} has its link reset, because frames must
 * not be lost on a live link. Only the latest tick, ticket, link state and snapshot outcome are kept.
 */
public final class Inbox implements PeerTransport.Listener {
    private static final int TOUCHES_MAX = 1 << 20;
    private static final int SUBSCRIBERS_MAX = 1 << 10;
    /** More work than this goes to the engine thread, because a {@code TurnRunner} has clients to serve. */
    private static final int BORROWED_SUBMISSIONS_MAX = 64;

    private static final long BORROWED_BYTES_MAX = 256 << 10;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrival = lock.newCondition();
    private final int pendingMax;
    private final long pendingBytesMax;
    private final long mailBytesMax;
    private final PeerTransport peers;
    private final PeerFrameQueue[] frameQueues = new PeerFrameQueue[256]; // By server id.
    private final List<PeerFrameQueue> activeFrameQueues = new ArrayList<>();
    private Set<Long> touches = new HashSet<>();
    private List<TurnInput.QueuedSubmission> submissions = new ArrayList<>();
    private final List<TurnInput.QueuedSync> syncs = new ArrayList<>();
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final List<Subscriber> unsubscribers = new ArrayList<>(); // Bounded by the number of subscribers.
    private boolean serving;
    private int pending;
    private long pendingBytes;
    private long durableTicket;
    private boolean tick;
    private boolean closed;
    private boolean hasPeerInput;
    private TurnOwner owner = TurnOwner.ENGINE_THREAD;
    private Runnable turn = () -> {};
    private BooleanSupplier diskLags = () -> false;
    private TurnInput.@Nullable SnapshotOutcome snapshot;
    private @Nullable Throwable failure;

    public Inbox(int pendingMax, long pendingBytesMax, PeerTransport peers) {
        this(pendingMax, pendingBytesMax, pendingBytesMax + 2L * PeerTransport.FRAME_BYTES_MAX, peers);
    }

    /**
     * @param mailBytesMax the limit for unread bytes per peer
     * @param peers the source of frames; a link is reset when its peer outpaces the engine
     */
    public Inbox(int pendingMax, long pendingBytesMax, long mailBytesMax, PeerTransport peers) {
        this.mailBytesMax = mailBytesMax;
        this.pendingMax = pendingMax;
        this.pendingBytesMax = pendingBytesMax;
        this.peers = peers;
    }

    /**
     * Initializes the inbox. Called once, before the engine thread starts.
     *
     * @param aTurn takes the input with {@link #beginBorrowedTurn} and processes it
     * @param diskIsLate whether to hold back submissions and peer messages because the disk is lagging; called under
     *     the lock
     */
    public void init(Runnable aTurn, BooleanSupplier diskIsLate) {
        turn = aTurn;
        diskLags = diskIsLate;
    }

    /** Queues a submission, or returns false if the server is not serving or too much is pending. */
    public boolean offer(Submission submission, ReplyTo replyTo, int bytes) {
        lock.lock();
        try {
            boolean tooLong = pendingBytes > 0 && pendingBytes + bytes > pendingBytesMax;
            if (!serving || pending >= pendingMax || tooLong) {
                return false;
            }
            pending++;
            pendingBytes += bytes;
            submissions.add(new TurnInput.QueuedSubmission(submission, replyTo, bytes));
            wake(replyTo.owner());
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Like {@link #offer}, for a sync. It counts as one submission of zero bytes. */
    public boolean offerSync(ReplyTo replyTo) {
        return offerRenewal(0, replyTo);
    }

    /** Like {@link #offerSync}, for a sync that renews a session. */
    public boolean offerRenewal(long sessionId, ReplyTo replyTo) {
        lock.lock();
        try {
            if (!serving || pending >= pendingMax) {
                return false;
            }
            pending++;
            syncs.add(new TurnInput.QueuedSync(sessionId, replyTo));
            wake(replyTo.owner());
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Releases the capacity of completed submissions. */
    public void release(int count, long bytes) {
        lock.lock();
        try {
            pending -= count;
            pendingBytes -= bytes;
        } finally {
            lock.unlock();
        }
    }

    /** Starts accepting submissions. Confined to the engine's turn. */
    public void acceptSubmissions() {
        lock.lock();
        try {
            serving = !closed;
        } finally {
            lock.unlock();
        }
    }

    /** Starts rejecting submissions and discards the queued ones. Confined to the engine's turn. */
    public void rejectSubmissions() {
        lock.lock();
        try {
            serving = false;
            for (TurnInput.QueuedSubmission s : submissions) {
                pending--;
                pendingBytes -= s.bytes();
            }
            submissions.clear();
            pending -= syncs.size();
            syncs.clear();
        } finally {
            lock.unlock();
        }
    }

    public int pending() {
        lock.lock();
        try {
            return pending;
        } finally {
            lock.unlock();
        }
    }

    /** Queues session heartbeats until the next tick. Does not wake the engine. */
    public void touch(long[] sessionIds) {
        lock.lock();
        try {
            for (long id : sessionIds) {
                if (touches.size() < TOUCHES_MAX) {
                    touches.add(id);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns false if the engine has stopped and will publish nothing more. */
    public boolean subscribe(Subscriber subscriber) {
        lock.lock();
        try {
            if (subscribers.size() >= SUBSCRIBERS_MAX) {
                throw new IllegalStateException("more than " + SUBSCRIBERS_MAX + " subscribers");
            }
            if (closed) {
                return false;
            }
            subscribers.add(subscriber);
            wake();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Queues the removal, which is processed after all earlier subscriptions. */
    public void unsubscribe(Subscriber subscriber) {
        put(() -> {
            if (!closed) {
                unsubscribers.add(subscriber);
            }
        });
    }

    /** @param clock runs a turn if the engine thread is asleep and no turn is scheduled */
    public void tick(TurnRunner clock) {
        lock.lock();
        try {
            tick = true;
            if (owner == TurnOwner.PROMISED) {
                arrival.signal();
            } else {
                wake(clock);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Reports that all writes up to this ticket are durable.
     *
     * @param near runs a turn if the engine thread is asleep
     */
    public void durable(long ticket, TurnRunner near) {
        lock.lock();
        try {
            durableTicket = ticket;
            wake(near);
        } finally {
            lock.unlock();
        }
    }

    public void snapshotEnded(long zxid, @Nullable Throwable problem) {
        put(() -> snapshot = new TurnInput.SnapshotOutcome(zxid, problem));
    }

    /** Reports a fatal error. Only the first is kept. */
    public void fail(Throwable problem) {
        put(() -> failure = failure == null ? problem : failure);
    }

    @Override
    public void onLinkUp(int peer, long link) {
        put(() -> {
            frameQueue(peer).up(link);
            hasPeerInput = true;
        });
    }

    @Override
    public void onLinkDown(int peer, long link) {
        put(() -> {
            frameQueue(peer).down(link);
            hasPeerInput = true;
        });
    }

    @Override
    public void onFrame(int peer, long link, byte[] frame) {
        boolean overflowed;
        lock.lock();
        try {
            overflowed = frameQueue(peer).add(link, frame);
            hasPeerInput = true;
            wake(peers);
        } finally {
            lock.unlock();
        }
        if (overflowed) {
            peers.reset(peer, link);
        }
    }

    public void snapshotSent(int peer, long link) {
        put(() -> {
            frameQueue(peer).snapshotSent(link);
            hasPeerInput = true;
        });
    }

    private PeerFrameQueue frameQueue(int peer) {
        PeerFrameQueue box = frameQueues[peer];
        if (box == null) {
            box = new PeerFrameQueue(peer, mailBytesMax);
            frameQueues[peer] = box;
            activeFrameQueues.add(box);
        }
        return box;
    }

    /** Stops the engine and rejects further input. */
    public void close() {
        put(() -> {
            closed = true;
            serving = false;
        });
    }

    private void put(Runnable change) {
        lock.lock();
        try {
            change.run();
            wake();
        } finally {
            lock.unlock();
        }
    }

    /** Wakes the engine thread for urgent or rare work. */
    private void wake() {
        if (owner == TurnOwner.NOBODY || owner == TurnOwner.PROMISED) {
            arrival.signal();
        }
    }

    private void wake(TurnRunner near) {
        if (owner != TurnOwner.NOBODY) {
            return; // A turn is running or scheduled, and will check the inbox afterwards.
        }
        if (serving && near.defer(turn)) {
            owner = TurnOwner.PROMISED;
        } else {
            arrival.signal();
        }
    }

    /**
     * Blocks until there is work, then moves all of it to {@code input}. Moves nothing if a turn started by a {@code
     * TurnRunner} must be finished first. Confined to the engine thread.
     */
    public void take(TurnInput input) {
        lock.lock();
        try {
            while (owner == TurnOwner.TURN_RUNNER || (owner != TurnOwner.UNFINISHED && !hasWork())) {
                if (owner == TurnOwner.ENGINE_THREAD) {
                    owner = TurnOwner.NOBODY;
                }
                arrival.awaitUninterruptibly();
            }
            boolean begun = owner == TurnOwner.UNFINISHED;
            owner = TurnOwner.ENGINE_THREAD;
            if (!begun) {
                drainTo(input);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Moves all input to a {@code TurnRunner} that scheduled a turn. It must call {@link #endBorrowedTurn} afterwards.
     *
     * @return false if nothing was moved because the engine thread has run the turn or must run it
     */
    public boolean beginBorrowedTurn(TurnInput input) {
        lock.lock();
        try {
            if (owner != TurnOwner.PROMISED) {
                return false;
            }
            owner = TurnOwner.NOBODY;
            if (!hasWork()) {
                return false;
            }
            if (!isRoutineWork()) {
                arrival.signal();
                return false;
            }
            owner = TurnOwner.TURN_RUNNER;
            drainTo(input);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Ends the turn of a {@code TurnRunner}. Input that arrived during it goes to the engine thread.
     *
     * @param whole false if the engine thread must resume this turn where it stopped
     */
    public void endBorrowedTurn(boolean whole) {
        lock.lock();
        try {
            owner = whole ? TurnOwner.NOBODY : TurnOwner.UNFINISHED;
            if (!whole || hasWork()) {
                arrival.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean isRoutineWork() {
        long bytes = 0;
        boolean links = false;
        for (int i = 0; i < activeFrameQueues.size(); i++) { // Avoids an iterator because this runs in every turn.
            bytes += activeFrameQueues.get(i).bytes();
            links |= activeFrameQueues.get(i).hasInput();
        }
        return serving
                && !links
                && !hasRareWork()
                && submissions.size() <= BORROWED_SUBMISSIONS_MAX
                && bytes <= BORROWED_BYTES_MAX;
    }

    private boolean hasRareWork() {
        boolean urgent = closed || failure != null || snapshot != null;
        return urgent || !subscribers.isEmpty() || !unsubscribers.isEmpty();
    }

    private boolean hasWork() {
        boolean fresh = hasPeerInput || !submissions.isEmpty() || !syncs.isEmpty();
        return tick || hasRareWork() || durableTicket > 0 || (fresh && !diskLags.getAsBoolean());
    }

    private void drainTo(TurnInput input) {
        input.clear();
        input.closed = closed;
        input.failure = failure;
        input.snapshot = snapshot;
        input.durableTicket = durableTicket;
        input.tick = tick;
        boolean lags = diskLags.getAsBoolean();
        if (tick && !touches.isEmpty()) {
            input.touches = touches.stream().mapToLong(Long::longValue).toArray();
            touches = new HashSet<>(); // A set that was once large stays slow.
        }
        snapshot = null;
        durableTicket = 0;
        tick = false;
        move(subscribers, input.subscribers);
        move(unsubscribers, input.unsubscribers);
        if (!lags) {
            List<TurnInput.QueuedSubmission> taken = submissions;
            submissions = input.submissions;
            input.submissions = taken;
            move(syncs, input.syncs);
            if (hasPeerInput) {
                for (int i = 0; i < activeFrameQueues.size(); i++) {
                    activeFrameQueues.get(i).drainTo(input);
                }
                hasPeerInput = false;
            }
        }
    }

    private static <T> void move(List<T> from, List<T> to) {
        if (!from.isEmpty()) {
            to.addAll(from);
            from.clear();
        }
    }

    /**
     * The thread that runs the next turn. Guarded by the inbox's lock; the package documentation describes the
     * transitions.
     */
    private enum TurnOwner {
        /** The engine thread is awake. */
        ENGINE_THREAD,
        /** The engine thread is asleep and there is no work. */
        NOBODY,
        /**
         * The engine thread is asleep and a {@code TurnRunner} has scheduled the next turn. The engine thread runs it
         * if that is late.
         */
        PROMISED,
        /** A {@code TurnRunner} is running a turn. */
        TURN_RUNNER,
        /** A {@code TurnRunner} ran part of a turn, and the engine thread must finish it. */
        UNFINISHED
    }
}
