package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.Ticker;
import io.latchkey.zab.runtime.WriteClassifier;
import io.latchkey.zab.runtime.dispatch.EngineThreads;
import io.latchkey.zab.storage.AsyncDiskIo;
import io.latchkey.zab.storage.Storage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The engine's external dependencies: storage, peers, time, and information from earlier runs. The engine closes all of
 * them.
 *
 * @param loop the event loop that handles peers and clients, if it can write to disk
 * @param wallClockMs epoch milliseconds, used only for znode timestamps; may jump
 * @param dataBytesMax the tree's memory limit for the given members, as far as this server knows; a leader rejects data
 *     beyond it
 * @param classifier decides which writes may exceed that limit
 * @param raisedTxnBytes the transaction size that the given members accept if it exceeds the journal's default, or 0.
 *     It must stay below {@link PeerTransport#RAISED_FRAME_BYTES_MAX}
 * @param peerHasDiskSpace whether another voter among the given members is serving and has free disk space
 */
public record EngineEnvironment(
        Storage storage,
        PeerTransport peers,
        Ticker ticker,
        LongSupplier wallClockMs,
        PastDivergences past,
        AsyncDiskIo loop,
        ToLongFunction<QuorumConfig> dataBytesMax,
        WriteClassifier classifier,
        ToIntFunction<QuorumConfig> raisedTxnBytes,
        Predicate<QuorumConfig> peerHasDiskSpace) {
    public EngineEnvironment(Storage storage, PeerTransport peers, Ticker ticker, LongSupplier wallClockMs) {
        this(
                storage,
                peers,
                ticker,
                wallClockMs,
                PastDivergences.NONE,
                AsyncDiskIo.NONE,
                members -> Long.MAX_VALUE,
                WriteClassifier.ALL_DATA,
                members -> 0,
                members -> false);
    }

    /** Creates an environment with the system clocks. */
    public static EngineEnvironment of(EngineConfig config, Storage storage, PeerTransport peers) {
        Ticker ticker = new ThreadTicker("latchkey-ticker-" + config.zab().self(), config.tickMs());
        return new EngineEnvironment(storage, peers, ticker, System::currentTimeMillis);
    }

    public EngineEnvironment withDivergences(PastDivergences earlier) {
        return new EngineEnvironment(
                storage,
                peers,
                ticker,
                wallClockMs,
                earlier,
                loop,
                dataBytesMax,
                classifier,
                raisedTxnBytes,
                peerHasDiskSpace);
    }

    /** Returns a copy that delegates small journal writes to the given loop. */
    public EngineEnvironment withDiskIo(AsyncDiskIo writing) {
        return new EngineEnvironment(
                storage,
                peers,
                ticker,
                wallClockMs,
                past,
                writing,
                dataBytesMax,
                classifier,
                raisedTxnBytes,
                peerHasDiskSpace);
    }

    public EngineEnvironment withDataLimit(ToLongFunction<QuorumConfig> bytes, WriteClassifier reserve) {
        return new EngineEnvironment(
                storage, peers, ticker, wallClockMs, past, loop, bytes, reserve, raisedTxnBytes, peerHasDiskSpace);
    }

    public EngineEnvironment withRaisedTxnBytes(ToIntFunction<QuorumConfig> bytes) {
        return new EngineEnvironment(
                storage, peers, ticker, wallClockMs, past, loop, dataBytesMax, classifier, bytes, peerHasDiskSpace);
    }

    public EngineEnvironment withPeerDiskSpace(Predicate<QuorumConfig> hasSpace) {
        return new EngineEnvironment(
                storage, peers, ticker, wallClockMs, past, loop, dataBytesMax, classifier, raisedTxnBytes, hasSpace);
    }

    /**
     * Ticks on a dedicated thread, using the monotonic clock. After a process pause, one tick fires immediately and the
     * next a full period later, so that a paused server does not conclude that its peers timed out.
     */
    static final class ThreadTicker implements Ticker {
        private final String name;
        private final long periodNanos;
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition closing = lock.newCondition();
        private boolean closed;
        private @Nullable Thread thread;

        ThreadTicker(String name, int periodMs) {
            this.name = name;
            periodNanos = TimeUnit.MILLISECONDS.toNanos(periodMs);
        }

        @Override
        public void start(Runnable tick) {
            lock.lock();
            try {
                if (closed || thread != null) {
                    throw new IllegalStateException("the ticker is already started or closed");
                }
                thread = new Thread(() -> run(tick), name);
                thread.setDaemon(true);
                thread.start();
            } finally {
                lock.unlock();
            }
        }

        private void run(Runnable tick) {
            long due = System.nanoTime() + periodNanos;
            while (waitUntil(due)) {
                tick.run();
                due = next(due, System.nanoTime(), periodNanos);
            }
        }

        /**
         * Returns the deadline of the next tick: one period after {@code due}, or after {@code now} if that has already
         * passed.
         */
        static long next(long due, long now, long period) {
            long next = due + period;
            return next - now < 0 ? now + period : next;
        }

        /** Returns false if the ticker was closed while waiting. */
        private boolean waitUntil(long dueNanos) {
            lock.lock();
            try {
                long left = dueNanos - System.nanoTime();
                while (!closed && left > 0) {
                    left = closing.awaitNanos(left);
                }
                return !closed;
            } catch (InterruptedException e) {
                return false; // Only close() stops the ticker, so an interrupt means that the process is shutting down.
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void close() {
            Thread running;
            lock.lock();
            try {
                closed = true;
                closing.signalAll();
                running = thread;
            } finally {
                lock.unlock();
            }
            EngineThreads.join(running);
        }
    }
}
