package io.latchkey.zab.storage;

import io.latchkey.zab.core.Zxid;
import java.io.IOException;
import java.util.Random;

/**
 * Writes to a journal what a follower may write, in any order that the protocol allows: epochs that are promised and
 * perhaps entered, what a leader sends to bring it up to date, truncations, whole snapshots, and what is broadcast.
 */
final class RandomJournalWriter {
    private static final int KEPT = 2;

    private final DiskStorage disk;
    private final Random luck;
    private long accepted = 1;
    private long current = 1;
    private long last = Zxid.of(1, 0);
    private long committed;

    RandomJournalWriter(DiskStorage disk, Random luck) throws IOException {
        this.disk = disk;
        this.luck = luck;
        epochs();
    }

    /** How long the transaction of that zxid is. */
    static int bytes(long zxid) {
        return 20 + (int) (zxid * 31 % 90);
    }

    void run(int steps) throws IOException {
        for (int i = 0; i < steps; i++) {
            int dice = luck.nextInt(10);
            if (dice < 6) {
                append(1 + luck.nextInt(12));
            } else if (dice < 8) {
                promise();
            } else if (current == accepted) {
                snapshot();
            }
            force();
        }
    }

    /** A leader of a later epoch brings the history to another end, and perhaps gets to establish that epoch. */
    private void promise() throws IOException {
        accepted += 1 + luck.nextInt(2);
        epochs();
        force();
        switch (luck.nextInt(4)) {
            case 0 -> truncate();
            case 1 -> takeSnapshot(last + 1 + luck.nextInt(4));
            default -> {} // it has all that the leader has, up to there
        }
        appendOfOldEpoch(luck.nextInt(4));
        if (luck.nextInt(3) > 0) {
            current = accepted;
            epochs();
        }
    }

    /** A leader of a later epoch sends a snapshot of a little later, and then nothing that names the epoch again. */
    void endBehindSnapshot() throws IOException {
        current = accepted++;
        epochs();
        takeSnapshot(last + 2);
    }

    private void truncate() throws IOException {
        long keepTo = last - luck.nextInt(3);
        if (keepTo > committed && Zxid.counter(last) > 3) {
            disk.journal().append(new JournalRecord.Truncate(keepTo));
            last = keepTo;
        }
    }

    private void takeSnapshot(long zxid) throws IOException {
        if (Zxid.counter(last) > 0) {
            force();
            disk.snapshots().write(zxid, out -> out.write(1));
            disk.journal().append(new JournalRecord.Install(zxid));
            last = zxid;
            committed = zxid;
        }
    }

    /** As a server does that serves. */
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

    /** @return its zxid */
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
