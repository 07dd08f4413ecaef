package io.latchkey.zab.sim;

import io.latchkey.zab.core.Zxid;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks each epoch's promises, leader and initial history. Servers are identified by ID. */
final class EpochHistory {
    /** A server, the generation of its disk, and an epoch. */
    private record Promise(int server, int disk, long epoch) {}

    private final Verdict verdict;
    private final Deliveries deliveries;
    private final Map<Promise, Integer> promises = new HashMap<>(); // -> leader; kept across restarts
    private final Map<Long, Integer> leaders = new HashMap<>(); // epoch -> leader
    private final Map<Long, Integer> startOf = new HashMap<>(); // epoch -> length of its initial history
    private long highest;

    EpochHistory(Verdict verdict, Deliveries deliveries) {
        this.verdict = verdict;
        this.deliveries = deliveries;
    }

    /** A server supports one leader per epoch. Quorum intersection then rules out two leaders. */
    void onPromise(int server, int disk, long epoch, int leader) {
        Integer other = promises.putIfAbsent(new Promise(server, disk, epoch), leader);
        verdict.that(
                other == null,
                "PromisedOnce",
                () -> server + " promises epoch " + epoch + " to " + leader + " after " + other);
    }

    /** @param position how many transactions the leader has delivered */
    void onEstablished(int leader, long epoch, int position) {
        Integer other = leaders.putIfAbsent(epoch, leader);
        verdict.that(other == null, "Leadership", () -> "epoch " + epoch + " is led by " + other + " and " + leader);
        // an epoch may be established after a later one, in which case it can no longer commit anything
        boolean complete = position == deliveries.size() || deliveries.at(position) > Zxid.of(epoch, 0);
        verdict.that(
                complete,
                "PrimaryIntegrity",
                () -> leader + " leads epoch " + epoch + " and lacks previously delivered transactions");
        highest = Math.max(highest, epoch);
        startOf.put(epoch, position);
    }

    void onProposed(int leader, long zxid) {
        verdict.that(
                isLeader(leader, Zxid.epoch(zxid)), "Leadership", () -> leader + " proposes " + Zxid.toString(zxid));
    }

    private boolean isLeader(int server, long epoch) {
        Integer leader = leaders.get(epoch);
        return leader != null && leader == server;
    }

    /** @param position how many transactions the follower has delivered */
    void onFollows(int follower, long epoch, int position) {
        @Nullable Integer start = startOf.get(epoch);
        verdict.that(start != null, "Leadership", () -> "follows in epoch " + epoch + ", which has no leader");
        verdict.that(
                position >= start,
                "ProcessConsistency",
                () -> follower + " serves before it has the history that epoch " + epoch + " started from");
    }

    /** A transaction's first delivery must not happen after a later epoch has been established. */
    void onFirstDelivery(long zxid) {
        verdict.that(
                Zxid.epoch(zxid) >= highest,
                "PrimaryIntegrity",
                () -> "delivered " + Zxid.toString(zxid) + " first when epoch " + highest + " was established");
    }
}
