package io.latchkey.zab.runtime.log;

import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.EngineStatus.DurationCounts;
import io.latchkey.zab.runtime.EngineStatus.Measurements;
import io.latchkey.zab.runtime.ZabServer.TurnRunner;
import io.latchkey.zab.runtime.dispatch.DeferredTurn;
import io.latchkey.zab.runtime.dispatch.EngineThreads;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.storage.AsyncDiskIo;
import io.latchkey.zab.storage.Journal;
import io.latchkey.zab.storage.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the journal on a dedicated thread with group commit: everything queued during one fsync is written and fsynced
 * together, so batches grow with the load and no timer is needed.
 *
 * <p>A small batch of transactions that arrives on the thread of a {@link AsyncDiskIo} while the journal is idle is
 * written by that loop, which learns of completion sooner. The loop owns the journal until then.
 *
 * <p>After a failed write or fsync the disk content is unknown, and a retry may succeed without the original data.
 * Failures are therefore never retried; the server stops.
 */
public final class LogWriter implements TurnRunner {
    /** One write to the journal. */
    public interface Write {
        void writeTo(Journal journal) throws IOException;
    }

    /** The interval for measuring free disk space, in ticks. */
    private static final int MEASURE_TICKS = 25;

    /** Larger batches go to the log thread, because an event loop has clients to serve. */
    private static final long LOOP_BYTES_MAX = 4 << 10;

    /** The limit for a single transaction. */
    private static final long LOOP_TXN_BYTES_MAX = 64 << 10;

    private final Journal journal;
    private final DiskGauge gauge;
    private final Inbox inbox;
    private final LongSupplier nanoClock;
    private final AsyncDiskIo loop;
    private final Thread thread;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrival = lock.newCondition();
    private List<Write> writes = new ArrayList<>();
    private List<Write> written = new ArrayList<>(); // Accessed by the journal's current owner.
    private final DeferredTurn turn = new DeferredTurn(); // Confined to the log thread.
    private final List<Write> afterDurable = new ArrayList<>();
    private long lastTicket;
    private long bytes;
    private boolean idle = true;
    /** Whether the queue contains only transactions. */
    private boolean onlyTransactions = true;

    private boolean loopWritePending; // An event loop is about to write transactions.
    private boolean loopOwnsJournal; // An event loop owns the journal.
    private boolean failed;
    private int ticksToMeasure;
    private boolean measure;
    private boolean closed;
    private long ticket; // The ticket and weight of the batch being written.
    private long weight;
    private volatile long queuedBytes;
    private volatile long journalBytes;
    private final DurationCounts syncs = new DurationCounts(); // Updated by the journal's current owner.
    private volatile Measurements syncNanos = Measurements.NONE; // Updated by the journal's current owner.

    /** @throws IOException if the free disk space cannot be determined */
    public LogWriter(String name, Storage storage, Inbox inbox, AsyncDiskIo loop, LongSupplier nanoClock)
            throws IOException {
        journal = storage.journal();
        gauge = new DiskGauge(storage);
        gauge.measure();
        this.inbox = inbox;
        this.loop = loop;
        this.nanoClock = nanoClock;
        thread = new Thread(this::run, name);
        thread.setDaemon(true);
        journalBytes = journal.sizeBytes();
    }

    public void start() {
        thread.start();
    }

    /**
     * Queues the writes in order. The caller may reuse the list.
     *
     * @param ticket the ticket of the last write
     * @param weight the approximate size in bytes
     * @param transactions whether all writes are transactions
     */
    void write(List<Write> more, long ticket, long weight, boolean transactions) {
        boolean here;
        lock.lock();
        try {
            writes.addAll(more);
            lastTicket = ticket;
            bytes += weight;
            queuedBytes = bytes;
            onlyTransactions &= transactions;
            boolean atLoop = loop.isCurrentThread();
            loopWritePending |= atLoop;
            here = atLoop && idle && !loopOwnsJournal && isForLoop();
            if (here) {
                loopOwnsJournal = true;
                takeBatch();
            } else {
                wake();
            }
        } finally {
            lock.unlock();
        }
        if (here) {
            writeOnLoop();
        }
    }

    private void wake() {
        if (idle && !loopOwnsJournal) {
            arrival.signal();
        }
    }

    /** Runs an action once all previously queued writes are durable. */
    public void afterDurable(Write step) {
        lock.lock();
        try {
            afterDurable.add(step);
            wake();
        } finally {
            lock.unlock();
        }
    }

