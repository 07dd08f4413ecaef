package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests epoch rollover, including epochs that use the highest possible zxid counter. */
class FullEpochsTest {
    private static final int WRITES = 500;

    /** The number of transactions in an epoch that starts late. */
    private static final long EPOCH_CAPACITY = Zxid.COUNTER_MAX - Zxid.LATE_START;

    private @Nullable TestEnsemble started;

    @AfterEach
    void close() {
        if (started != null) {
            started.close();
        }
    }

    /**
     * @param starts the first counter of each server's epochs, by server ID
     */
    private TestEnsemble start(ToLongFunction<Integer> starts, int historyKeep, int snapshotTxns) {
        TestEnsemble ensemble = new TestEnsemble(c -> new EngineConfig(
                TestEnsemble.withEpochs(
                        TestEnsemble.withHistoryKeep(c.zab(), historyKeep),
                        starts.applyAsLong(c.zab().self()),
                        EPOCH_CAPACITY),
                10,
                10,
                1_000,
                10_000,
                64 << 20,
                snapshotTxns,
                1 << 28,
                3,
                3_000,
                EngineConfig.SnapshotRates.DEFAULT));
        started = ensemble;
        ensemble.start();
        return ensemble;
    }

    private static List<Counter> counters(TestEnsemble ensemble) {
        List<Counter> counters = new ArrayList<>();
        ensemble.forEach(member -> counters.add(new Counter(member)));
        return counters;
    }

    private static long awaitAll(TestEnsemble ensemble, List<Counter> counters) {
        long last = counters.stream().mapToLong(Counter::awaitAll).max().orElseThrow();
        ensemble.awaitEqualTrees(last);
        counters.forEach(counter -> ensemble.forEach(counter::assertCounted));
        return last;
    }

    private static List<Long> zxids(TestEnsemble.Member member) {
        return member.recorder().committed().stream().map(Committed::zxid).toList();
    }

    /** Asserts that each zxid directly follows the previous one or is the first of the next epoch. */
    private static void assertNothingSkipped(List<Long> zxids, long start) {
        for (int i = 1; i < zxids.size(); i++) {
            long before = zxids.get(i - 1);
            boolean full = Zxid.counter(before) == start + EPOCH_CAPACITY;
            assertThat(zxids.get(i))
                    .as("after " + Zxid.toString(before))
                    .isEqualTo(full ? Zxid.of(Zxid.epoch(before) + 1, start + 1) : before + 1);
        }
    }

