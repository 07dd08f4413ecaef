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
 * Everything that goes to the engine. Any thread may put something in, and none waits. The thread that does the next
 * turn takes all of it at once; the package's documentation tells which thread that is.
 *
 * <p>Each kind of input has a bound. Submissions count until they are {@link #release}d, by number and by bytes, and
 * are refused beyond the limit. If a peer sends more than fits into its {@link PeerFrameQueue}, its link is reset, since
 * frames must not be lost on a link that is up. Of ticks, tickets, states of links and ends of snapshots only the last
 * one is kept.
 */
public final class Inbox implements PeerTransport.Listener {
    private static final int TOUCHES_MAX = 1 << 20;
    private static final int SUBSCRIBERS_MAX = 1 << 10;
    /** More work than this is left to the engine's thread: a {@code TurnRunner} has clients to serve. */
    private static final int LENT_SUBMISSIONS_MAX = 64;

    private static final long LENT_BYTES_MAX = 256 << 10;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrival = lock.newCondition();
    private final int pendingMax;
    private final long pendingBytesMax;
    private final long mailBytesMax;
    private final PeerTransport peers;
    private final PeerFrameQueue[] mailboxes = new PeerFrameQueue[256]; // by server id
    private final List<PeerFrameQueue> mailboxesUsed = new ArrayList<>();
    private Set<Long> touches = new HashSet<>();
    private List<TurnInput.QueuedSubmission> submissions = new ArrayList<>();
    private final List<ReplyTo> syncs = new ArrayList<>();
    private final List<Subscriber> subscribers = new ArrayList<>();
    private final List<Subscriber> unsubscribers = new ArrayList<>(); // at most as many as have subscribed
    private boolean serving;
    private int pending;
    private long pendingBytes;
    private long durableTicket;
    private boolean tick;
    private boolean closed;
    private boolean mail;
    private TurnOwner owner = TurnOwner.ENGINE_THREAD;
    private Runnable turn = () -> {};
    private BooleanSupplier diskLags = () -> false;
    private TurnInput.@Nullable SnapshotOutcome snapshot;
    private @Nullable Throwable failure;

    public Inbox(int pendingMax, long pendingBytesMax, PeerTransport peers) {
        this(pendingMax, pendingBytesMax, pendingBytesMax + 2L * PeerTransport.FRAME_BYTES_MAX, peers);
    }

    /**
     * @param mailBytesMax what each peer may have sent that was not read yet
     * @param peers whence frames come; a link is reset when a peer sends more than the engine keeps up with
     */
    public Inbox(int pendingMax, long pendingBytesMax, long mailBytesMax, PeerTransport peers) {
        this.mailBytesMax = mailBytesMax;
        this.pendingMax = pendingMax;
        this.pendingBytesMax = pendingBytesMax;
        this.peers = peers;
    }

    /**
     * Called once, before the engine's thread starts.
     *
     * @param aTurn takes what is here by {@link #lend} and deals with it
     * @param diskIsLate whether submissions and what peers say are to stay here for now, because they would only make
     *     more to write; called under the lock
     */
    public void serve(Runnable aTurn, BooleanSupplier diskIsLate) {
        turn = aTurn;
        diskLags = diskIsLate;
    }

    /** False, and nothing is taken, if the server does not serve or too much is pending. */
    public boolean offer(Submission submission, ReplyTo whose, int bytes) {
        lock.lock();
        try {
            boolean tooLong = pendingBytes > 0 && pendingBytes + bytes > pendingBytesMax;
            if (!serving || pending >= pendingMax || tooLong) {
                return false;
            }
            pending++;
            pendingBytes += bytes;
            submissions.add(new TurnInput.QueuedSubmission(submission, whose, bytes));
            wake(whose.owner());
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Like {@link #offer}, for a caller that only wants to see everything that is committed. It counts as one
     * submission without bytes.
     */
    public boolean offerSync(ReplyTo whose) {
        lock.lock();
        try {
            if (!serving || pending >= pendingMax) {
                return false;
            }
            pending++;
            syncs.add(whose);
            wake(whose.owner());
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** These many submissions, and their bytes, wait no longer. */
    public void release(int count, long bytes) {
        lock.lock();
        try {
            pending -= count;
            pendingBytes -= bytes;
        } finally {
            lock.unlock();
        }
    }

    /** From now on submissions are taken. Engine's turn. */
    public void acceptSubmissions() {
        lock.lock();
        try {
            serving = !closed;
        } finally {
            lock.unlock();
        }
    }

    /** From now on submissions are refused, and those that wait here are forgotten. Engine's turn. */
    public void refuseSubmissions() {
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

    /** Kept until the next tick, or until the next sync, since a sync must come after it. Wakes nobody. */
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

    /** False if the engine has ended and will tell nobody anything any more. */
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

    /** After all that have subscribed before. */
    public void unsubscribe(Subscriber subscriber) {
        put(() -> {
            if (!closed) {
                unsubscribers.add(subscriber);
            }
        });
    }

    /** @param clock does a turn if the engine's thread sleeps and nobody has promised one */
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
     * All up to this ticket is on disk.
     *
     * @param near does a turn if the engine's thread sleeps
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

    /** An error after which this server must stop; the first one counts. */
    public void fail(Throwable problem) {
        put(() -> failure = failure == null ? problem : failure);
    }

    @Override
    public void onLinkUp(int peer, long link, int version) {
        put(() -> {
            mailbox(peer).up(link, version);
            mail = true;
        });
    }

    @Override
    public void onLinkDown(int peer, long link) {
        put(() -> {
            mailbox(peer).down(link);
            mail = true;
        });
    }

    @Override
    public void onFrame(int peer, long link, byte[] frame) {
        boolean overflowed;
        lock.lock();
        try {
            overflowed = mailbox(peer).add(link, frame);
            mail = true;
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
            mailbox(peer).snapshotSent(link);
            mail = true;
        });
    }

    private PeerFrameQueue mailbox(int peer) {
        PeerFrameQueue box = mailboxes[peer];
        if (box == null) {
            box = new PeerFrameQueue(peer, mailBytesMax);
            mailboxes[peer] = box;
            mailboxesUsed.add(box);
        }
        return box;
    }

    /** The engine ends: nothing is taken any more. */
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

    /** Wakes the engine's thread, for work that is urgent or rare. */
    private void wake() {
        if (owner == TurnOwner.NOBODY || owner == TurnOwner.PROMISED) {
            arrival.signal();
        }
    }

    private void wake(TurnRunner near) {
        if (owner != TurnOwner.NOBODY) {
            return; // somebody is at work, or about to be, and looks here afterwards
        }
        if (serving && near.defer(turn)) {
            owner = TurnOwner.PROMISED;
        } else {
            arrival.signal();
        }
    }

    /**
     * Waits until there is something to do, then hands everything over; nothing, if a turn was begun by a
     * {@code TurnRunner} and is to be ended first. On the engine's thread alone.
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
                hand(input);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Hands everything over to a {@code TurnRunner} that has promised a turn, which calls {@link #giveBack} afterwards.
     *
     * @return false if the engine's thread has done it meanwhile, or is to do it: nothing was handed over
     */
    public boolean lend(TurnInput input) {
        lock.lock();
        try {
            if (owner != TurnOwner.PROMISED) {
                return false;
            }
            owner = TurnOwner.NOBODY;
            if (!hasWork()) {
                return false;
            }
            if (!isEveryday()) {
                arrival.signal();
                return false;
            }
            owner = TurnOwner.TURN_RUNNER;
            hand(input);
            return true;
        } finally {
            lock.unlock();
        }
    }

    /**
     * The turn of a {@code TurnRunner} is over; what has come meanwhile is for the engine's thread.
     *
     * @param whole false if the engine's thread is to go on with this turn, right where it is
     */
    public void giveBack(boolean whole) {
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

    private boolean isEveryday() {
        long bytes = 0;
        boolean links = false;
        for (int i = 0; i < mailboxesUsed.size(); i++) { // without an iterator, since each turn passes here
            bytes += mailboxesUsed.get(i).bytes();
            links |= mailboxesUsed.get(i).hasInput();
        }
        return serving && !links && !isRare() && submissions.size() <= LENT_SUBMISSIONS_MAX && bytes <= LENT_BYTES_MAX;
    }

    private boolean isRare() {
        boolean urgent = closed || failure != null || snapshot != null;
        return urgent || !subscribers.isEmpty() || !unsubscribers.isEmpty();
    }

    private boolean hasWork() {
        boolean fresh = mail || !submissions.isEmpty() || !syncs.isEmpty();
        return tick || isRare() || durableTicket > 0 || (fresh && !diskLags.getAsBoolean());
    }

    private void hand(TurnInput input) {
        input.clear();
        input.closed = closed;
        input.failure = failure;
        input.snapshot = snapshot;
        input.durableTicket = durableTicket;
        input.tick = tick;
        boolean lags = diskLags.getAsBoolean();
        // the leader has to hear of a session before it answers its sync
        boolean hears = tick || (!lags && !syncs.isEmpty());
        if (hears && !touches.isEmpty()) {
            input.touches = touches.stream().mapToLong(Long::longValue).toArray();
            touches = new HashSet<>(); // one that has been full is slow for good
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
            if (mail) {
                for (int i = 0; i < mailboxesUsed.size(); i++) {
                    mailboxesUsed.get(i).handTo(input);
                }
                mail = false;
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
     * Which thread does the engine's next turn. Changes under the inbox's lock. The package's documentation tells how a
     * turn changes hands.
     */
    private enum TurnOwner {
        /** The engine's thread is awake. */
        ENGINE_THREAD,
        /** It sleeps, and there is nothing to do. */
        NOBODY,
        /**
         * It sleeps, and a {@code TurnRunner} has promised to do the next turn. If that is late, the engine's thread
         * does it.
         */
        PROMISED,
        /** A {@code TurnRunner} does a turn. */
        TURN_RUNNER,
        /** A {@code TurnRunner} has done a part of a turn; the engine's thread does the rest. */
        UNFINISHED
    }
}
