package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A disk write that neither completes nor fails, as on a stalled network volume, with the default limits. */
@Tag("e2e")
class HungDiskTest {
    private static final int HANG_SLOWDOWN = 1_000_000;
    /** The hang threshold of {@code ZabConfig.of}, plus time for a leadership transfer. */
    private static final int DETECTION_MS = 75 * SimNode.TICK_MS + 500;

    private static Simulation settled(long seed, int nodes) {
        Simulation sim = Simulation.asShipped(new Setup(seed, nodes, FaultProfile.MIXED));
        sim.start();
        run(sim, 3_000);
        return sim;
    }

    private static void run(Simulation sim, int ms) {
        sim.clock().runUntil(sim.clock().nowMs() + ms);
    }

    private static void hang(SimNode node) {
        node.disk().queue().setSpeed(HANG_SLOWDOWN, 1);
    }

    private static SimNode leader(Simulation sim) {
        List<SimNode> leaders = sim.nodes().stream().filter(SimNode::isLeading).toList();
        assertThat(leaders).hasSize(1);
        return leaders.get(0);
    }

    private static List<SimNode> followers(Simulation sim) {
        return sim.nodes().stream().filter(Predicate.not(SimNode::isLeading)).toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void leader_with_a_hung_disk_transfers_leadership_once_and_commits_continue(long seed) {
        Simulation sim = settled(seed, 3);
        SimNode hung = leader(sim);
        long epochs = sim.stats().epochs;
        hang(hung);
        run(sim, 2 * DETECTION_MS);
        SimNode next = leader(sim);
        assertThat(next).isNotSameAs(hung);
        assertThat(hung.zab().isDiskStalled()).isTrue();
        int committed = sim.checkers().deliveries().size();
        run(sim, 10_000);
        assertThat(sim.checkers().deliveries().size()).isGreaterThan(committed);
        hung.disk().queue().heal();
        run(sim, 2_000);
        assertThat(leader(sim)).isSameAs(next);
        assertThat(hung.isServing()).isTrue();
        assertThat(sim.stats().epochs).isEqualTo(epochs + 1);
        new FinalChecks(sim).run();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void leader_with_a_hung_disk_stays_if_no_quorum_can_replace_it(long seed) {
        Simulation sim = settled(seed, 3);
        SimNode hung = leader(sim);
        long epochs = sim.stats().epochs;
        followers(sim).get(0).crash();
        hang(hung);
        run(sim, 5 * DETECTION_MS);
        assertThat(leader(sim)).isSameAs(hung);
        assertThat(hung.zab().isDiskStalled()).isTrue();
        hung.disk().queue().heal();
        run(sim, 100);
        assertThat(hung.zab().isDiskStalled()).isFalse();
        assertThat(sim.stats().epochs).isEqualTo(epochs);
        new FinalChecks(sim).run();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void leadership_does_not_move_when_all_disks_hang(long seed) {
        Simulation sim = settled(seed, 3);
        SimNode leader = leader(sim);
        long epochs = sim.stats().epochs;
        sim.nodes().forEach(HungDiskTest::hang);
        run(sim, 5 * DETECTION_MS);
        sim.nodes().forEach(node -> node.disk().queue().heal());
        run(sim, 2_000);
        assertThat(leader(sim)).isSameAs(leader);
        assertThat(sim.stats().epochs).isEqualTo(epochs);
        new FinalChecks(sim).run();
    }

    /** Among servers with equal histories, the one with the highest ID is elected. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void follower_with_a_hung_disk_is_not_elected(long seed) {
        Simulation sim = settled(seed, 5);
        SimNode hung = followers(sim).stream()
                .max(Comparator.comparingInt(SimNode::id))
                .orElseThrow();
        hang(hung);
        run(sim, DETECTION_MS);
        assertThat(hung.zab().isDiskStalled()).isTrue();
        leader(sim).crash();
        run(sim, 600); // the failover bound; see FailoverTest
        assertThat(leader(sim)).isNotSameAs(hung);
        new FinalChecks(sim).run();
    }
}