    /** Confined to the engine's turn. */
    public void onTick() {
        if (--ticksToMeasure > 0) {
            return;
        }
        ticksToMeasure = MEASURE_TICKS;
        lock.lock();
        try {
            measure = true;
            wake();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the disk status, up to about half a second old. Thread-safe. */
    public DiskStatus disk() {
        return gauge.status();
    }

    /** Returns the bytes that are queued but not yet durable. Thread-safe. */
    public long queuedBytes() {
        return queuedBytes;
    }

    /** Returns the journal's size on disk as of the last fsync. Thread-safe. */
    public long journalBytes() {
        return journalBytes;
    }

    /** Returns the fsync duration statistics. Thread-safe. */
    public Measurements syncNanos() {
        return syncNanos;
    }

    /** Returns the live histogram of fsync durations. Thread-safe. */
    public DurationCounts syncs() {
        return syncs;
    }

    private void run() {
        try {
            while (awaitWork()) {
                writeBatch();
                releaseJournal(); // Before the turn, whose responses trigger the next writes.
                turn.runIfScheduled();
            }
        } catch (IOException | RuntimeException | Error e) {
            inbox.fail(e);
        }
    }

    /** Returns false once the writer is closed and drained. */
    private boolean awaitWork() {
        lock.lock();
        try {
            while (loopOwnsJournal || (!hasWork() && !closed && !failed)) {
                arrival.awaitUninterruptibly();
            }
            idle = false;
            return hasWork() && !failed;
        } finally {
            lock.unlock();
        }
    }

    /** Makes the journal available to an event loop. */
    private void releaseJournal() {
        lock.lock();
        try {
            idle = true;
        } finally {
            lock.unlock();
        }
    }

    private boolean hasWork() {
        return !writes.isEmpty() || !afterDurable.isEmpty() || measure;
    }

    /** Makes the queued writes the current batch. Requires the lock. */
    private void takeBatch() {
        List<Write> now = writes;
        writes = written;
        written = now;
        ticket = lastTicket;
        weight = bytes;
        onlyTransactions = true;
    }

    private void writeBatch() throws IOException {
        boolean measureNow;
        boolean lend;
        List<Write> afterwardsNow;
        lock.lock();
        try {
            takeBatch();
            afterwardsNow = List.copyOf(afterDurable);
            afterDurable.clear();
            measureNow = measure;
            measure = false;
            lend = loopWritePending;
        } finally {
            lock.unlock();
        }
        if (!written.isEmpty()) {
            for (Write write : written) {
                write.writeTo(journal);
            }
            long before = nanoClock.getAsLong();
            journal.force();
            record(nanoClock.getAsLong() - before);
            written.clear();
            forget(weight);
            inbox.durable(ticket, this);
        }
        for (Write step : afterwardsNow) {
            step.writeTo(journal);
        }
        if (measureNow) {
            gauge.measure();
        }
        if (lend) {
            journal.lendTo(loop); // Done here because an event loop must not block on opening a file.
        }
        journalBytes = journal.sizeBytes();
    }

    private void record(long nanos) {
        syncNanos = syncNanos.with(nanos);
        syncs.record(nanos);
    }

    // Event loop writes.

    private boolean isForLoop() {
        return onlyTransactions
                && afterDurable.isEmpty()
                && !measure
                && !writes.isEmpty()
                && bytes <= (writes.size() == 1 ? LOOP_TXN_BYTES_MAX : LOOP_BYTES_MAX)
                && journal.canAppendWithoutBlocking(writes.size(), bytes);
    }

    private void writeOnLoop() {
        try {
            for (Write write : written) {
                write.writeTo(journal);
            }
            long before = nanoClock.getAsLong();
            journal.force(problem -> completeOnLoop(problem, nanoClock.getAsLong() - before));
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
        }
    }

    private void completeOnLoop(@Nullable IOException problem, long nanos) {
        if (problem != null) {
            fail(problem);
            return;
        }
        record(nanos);
        written.clear();
        journalBytes = journal.sizeBytes();
        forget(weight);
        DeferredTurn next = new DeferredTurn();
        inbox.durable(ticket, next); // Before the log thread can take the journal and report a later ticket.
        boolean more;
        lock.lock();
        try {
            more = isForLoop();
            if (more) {
                takeBatch();
            } else {
                loopOwnsJournal = false;
                if (hasWork() || closed) {
                    arrival.signal();
                }
            }
        } finally {
            lock.unlock();
        }
        if (more) {
            writeOnLoop();
        }
        next.runIfScheduled();
    }

    private void fail(Throwable problem) {
        lock.lock();
        try {
            failed = true;
            loopOwnsJournal = false;
            arrival.signal();
        } finally {
            lock.unlock();
        }
        inbox.fail(problem);
    }

    /** Accepts a turn only if there is nothing to write. */
    @Override
    public boolean defer(Runnable aTurn) {
        return queuedBytes == 0 && turn.defer(aTurn);
    }

    private void forget(long weight) {
        lock.lock();
        try {
            bytes -= weight;
            queuedBytes = bytes;
        } finally {
            lock.unlock();
        }
    }

    /** Writes everything queued and waits for the thread to exit. Idempotent. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            arrival.signal();
        } finally {
            lock.unlock();
        }
        EngineThreads.join(thread);
    }
}
