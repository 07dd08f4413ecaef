package io.latchkey.zab.runtime.leader;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.latchkey.zab.runtime.engine.Requests;
import io.latchkey.zab.runtime.leader.Primary.ContainerSweep;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ContainerSweepTest {
    private static final int MAX = ContainerSweep.PER_TICK_MAX;

    private final Preparer preparer = new Preparer(List.of());
    private DataTree tree = DataTree.empty();

    private void request(Request request) {
        tree = preparer.prepare(tree, tree.zxid() + 1, 1, 0, 1, Submission.ofServer(request))
                .applied()
                .tree();
    }

    private void createEmptyContainers(int from, int to) {
        for (int i = from; i < to; i++) {
            request(new Request.Multi(List.of(
                    Requests.create("/c" + i, CreateMode.CONTAINER),
                    Requests.create("/c" + i + "/x", CreateMode.PERSISTENT),
                    new Request.Delete("/c" + i + "/x", Request.ANY_VERSION))));
        }
    }

    private List<String> tick(ContainerSweep sweep, long tick) {
        List<String> due = sweep.onTick(tick, tree, 0);
        due.forEach(path -> request(new Request.ReapContainer(path)));
        return due;
    }

    @Test
    void overlong_sweep_round_continues_across_ticks_while_the_tree_changes() {
        createEmptyContainers(0, 3 * MAX);
        ContainerSweep sweep = new ContainerSweep(2);
        TreeSet<String> reaped = new TreeSet<>(tick(sweep, 2));
        assertThat(reaped).hasSize(MAX);
        String used = tree.reapable().iterator().next();
        request(Requests.create(used + "/x", CreateMode.PERSISTENT));
        createEmptyContainers(3 * MAX, 4 * MAX);
        assertThat(tree.reapable()).hasSize(3 * MAX - 1);
        List<String> later = new ArrayList<>(tick(sweep, 3));
        later.addAll(tick(sweep, 4));
        assertThat(later).doesNotContain(used).hasSize(2 * MAX - 1);
        assertThat(tree.reapable()).as("containers left for the next round").hasSize(MAX);
        assertThat(tick(sweep, 5)).as("between rounds").isEmpty();
        assertThat(tick(sweep, 6)).hasSize(MAX / 2);
        assertThat(tick(sweep, 7)).hasSize(MAX / 2);
        assertThat(tree.reapable()).isEmpty();
    }

    @Test
    @Tag("e2e")
    void allocation_per_tick_does_not_grow_with_the_number_of_containers() {
        createEmptyContainers(0, 100 * MAX);
        new ContainerSweep(3_000).onTick(3_000, tree, 0); // The first call in a JVM also allocates to load classes.
        ContainerSweep sweep = new ContainerSweep(3_000);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        sweep.onTick(1, tree, 0);
        long before = threads.getCurrentThreadAllocatedBytes();
        List<String> first = sweep.onTick(3_000, tree, 0);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(first).hasSize(17);
        assertThat(allocated)
                .as("allocated bytes; a full list would require 200,000")
                .isLessThan(50_000);
    }
}
