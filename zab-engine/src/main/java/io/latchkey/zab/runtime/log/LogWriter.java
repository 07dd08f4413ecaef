package io.latchkey.zab.runtime.log;

import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.EngineStatus.DurationCounts;
import io.latchkey.zab.runtime.EngineStatus.Measurements;
import io.latchkey.zab.runtime.ZabServer.TurnRunner;
import io.latchkey.zab.runtime.dispatch.DeferredTurn;
import io.latchkey.zab.runtime.dispatch.EngineThreads;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.storage.AsyncDiskIo;
import io.latchkey.zab.storage.DiskSpace;
import io.latchkey.zab.storage.Journal;
import io.latchkey.zab.storage.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the journal on a thread of its own. Everything that gathered during the last sync is written and synced
 * together, so batches grow with the load and nobody waits for a timer.
 *
 * <p>A few transactions that come on the thread of a {@link AsyncDiskIo} while nothing is written are left to that loop,
 * which is sooner told of their end. The journal is then its own until that end.
 *
 * <p>After a write or sync that failed, nobody knows what is on disk, and a second try may succeed without the data of
 * the first. So it is never repeated: the server stops.
 */
public final class LogWriter implements TurnRunner {
    /** One write to the journal. */
    public interface Write {
        void writeTo(Journal journal) throws IOException;
    }

    /** How often room on the disk is measured, in ticks. */
    private static final int MEASURE_TICKS = 25;

    /** More than this is left to the log thread, since an event loop has clients to serve. */
    private static final long LOOP_BYTES_MAX = 4 << 10;

    /** Of a single transaction. */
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
    private List<Write> written = new ArrayList<>(); // of whom has the journal
    private final DeferredTurn turn = new DeferredTurn(); // log thread
    private final List<Write> afterwards = new ArrayList<>();
    private long lastTicket;
    private long bytes;
    private boolean idle = true;
    /** Whether there is nothing but transactions to write. */
    private boolean plain = true;

    private boolean loopComes; // with transactions
    private boolean onLoop; // has the journal
    private boolean failed;
    private int ticksToMeasure;
    private boolean measure;
    private boolean closed;
    private long ticket; // of what is written now, as its weight
    private long weight;
    private volatile long queuedBytes;
    private volatile long journalBytes;
    private final DurationCounts syncs = new DurationCounts(); // written by whom has the journal
    private volatile Measurements syncNanos = Measurements.NONE; // the same

