package io.latchkey.zab.sim;

import io.latchkey.zab.tree.Txn;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that a semaphore never grants more permits than its maximum. A waiter reads the maximum before it acquires, so
 * any maximum in effect since that read is allowed.
 */
final class PermitHistory {
    private static final String PERMITS = "Permits";
    private static final String SEMAPHORE = PermitMax.PATH.substring(0, PermitMax.PATH.lastIndexOf('/') + 1);

    private final Verdict verdict;
    private final Map<String, Long> taken = new HashMap<>(); // session by path
    private final TreeMap<Long, Long> maxima = new TreeMap<>(Map.of(0L, (long) PermitMax.INITIAL)); // by zxid
    private final Map<String, Long> maximumReadAt = new HashMap<>(); // by entry: zxid of the maximum it read
    private long releasedZxid;

    PermitHistory(Verdict verdict) {
        this.verdict = verdict;
    }

    static boolean isPermit(String path) {
        return path.contains("-lease-");
    }

    void onCommitted(long zxid, Txn txn) {
        if (txn instanceof Txn.Multi multi) {
            long since = zxid;
            for (Txn op : multi.ops()) {
                if (op instanceof Txn.Delete entry) {
                    since = Math.min(since, maximumReadAt.getOrDefault(entry.path(), zxid));
                }
                onOp(zxid, since, op);
            }
        } else {
            onOp(zxid, zxid, txn);
        }
    }

    private void onOp(long zxid, long since, Txn op) {
        switch (op) {
            case Txn.Create create
            when isPermit(create.path()) && create.path().startsWith(SEMAPHORE) -> {
                taken.put(create.path(), create.ephemeralOwner());
                long limit = maximumSince(since);
                verdict.that(
                        taken.size() <= limit,
                        PERMITS,
                        () -> "the permit limit is " + limit + ", but the held permits are " + taken);
            }
            case Txn.Create create
            when create.path().equals(PermitMax.PATH) -> maxima.put(zxid, Results.number(create.data()));
            case Txn.SetData set when set.path().equals(PermitMax.PATH) -> maxima.put(zxid, Results.number(set.data()));
            case Txn.Delete delete -> releasedZxid = taken.remove(delete.path()) == null ? releasedZxid : zxid;
            case Txn.CloseSession close ->
                releasedZxid = taken.values().removeIf(owner -> owner == close.id()) ? zxid : releasedZxid;
            case Txn.Create _,
                    Txn.SetData _,
                    Txn.SetAcl _,
                    Txn.Noop _,
                    Txn.Multi _,
                    Txn.Extended _,
                    Txn.OpenSession _,
                    Txn.AttachSession _,
                    Txn.CloseCrowdedSession _,
                    Txn.Failed _ -> {}
        }
    }

    private long maximumSince(long zxid) {
        long limit = maxima.floorEntry(zxid).getValue();
        for (long later : maxima.tailMap(zxid).values()) {
            limit = Math.max(limit, later);
        }
        return limit;
    }

    /** Records that this entry's owner saw enough free permits in the tree as of {@code zxid}. */
    void onMaximumRead(String entry, long zxid) {
        maximumReadAt.put(entry, zxid);
    }

    /** Returns whether the entry waits for permits, and any request could be satisfied after the given transaction. */
    boolean wereAvailableAt(String entry, long zxid) {
        return entry.startsWith(SEMAPHORE)
                && Math.max(releasedZxid, maxima.lastKey()) <= zxid
                && taken.size() + SimLocker.PERMITS_MAX <= maxima.lastEntry().getValue();
    }

    void onGranted(SimHold hold) {
        for (String permit : hold.entries()) {
            verdict.that(
                    !hold.isValid() || taken.containsKey(permit),
                    PERMITS,
                    () -> hold + " is granted, but the held permits are " + taken);
        }
    }

    boolean isEmpty() {
        return taken.isEmpty();
    }

    @Override
    public String toString() {
        return "permits " + taken + " of " + maxima.lastEntry().getValue();
    }
}
