package io.latchkey.zab.storage;

import io.latchkey.zab.core.Zxid;
import java.io.IOException;
import java.util.Random;

/**
 * Writes the records that a follower can write, in any order that the protocol allows: promised and possibly entered
 * epochs, DIFF proposals, truncations, installed snapshots and broadcast proposals.
 */
final class RandomJournalWriter {
    private static final int KEPT = 2;

    private final DiskStorage disk;
    private final Random random;
    private long accepted = 1;
    private long current = 1;
    private long last = Zxid.of(1, 0);
    private long committed;

    RandomJournalWriter(DiskStorage disk, Random random) throws IOException {
        this.disk = disk;
        this.random = random;
        epochs();
    }

    /** Returns the size of the transaction with this zxid. */
    static int bytes(long zxid) {
        return 20 + (int) (zxid * 31 % 90);
    }

    void run(int steps) throws IOException {
        for (int i = 0; i < steps; i++) {
            int roll = random.nextInt(10);
            if (roll < 6) {
                append(1 + random.nextInt(12));
            } else if (roll < 8) {
                promise();
            } else if (current == accepted) {
                snapshot();
            }
            force();
        }
    }

    /** The leader of a later epoch synchronizes the history, and may or may not establish its epoch. */
    private void promise() throws IOException {
        accepted += 1 + random.nextInt(2);
        epochs();
        force();
        switch (random.nextInt(4)) {
            case 0 -> truncate();
            case 1 -> installSnapshot(last + 1 + random.nextInt(4));
            default -> {} // already in sync with the leader
        }
        appendOfOldEpoch(random.nextInt(4));
        if (random.nextInt(3) > 0) {
            current = accepted;
            epochs();
        }
    }

    /** The leader of a later epoch sends a slightly newer snapshot, and no later record repeats the epoch. */
    void endAfterInstalledSnapshot() throws IOException {
        current = accepted++;
        epochs();
        installSnapshot(last + 2);
    }

    private void truncate() throws IOException {
        long keepTo = last - random.nextInt(3);
        if (keepTo > committed && Zxid.counter(last) > 3) {
            disk.journal().append(new JournalRecord.Truncate(keepTo));
            last = keepTo;
        }
    }

    private void installSnapshot(long zxid) throws IOException {
        if (Zxid.counter(last) > 0) {
            force();
            disk.snapshots().write(zxid, out -> out.write(1));
            disk.journal().append(new JournalRecord.Install(zxid));
            last = zxid;
            committed = zxid;
        }
    }

    /** Takes a local snapshot, as a serving server does. */
    private void snapshot() throws IOException {
        if (Zxid.counter(last) > 0 && last > committed) {
            committed = last;
            disk.snapshots().write(last, out -> out.write(1));
            disk.snapshots().purge(KEPT);
        }
    }

    private void append(int count) throws IOException {
        if (current < accepted) {
            appendOfOldEpoch(count);
            return;
        }
        for (int i = 0; i < count; i++) {
            write(Zxid.epoch(last) < current ? Zxid.of(current, 1) : last + 1);
        }
    }

    private void appendOfOldEpoch(int count) throws IOException {
        for (int i = 0; i < count && Zxid.counter(last) > 0; i++) {
            write(last + 1);
        }
    }

    /** Appends and forces one proposal, and returns its zxid. */
    long appendOne() throws IOException {
        write(current == accepted && Zxid.epoch(last) < current ? Zxid.of(current, 1) : last + 1);
        force();
        return last;
    }

    private void write(long zxid) throws IOException {
        disk.journal().append(new JournalRecord.Append(Disk.proposal(zxid, bytes(zxid))));
        last = zxid;
    }

    private void epochs() throws IOException {
        disk.journal().append(new JournalRecord.Epochs(accepted, current, 0));
    }

    private void force() throws IOException {
        disk.journal().force();
    }
}
