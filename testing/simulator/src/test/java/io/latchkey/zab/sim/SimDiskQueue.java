package io.latchkey.zab.sim;

import io.latchkey.zab.sim.Mutation.WriteKind;
import io.latchkey.zab.storage.JournalRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The writes to one disk that are not durable yet. Each is volatile until an fsync that started after it completes. */
final class SimDiskQueue {
    /**
     * A requested write and its ticket.
     *
     * @param entry the same write as a journal record
     */
    private record Write(long ticket, WriteKind kind, SimRecord record, JournalRecord entry) {}

    /** The possible numbers of survivors per ten unsynced records in a crash. */
    private static final List<Integer> SURVIVORS_OF_TEN = List.of(0, 5, 8, 9, 10);

    private final SimDisk disk;
    private final SimClock clock;
    private final SimRandom random;
    private final @Nullable SimSectors sectors;
    private final ArrayDeque<Write> pending = new ArrayDeque<>();
    private final ArrayDeque<Write> late = new ArrayDeque<>();
    private boolean syncing;
    private int syncingNow;
    private long lastTicket;
    private boolean failNext;
    private boolean full;
    private long syncs; // the number of the current or next fsync
    private Runnable syncEnd = () -> {};
    private int slowness = 1;
    private int syncMaxMs = 10;

    SimDiskQueue(SimDisk disk, SimClock clock, SimRandom random, @Nullable SimSectors sectors) {
        this.disk = disk;
        this.clock = clock;
        this.random = random;
        this.sectors = sectors;
    }

    void setSpeed(int slowness, int syncMaxMs) {
        this.slowness = slowness;
        this.syncMaxMs = syncMaxMs;
    }

    void write(long ticket, WriteKind kind, SimRecord record, JournalRecord entry, SimDisk.Listener listener) {
        lastTicket = ticket;
        pending.add(new Write(ticket, kind, record, entry));
        if (!syncing) {
            sync(listener);
        }
    }

    /** Like {@link #write}, but overtakes the pending writes. This is a planted bug, because the journal is ordered. */
    void writeFirst(long ticket, WriteKind kind, SimRecord record, JournalRecord entry, SimDisk.Listener listener) {
        lastTicket = ticket;
        pending.addFirst(new Write(ticket, kind, record, entry));
        if (!syncing) {
            sync(listener);
        }
    }

    /** A planted bug: pending writes that are not being fsynced land after the next ones. */
    void delayPending() {
        while (pending.size() > (syncing ? syncingNow : 0)) {
            late.addFirst(pending.removeLast());
        }
    }

    /** Returns whether a write of this kind is in flight. */
    boolean isWriting(WriteKind kind) {
        return pending.stream().anyMatch(write -> write.kind == kind);
    }

    private void sync(SimDisk.Listener listener) {
        syncing = true;
        syncingNow = pending.size();
        if (sectors != null) {
            pending.forEach(write -> sectors.write(write.entry, disk.program().writes()));
        }
        long syncNumber = syncs;
        syncEnd = () -> {
            if (syncs == syncNumber) {
                endSync(listener);
            }
        };
        clock.after(random.between(1, syncMaxMs) * (long) slowness, syncEnd);
    }

    private void endSync(SimDisk.Listener listener) {
        syncs++;
        boolean failed = failNext || full;
        failNext = false;
        if (failed && !listener.onSyncFailed()) {
            return;
        }
        for (int i = 0; i < syncingNow; i++) {
            Write write = pending.remove();
            if (!failed) {
                write.record.persist(disk);
            }
        }
        if (sectors != null) {
            sectors.force();
        }
        pending.addAll(late);
        late.clear();
        long ticket = pending.stream().mapToLong(Write::ticket).min().orElse(lastTicket + 1) - 1;
        syncing = false;
        if (!pending.isEmpty()) {
            sync(listener);
        }
        if (ticket > 0) {
            listener.onDurable(ticket);
        }
    }

    /** Fails the next fsync. Its pages are then marked clean, and are lost. */
    void failNextSync() {
        failNext = true;
    }

    /** Sets whether all writes fail because the disk is full. */
    void setFull(boolean isFull) {
        full = isFull;
    }

    boolean isFull() {
        return full;
    }

    /** Makes the disk fast and reliable from now on. */
    void heal() {
        failNext = false;
        full = false;
        setSpeed(1, 3);
        if (syncing) {
            clock.after(3, syncEnd);
        }
    }

    /** Simulates a power loss, so that no pending fsync completes. */
    void stop() {
        syncs++;
        syncing = false;
        failNext = false;
    }

    /** Returns the kinds of the pending writes, in order. */
    List<WriteKind> kinds() {
        return pending.stream().map(Write::kind).toList();
    }

    /** Returns the first pending record, or null. */
    @Nullable
    SimRecord first() {
        return pending.isEmpty() ? null : pending.element().record;
    }

    void clear() {
        pending.clear();
        late.clear();
        lastTicket = 0;
    }

    /** Persists a random prefix of the writes in a crash, and returns their kinds. */
    List<WriteKind> persistSome() {
        int survivorsOfTen = random.of(SURVIVORS_OF_TEN);
        int count = 0;
        while (count < pending.size() && random.below(10) < survivorsOfTen) {
            count++;
        }
        return persist(count);
    }

    /** Persists the first {@code count} writes in a crash, and returns their kinds. */
    List<WriteKind> persist(int count) {
        List<WriteKind> kept = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Write write = pending.remove();
            write.record.persist(disk);
            kept.add(write.kind);
        }
        return kept;
    }
}
