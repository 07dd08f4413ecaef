package io.latchkey.zab.sim;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The global view that no server has: the single sequence of delivered transactions, each server's position in it, and
 * the tree digest after each transaction. Servers are identified by index.
 */
final class Deliveries {
    private final Verdict verdict;
    private final long epochStart;
    private final ZxidMap<Proposal> proposed = new ZxidMap<>();
    private final List<Long> sequence = new ArrayList<>(); // zxids
    private final List<Long> digests = new ArrayList<>(); // after each transaction, from its first delivery
    private final ZxidMap<Integer> positions = new ZxidMap<>(); // zxid -> length of the prefix that it ends
    private final int[] position; // per server: the number of delivered transactions

    /**
     * @param epochStart one less than the counter of an epoch's first transaction
     */
    Deliveries(Verdict verdict, int nodes, long epochStart) {
        this.verdict = verdict;
        this.epochStart = epochStart;
        position = new int[nodes];
        positions.put(Zxid.NONE, 0);
    }

    int size() {
        return sequence.size();
    }

    int position(int node) {
        return position[node];
    }

    /** Returns the zxid at {@code index} in the sequence. */
    long at(int index) {
        return sequence.get(index);
    }

    boolean contains(long zxid) {
        return positions.containsKey(zxid);
    }

    void onProposed(Proposal p) {
        verdict.that(
                proposed.put(p.zxid(), p) == null, "Leadership", () -> "two proposals with the zxid " + text(p.zxid()));
    }

    /** Called before a server applies {@code p}. Returns true if no server has delivered it before. */
    boolean onDeliver(int node, Proposal p) {
        long zxid = p.zxid();
        Proposal original = proposed.get(zxid);
        verdict.that(original != null, "Integrity", () -> "delivered " + text(zxid) + ", which was never proposed");
        verdict.that(
                original.txn() == p.txn() || Arrays.equals(original.txn(), p.txn()),
                "Integrity",
                () -> "delivered different bytes for " + text(zxid) + " than were proposed");
        int at = position[node]++;
        if (at < sequence.size()) {
            long expected = sequence.get(at);
            verdict.that(
                    expected == zxid,
                    violatedProperty(zxid, at),
                    () -> text(zxid) + " delivered where another server had " + text(expected));
            return false;
        }
        checkFirst(zxid, at == 0 ? Zxid.NONE : sequence.get(at - 1));
        sequence.add(zxid);
        positions.put(zxid, sequence.size());
        return true;
    }

    /** Returns the property that is violated if a server delivers this zxid where others delivered another. */
    private String violatedProperty(long zxid, int at) {
        Integer otherPosition = positions.get(zxid);
        if (otherPosition == null) {
            return "Agreement"; // each has delivered a transaction that the other never will
        }
        return otherPosition <= at ? "Integrity" : "TotalOrder"; // duplicate, or too early
    }

    private void checkFirst(long zxid, long before) {
        verdict.that(!positions.containsKey(zxid), "Integrity", () -> text(zxid) + " delivered again");
        boolean sameEpoch = Zxid.epoch(zxid) == Zxid.epoch(before);
        verdict.that(
                sameEpoch ? zxid == before + 1 : Zxid.counter(zxid) == epochStart + 1,
                "LocalPrimaryOrder",
                () -> text(zxid) + " delivered after " + text(before));
        verdict.that(
                zxid > before,
                "GlobalPrimaryOrder",
                () -> text(zxid) + " delivered after " + text(before) + " of a later leader");
    }

    /** Called after a server has applied the transaction that it delivered last. */
    void onApplied(int node, long digest) {
        int at = position[node] - 1;
        if (at == digests.size()) {
            digests.add(digest);
        } else {
            checkTree(position[node], digest, "applied");
        }
    }

    private void checkTree(int at, long digest, String how) {
        verdict.that(
                at == 0 || digests.get(at - 1) == digest,
                "TreesEqual",
                () -> "a different tree was " + how + " at " + text(sequence.get(at - 1)));
    }

    /** Called when a server installs a snapshot from its leader. */
    void onRestore(int node, long zxid, long digest) {
        Integer at = positions.get(zxid);
        verdict.that(at != null, "Integrity", () -> "restored a tree at " + text(zxid) + ", which was never delivered");
        verdict.that(at >= position[node], "MonotonicRead", () -> "restored an older tree, at " + text(zxid));
        position[node] = at;
        checkTree(at, digest, "restored");
    }

    /** Called when a server has recovered from its disk. */
    void onRecover(int node, long zxid, long digest) {
        Integer at = positions.get(zxid);
        verdict.that(
                at != null, "Integrity", () -> "recovered a tree at " + text(zxid) + ", which was never delivered");
        position[node] = at;
        checkTree(at, digest, "recovered");
    }

    /** Checks a server's whole committed history against the delivered sequence, not only its last entry. */
    void checkPrefix(int node, List<Proposal> committed) {
        int at = position[node] - committed.size();
        for (Proposal p : committed) {
            verdict.that(
                    at >= 0 && sequence.get(at) == p.zxid(),
                    "PrefixConsistency",
                    () -> text(p.zxid()) + " is committed and delivered at different positions");
            at++;
        }
    }

    private static String text(long zxid) {
        return Zxid.toString(zxid);
    }
}
