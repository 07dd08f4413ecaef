package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.Ticker;
import io.latchkey.zab.runtime.dispatch.EngineThreads;
import io.latchkey.zab.storage.AsyncDiskIo;
import io.latchkey.zab.storage.Storage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What an engine gets from outside: disk, peers, time, and what is known from earlier runs of the server. The engine
 * closes all of it.
 *
 * @param loop where peers and clients bring their work, if it can write
 * @param wallClockMs ms since 1970, for the times of znodes alone; it may jump
 * @param dataBytesMax what the tree may take in memory of these members, as far as this server knows: beyond it, a
 *     leader refuses data
 */
public record EngineEnvironment(
        Storage storage,
        PeerTransport peers,
        Ticker ticker,
        LongSupplier wallClockMs,
        PastDivergences past,
        AsyncDiskIo loop,
        ToLongFunction<QuorumConfig> dataBytesMax) {
    public EngineEnvironment(Storage storage, PeerTransport peers, Ticker ticker, LongSupplier wallClockMs) {
        this(storage, peers, ticker, wallClockMs, PastDivergences.NONE, AsyncDiskIo.NONE, members -> Long.MAX_VALUE);
    }

    /** With this machine's clocks. */
    public static EngineEnvironment of(EngineConfig config, Storage storage, PeerTransport peers) {
        Ticker ticker = new ThreadTicker("latchkey-ticker-" + config.zab().self(), config.tickMs());
        return new EngineEnvironment(storage, peers, ticker, System::currentTimeMillis);
    }

    public EngineEnvironment with(PastDivergences earlier) {
        return new EngineEnvironment(storage, peers, ticker, wallClockMs, earlier, loop, dataBytesMax);
    }

    /** Small writes to the journal are left to that loop. */
    public EngineEnvironment with(AsyncDiskIo writing) {
        return new EngineEnvironment(storage, peers, ticker, wallClockMs, past, writing, dataBytesMax);
    }

    public EngineEnvironment withDataBytesMax(ToLongFunction<QuorumConfig> bytes) {
        return new EngineEnvironment(storage, peers, ticker, wallClockMs, past, loop, bytes);
    }

    /**
     * Ticks by the monotonic clock, on a thread of its own. After a pause of the process, one tick comes at once and
     * the next a whole period later: a server that stood still must not believe that its peers were silent all that
     * time.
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
         * When the tick after the one due at {@code due} is due: a period later, or from now if that is past already.
         */
        static long next(long due, long now, long period) {
            long next = due + period;
            return next - now < 0 ? now + period : next;
        }

        /** False if closed meanwhile. */
        private boolean waitUntil(long dueNanos) {
            lock.lock();
            try {
                long left = dueNanos - System.nanoTime();
                while (!closed && left > 0) {
                    left = closing.awaitNanos(left);
                }
                return !closed;
            } catch (InterruptedException e) {
                return false; // nobody but close() may end it, so whoever interrupts wants the process to end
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
