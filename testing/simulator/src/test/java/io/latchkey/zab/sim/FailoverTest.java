package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures, in virtual time, how long a cluster with the default limits and 20 ms ticks has no leader. */
class FailoverTest {
    private static final int SEEDS = 25;

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void failover_after_a_leader_crash_takes_less_than_600_ms(int nodes) {
        long[] outagesMs = outages(nodes, (sim, leader) -> leader.crash());
        assertThat(outagesMs[SEEDS / 2])
                .as("median of %s", Arrays.toString(outagesMs))
                .isLessThan(300);
        assertThat(outagesMs[SEEDS - 1])
                .as("worst of %s", Arrays.toString(outagesMs))
                .isLessThan(600);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    @Tag("e2e")
    void failover_after_a_silent_leader_partition_takes_less_than_two_seconds(int nodes) {
        long[] outagesMs = outages(nodes, FailoverTest::isolateSilently);
        assertThat(outagesMs[SEEDS - 1])
                .as("worst of %s", Arrays.toString(outagesMs))
                .isLessThan(2_000);
    }

    @Test
    void partitioned_leader_steps_down() {
        Simulation sim = settled(1, 3);
        SimNode leader = leader(sim);
        isolateSilently(sim, leader);
        sim.clock().runUntil(sim.clock().nowMs() + 1_800);
        assertThat(leader.isLeading()).isFalse();
    }

    @Test
    void restarted_follower_rejoins_without_an_election() {
        Simulation sim = settled(1, 3);
        SimNode leader = leader(sim);
        SimNode absent =
                sim.nodes().stream().filter(node -> node != leader).findAny().orElseThrow();
        long epochs = sim.stats().epochs;
        absent.crash();
        sim.clock().runUntil(sim.clock().nowMs() + 1_000);
        absent.start();
        sim.clock().runUntil(sim.clock().nowMs() + 200);
        assertThat(absent.isServing()).isTrue();
        assertThat(absent.zab().leader()).isEqualTo(leader.id());
        assertThat(sim.stats().epochs).isEqualTo(epochs);
    }

    /** Returns the sorted times from the loss of the leader until the next one serves with a quorum. */
    private static long[] outages(int nodes, BiConsumer<Simulation, SimNode> loss) {
        return LongStream.rangeClosed(1, SEEDS)
                .map(seed -> outage(settled(seed, nodes), loss))
                .sorted()
                .toArray();
    }

    private static Simulation settled(long seed, int nodes) {
        Simulation sim = Simulation.asShipped(new Setup(seed, nodes, FaultProfile.MIXED));
        sim.start();
        sim.clock().runUntil(3_000);
        return sim;
    }

    private static long outage(Simulation sim, BiConsumer<Simulation, SimNode> loss) {
        SimNode lost = leader(sim);
        long startMs = sim.clock().nowMs();
        loss.accept(sim, lost);
        while (!isServedWithout(sim, lost)) {
            sim.clock().runUntil(sim.clock().nowMs() + 5);
            assertThat(sim.clock().nowMs() - startMs).isLessThan(10_000);
        }
        return sim.clock().nowMs() - startMs;
    }

    /** Returns whether a new leader serves with a quorum. When the next request arrives depends on the clients. */
    private static boolean isServedWithout(Simulation sim, SimNode lost) {
        SimNode leader = sim.nodes().stream()
                .filter(node -> node != lost && node.isLeading())
                .findAny()
                .orElse(null);
        return leader != null
                && sim.nodes().stream()
                                .filter(node -> node.isServing() && node.zab().leader() == leader.id())
                                .count()
                        > sim.nodes().size() / 2;
    }

    private static void isolateSilently(Simulation sim, SimNode node) {
        for (SimNode other : sim.nodes()) {
            if (other != node) {
                sim.network().stall(node.index(), other.index());
                sim.network().stall(other.index(), node.index());
            }
        }
    }

    private static SimNode leader(Simulation sim) {
        return sim.nodes().stream().filter(SimNode::isLeading).findAny().orElseThrow();
    }
}