    private static void assertServedThroughout(TestEnsemble ensemble) {
        ensemble.forEach(member -> assertThat(member.recorder().batches().stream()
                        .dropWhile(batch -> !batch.state().serving()))
                .allMatch(batch -> batch.state().serving()));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, Zxid.LATE_START})
    void epoch_rolls_over_at_its_last_counter_and_applies_each_write_once(long epochStart) {
        TestEnsemble ensemble = start(id -> epochStart, 10_000, 100_000);
        int leader = ensemble.leader().id();
        long epoch = ensemble.leader().server().status().state().epoch();
        List<Counter> counters = counters(ensemble);
        counters.forEach(counter -> counter.count(WRITES));
        long last = awaitAll(ensemble, counters);
        assertThat(Zxid.epoch(last)).isEqualTo(epoch + 3 * WRITES / EPOCH_CAPACITY);
        assertThat(ensemble.leader().id()).isEqualTo(leader);
        ensemble.forEach(member -> assertNothingSkipped(zxids(member), epochStart));
        assertServedThroughout(ensemble);
    }

    @Test
    void follower_that_missed_rollovers_catches_up_by_diff_or_snapshot() {
        for (int historyKeep : new int[] {10_000, 5}) {
            TestEnsemble ensemble = start(id -> Zxid.LATE_START, historyKeep, 50);
            int lagging = ensemble.follower().id();
            ensemble.kill(lagging);
            List<Counter> counters = counters(ensemble);
            counters.forEach(counter -> counter.count(WRITES));
            awaitAll(ensemble, counters);
            ensemble.start(lagging);
            awaitAll(ensemble, counters);
            ensemble.close();
        }
    }

    @Test
    void cluster_restarts_from_logs_that_end_at_the_maximum_counter() {
        TestEnsemble ensemble = start(id -> Zxid.LATE_START, 10_000, 100);
        TestEnsemble.Member leader = ensemble.leader();
        Counter counter = new Counter(leader);
        long last = counter.awaitAll();
        while (Zxid.counter(last) != Zxid.COUNTER_MAX || Zxid.epoch(last) < 3) {
            last = counter.count(1).awaitAll();
        }
        ensemble.awaitEqualTrees(last);
        for (int id = 1; id <= 3; id++) {
            ensemble.kill(id);
        }
        ensemble.start();
        long full = last;
        ensemble.forEach(member -> assertThat(member.recorder().tree().zxid()).isGreaterThanOrEqualTo(full));
        ensemble.forEach(counter::assertCounted);
        List<Counter> counters =
                List.of(new Counter(ensemble.follower(), "/follower"), new Counter(ensemble.leader(), "/leader"));
        counters.forEach(again -> again.count(WRITES));
        assertThat(awaitAll(ensemble, counters)).isGreaterThan(Zxid.of(Zxid.epoch(full) + 3, 0));
    }

    @Test
    void leadership_transfer_at_the_last_counter_happens_in_the_next_epoch() {
        TestEnsemble ensemble = start(id -> Zxid.LATE_START, 10_000, 100_000);
        TestEnsemble.Member leader = ensemble.leader();
        TestEnsemble.Member next = ensemble.follower();
        Counter counter = new Counter(leader);
        long last = counter.awaitAll();
        while (Zxid.counter(last) != Zxid.COUNTER_MAX - 1) {
            last = counter.count(1).awaitAll();
        }
        ensemble.awaitEqualTrees(last);
        long full = Zxid.epoch(last);
        Committed transfer = leader.recorder().request(leader.server(), new Request.TransferLeadership(next.id()));
        assertThat(Zxid.epoch(transfer.zxid())).isEqualTo(full + 1);
        if (transfer.result() instanceof Result.Failed) {
            transferTo(next); // the target had not caught up in the new epoch yet
        } else {
            next.recorder()
                    .awaitBatch(batch ->
                            batch.state().inBroadcast() && batch.state().epoch() > full + 1);
        }
        assertThat(ensemble.leader().id()).isEqualTo(next.id());
        counter.count(WRITES);
        awaitAll(ensemble, List.of(counter));
    }

    /** Retries, because the transfer is rejected until the target has caught up in a new epoch. */
    private static void transferTo(TestEnsemble.Member next) {
        while (!next.server().status().state().leading()) {
            long epoch = next.server().status().state().epoch();
            Committed transfer = next.recorder().request(next.server(), new Request.TransferLeadership(next.id()));
            if (!(transfer.result() instanceof Result.Failed)) {
                next.recorder()
                        .awaitBatch(batch ->
                                batch.state().inBroadcast() && batch.state().epoch() > epoch);
            }
        }
    }

    @Test
    void servers_may_use_different_epoch_start_counters() {
        TestEnsemble ensemble = start(id -> id == 1 ? 0 : Zxid.LATE_START, 10_000, 100);
        List<Counter> counters = counters(ensemble);
        for (int next : new int[] {1, 2, 1, 3}) {
            counters.forEach(counter -> counter.count(WRITES));
            transferTo(ensemble.member(next));
            counters.forEach(counter -> counter.count(WRITES));
            long last = awaitAll(ensemble, counters);
            assertThat(Zxid.counter(last) > Zxid.LATE_START).isEqualTo(next != 1);
        }
        assertThat(zxids(ensemble.member(1))).isSorted().doesNotHaveDuplicates();
        assertServedThroughout(ensemble);
    }
}
