package io.latchkey.zab.sim;

import io.latchkey.zab.core.Proposal;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Journal records that are no longer readable, and that other servers can supply. */
final class SimLostRecords {
    private final SimDisk disk;
    private final boolean possible;
    private final TreeSet<Long> zxids = new TreeSet<>();

    /**
     * @param possible false if the journal is simulated at byte level
     */
    SimLostRecords(SimDisk disk, boolean possible) {
        this.disk = disk;
        this.possible = possible;
    }

    /** Ignores a record that a snapshot covers, or that is unidentifiable because no record of its epoch follows. */
    void add(long zxid) {
        if (possible && zxid > disk.snapshotZxid() && disk.logHas(zxid) && disk.logHas(zxid + 1)) {
            zxids.add(zxid);
        }
    }

    boolean isEmpty() {
        return zxids.isEmpty();
    }

    Set<Long> zxids() {
        return zxids;
    }

    /** Returns the proposals that another server can fetch from this disk. */
    List<Proposal> surviving() {
        return disk.log().stream().filter(p -> !zxids.contains(p.zxid())).toList();
    }

    boolean survives(long zxid) {
        return disk.logHas(zxid) && !zxids.contains(zxid);
    }

    void clear() {
        zxids.clear();
    }

    /** Restores all lost records, and checks that they equal the originals. */
    void restore(List<Proposal> found) {
        for (Proposal p : disk.log()) {
            if (zxids.contains(p.zxid()) && found.stream().noneMatch(f -> same(f, p))) {
                throw new SimFailure("Recovery", "a journal has lost " + p + ", but the repair returned " + found);
            }
        }
        zxids.clear();
    }

    private static boolean same(Proposal a, Proposal b) {
        return a.zxid() == b.zxid() && Arrays.equals(a.txn(), b.txn()) && Objects.equals(a.config(), b.config());
    }
}