    /** @throws IOException if the room on the disk can't be measured */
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
     * Takes over these writes, in order; the list is the caller's again.
     *
     * @param ticket that of the last of them
     * @param weight bytes to write, about
     * @param transactions whether it is nothing else
     */
    void write(List<Write> more, long ticket, long weight, boolean transactions) {
        boolean here;
        lock.lock();
        try {
            writes.addAll(more);
            lastTicket = ticket;
            bytes += weight;
            queuedBytes = bytes;
            plain &= transactions;
            boolean atLoop = loop.isHere();
            loopComes |= atLoop;
            here = atLoop && idle && !onLoop && isForLoop();
            if (here) {
                onLoop = true;
                take();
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
        if (idle && !onLoop) {
            arrival.signal();
        }
    }

    /** Runs an action as soon as everything that was given before is durable. */
    public void afterwards(Write step) {
        lock.lock();
        try {
            afterwards.add(step);
            wake();
        } finally {
            lock.unlock();
        }
    }

    /** Time passes. Engine's turn. */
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

    /** As of half a second ago or so. Any thread. */
    public DiskStatus disk() {
        return gauge.status();
    }

    /** Bytes taken over and not yet durable. Any thread. */
    public long queuedBytes() {
        return queuedBytes;
    }

    /** What the journal takes on disk, as of the last sync. Any thread. */
    public long journalBytes() {
        return journalBytes;
    }

    /** How long syncs took. Any thread. */
    public Measurements syncNanos() {
        return syncNanos;
    }

    /** The same by duration; goes on counting. Any thread. */
    public DurationCounts syncs() {
        return syncs;
    }

    private void run() {
        try {
            while (awaitWork()) {
                work();
                release(); // before its turn: that brings answers, and these the next writes
                turn.keep();
            }
        } catch (IOException | RuntimeException | Error e) {
            inbox.fail(e);
        }
    }

    /** False when closed and everything is written. */
    private boolean awaitWork() {
        lock.lock();
        try {
            while (onLoop || (!hasWork() && !closed && !failed)) {
                arrival.awaitUninterruptibly();
            }
            idle = false;
            return hasWork() && !failed;
        } finally {
            lock.unlock();
        }
    }

    /** An event loop may have the journal from now on. */
    private void release() {
        lock.lock();
        try {
            idle = true;
        } finally {
            lock.unlock();
        }
    }

    private boolean hasWork() {
        return !writes.isEmpty() || !afterwards.isEmpty() || measure;
    }

    /** Under the lock: what has gathered is written next. */
    private void take() {
        List<Write> now = writes;
        writes = written;
        written = now;
        ticket = lastTicket;
        weight = bytes;
        plain = true;
    }

    private void work() throws IOException {
        boolean measureNow;
        boolean lend;
        List<Write> afterwardsNow;
        lock.lock();
        try {
            take();
            afterwardsNow = List.copyOf(afterwards);
            afterwards.clear();
            measureNow = measure;
            measure = false;
            lend = loopComes;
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
            journal.lendTo(loop); // here, since a loop must not wait until a file is open
        }
        journalBytes = journal.sizeBytes();
    }

    private void record(long nanos) {
        syncNanos = syncNanos.with(nanos);
        syncs.record(nanos);
    }

    // ---- on an event loop

    private boolean isForLoop() {
        return plain
                && afterwards.isEmpty()
                && !measure
                && !writes.isEmpty()
                && bytes <= (writes.size() == 1 ? LOOP_TXN_BYTES_MAX : LOOP_BYTES_MAX)
                && journal.takesAtOnce(writes.size(), bytes);
    }

    private void writeOnLoop() {
        try {
            for (Write write : written) {
                write.writeTo(journal);
            }
            long before = nanoClock.getAsLong();
            journal.force(problem -> endOnLoop(problem, nanoClock.getAsLong() - before));
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
        }
    }

    private void endOnLoop(@Nullable IOException problem, long nanos) {
        if (problem != null) {
            fail(problem);
            return;
        }
        record(nanos);
        written.clear();
        journalBytes = journal.sizeBytes();
        forget(weight);
        DeferredTurn next = new DeferredTurn();
        inbox.durable(ticket, next); // before the log thread can have the journal, and tell of more
        boolean more;
        lock.lock();
        try {
            more = isForLoop();
            if (more) {
                take();
            } else {
                onLoop = false;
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
        next.keep();
    }

    private void fail(Throwable problem) {
        lock.lock();
        try {
            failed = true;
            onLoop = false;
            arrival.signal();
        } finally {
            lock.unlock();
        }
        inbox.fail(problem);
    }

    /** Agrees to a turn only if there is nothing to write. */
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

    /** Writes what was given, then ends the thread; returns when it has ended. May be called again. */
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

    /** Watches how full the disks are. Measured on one thread at a time, read on any. */
    static final class DiskGauge {
        private static final Logger log = LoggerFactory.getLogger(DiskGauge.class);

        private static final long MIB = 1 << 20;

        private final Storage storage;
        private volatile DiskStatus status = DiskStatus.UNKNOWN;

        DiskGauge(Storage storage) {
            this.storage = storage;
        }

        DiskStatus status() {
            return status;
        }

        void measure() throws IOException {
            DiskSpace space = storage.space();
            boolean was = status.low();
            boolean low = space.isLow() || (was && !space.isAmple());
            status = new DiskStatus(space.freeBytes(), low);
            if (low && !was) {
                log.warn(
                        "the disk is nearly full ({} MiB free), so this server is read-only. Writes resume when {} MiB are"
                                + " free",
                        space.freeBytes() / MIB,
                        (space.freeBytesMin() + space.freeBytesMin() / 4 + MIB - 1) / MIB);
            } else if (was && !low) {
                log.info("{} MiB of disk space are free; this server accepts writes again", space.freeBytes() / MIB);
            }
        }
    }
}
