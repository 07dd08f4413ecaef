package io.latchkey.zab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write to disk that neither ends nor fails, as on a network's volume that stands still, with the limits as shipped. */
class HungDiskTest {
    private static final int FOR_EVER = 1_000_000;
    /** What {@code ZabConfig.of} takes for a hang, and a hand-over. */
    private static final int NOTICED_MS = 75 * SimNode.TICK_MS + 500;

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
        node.disk().queue().setSpeed(FOR_EVER, 1);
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
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void its_leader_gives_way_once_and_all_goes_on(long seed) {
        Simulation sim = settled(seed, 3);
        SimNode hung = leader(sim);
        long epochs = sim.stats().epochs;
        hang(hung);
        run(sim, 2 * NOTICED_MS);
        SimNode next = leader(sim);
        assertThat(next).isNotSameAs(hung);
        assertThat(hung.zab().isDiskStalled()).isTrue();
        int committed = sim.checkers().deliveries().size();
        run(sim, 10_000);
        assertThat(sim.checkers().deliveries().size()).isGreaterThan(committed);
        hung.disk().queue().mend();
        run(sim, 2_000);
        assertThat(leader(sim)).isSameAs(next);
        assertThat(hung.isServing()).isTrue();
        assertThat(sim.stats().epochs).isEqualTo(epochs + 1);
        new FinalChecks(sim).run();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void a_leader_that_nobody_can_replace_stays(long seed) {
        Simulation sim = settled(seed, 3);
        SimNode hung = leader(sim);
        long epochs = sim.stats().epochs;
        followers(sim).get(0).crash();
        hang(hung);
        run(sim, 5 * NOTICED_MS);
        assertThat(leader(sim)).isSameAs(hung);
        assertThat(hung.zab().isDiskStalled()).isTrue();
        hung.disk().queue().mend();
        run(sim, 100);
        assertThat(hung.zab().isDiskStalled()).isFalse();
        assertThat(sim.stats().epochs).isEqualTo(epochs);
        new FinalChecks(sim).run();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void when_all_of_them_hang_leadership_stays_where_it_is(long seed) {
        Simulation sim = settled(seed, 3);
        SimNode leader = leader(sim);
        long epochs = sim.stats().epochs;
        sim.nodes().forEach(HungDiskTest::hang);
        run(sim, 5 * NOTICED_MS);
        sim.nodes().forEach(node -> node.disk().queue().mend());
        run(sim, 2_000);
        assertThat(leader(sim)).isSameAs(leader);
        assertThat(sim.stats().epochs).isEqualTo(epochs);
        new FinalChecks(sim).run();
    }

    /** Of servers with the same history the one with the greatest id is elected. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void a_follower_with_such_a_disk_does_not_become_leader(long seed) {
        Simulation sim = settled(seed, 5);
        SimNode hung = followers(sim).stream()
                .max(Comparator.comparingInt(SimNode::id))
                .orElseThrow();
        hang(hung);
        run(sim, NOTICED_MS);
        assertThat(hung.zab().isDiskStalled()).isTrue();
        leader(sim).crash();
        run(sim, 600); // as long as any failover, see FailoverTest
        assertThat(leader(sim)).isNotSameAs(hung);
        new FinalChecks(sim).run();
    }
}
