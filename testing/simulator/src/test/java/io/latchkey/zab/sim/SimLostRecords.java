package io.latchkey.zab.sim;

import io.latchkey.zab.core.Proposal;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Records of a journal that can't be read any more, and that other servers can give back. */
final class SimLostRecords {
    private final SimDisk disk;
    private final boolean possible;
    private final TreeSet<Long> zxids = new TreeSet<>();

    /** @param possible not where the journal is looked at byte by byte */
    SimLostRecords(SimDisk disk, boolean possible) {
        this.disk = disk;
        this.possible = possible;
    }

    /** Not what a snapshot covers, nor what nobody could name, because nothing of that epoch follows. */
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

    /** What another server can get from this disk. */
    List<Proposal> left() {
        return disk.log().stream().filter(p -> !zxids.contains(p.zxid())).toList();
    }

    boolean hasLeft(long zxid) {
        return disk.logHas(zxid) && !zxids.contains(zxid);
    }

    void clear() {
        zxids.clear();
    }

    /** All of it comes back, and must be what it was. */
    void regain(List<Proposal> found) {
        for (Proposal p : disk.log()) {
            if (zxids.contains(p.zxid()) && found.stream().noneMatch(f -> same(f, p))) {
                throw new SimFailure("Recovery", "a journal has lost " + p + ", and gets back " + found);
            }
        }
        zxids.clear();
    }

    private static boolean same(Proposal a, Proposal b) {
        return a.zxid() == b.zxid() && Arrays.equals(a.txn(), b.txn()) && Objects.equals(a.config(), b.config());
    }
}
