package io.latchkey.zab.sim;

import io.latchkey.zab.sim.Mutation.WriteKind;
import io.latchkey.zab.storage.JournalRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The writes to one disk that are not durable yet: each is volatile until a sync that began after it has ended. */
final class SimDiskQueue {
    /**
     * A record that was asked for under a ticket.
     *
     * @param entry the same, as the journal has it
     */
    private record Write(long ticket, WriteKind kind, SimRecord record, JournalRecord entry) {}

    /** How many of ten records that were not synced survive a crash: one of these. */
    private static final List<Integer> WHOLE_OF_TEN = List.of(0, 5, 8, 9, 10);

    private final SimDisk disk;
    private final SimClock clock;
    private final SimRandom dice;
    private final @Nullable SimSectors sectors;
    private final ArrayDeque<Write> pending = new ArrayDeque<>();
    private final ArrayDeque<Write> late = new ArrayDeque<>();
    private boolean syncing;
    private int syncingNow;
    private long lastTicket;
    private boolean failNext;
    private boolean full;
    private long syncs; // the number of the present sync, or of that to come
    private Runnable syncEnd = () -> {};
    private int slowness = 1;
    private int syncMaxMs = 10;

    SimDiskQueue(SimDisk disk, SimClock clock, SimRandom dice, @Nullable SimSectors sectors) {
        this.disk = disk;
        this.clock = clock;
        this.dice = dice;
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

    /** As {@link #write}, but lands before whatever is pending: a mistake, for the journal has one order. */
    void writeFirst(long ticket, WriteKind kind, SimRecord record, JournalRecord entry, SimDisk.Listener listener) {
        lastTicket = ticket;
        pending.addFirst(new Write(ticket, kind, record, entry));
        if (!syncing) {
            sync(listener);
        }
    }

    /** What is pending but not being synced lands behind what is written next: a mistake. */
    void delayPending() {
        while (pending.size() > (syncing ? syncingNow : 0)) {
            late.addFirst(pending.removeLast());
        }
    }

    /** Whether a write of this kind is under way. */
    boolean isWriting(WriteKind kind) {
        return pending.stream().anyMatch(write -> write.kind == kind);
    }

    private void sync(SimDisk.Listener listener) {
        syncing = true;
        syncingNow = pending.size();
        if (sectors != null) {
            pending.forEach(write -> sectors.write(write.entry, disk.program().writes()));
        }
        long of = syncs;
        syncEnd = () -> {
            if (syncs == of) {
                endSync(listener);
            }
        };
        clock.after(dice.between(1, syncMaxMs) * (long) slowness, syncEnd);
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

    /** The next sync fails: its pages count as clean from then on, and are lost. */
    void failNextSync() {
        failNext = true;
    }

    /** Whether nothing can be written for want of room. */
    void setFull(boolean isFull) {
        full = isFull;
    }

    boolean isFull() {
        return full;
    }

    /** From now on, fast and without fault. */
    void mend() {
        failNext = false;
        full = false;
        setSpeed(1, 3);
        if (syncing) {
            clock.after(3, syncEnd);
        }
    }

    /** Power is lost: no sync ends any more. */
    void stop() {
        syncs++;
        syncing = false;
        failNext = false;
    }

    /** What the writes that wait are about, in order. */
    List<WriteKind> kinds() {
        return pending.stream().map(Write::kind).toList();
    }

    /** Null if nothing waits. */
    @Nullable
    SimRecord first() {
        return pending.isEmpty() ? null : pending.element().record;
    }

    void clear() {
        pending.clear();
        late.clear();
        lastTicket = 0;
    }

    /** Some of the first writes survive a crash. Returns what they are about. */
    List<WriteKind> persistSome() {
        int wholeOfTen = dice.of(WHOLE_OF_TEN);
        int some = 0;
        while (some < pending.size() && dice.below(10) < wholeOfTen) {
            some++;
        }
        return persist(some);
    }

    /** That many of the first writes survive a crash. Returns what they are about. */
    List<WriteKind> persist(int some) {
        List<WriteKind> kept = new ArrayList<>();
        for (int i = 0; i < some; i++) {
            Write write = pending.remove();
            write.record.persist(disk);
            kept.add(write.kind);
        }
        return kept;
    }
}
