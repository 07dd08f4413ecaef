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

    private void leaveContainers(int from, int to) {
        for (int i = from; i < to; i++) {
            request(new Request.Multi(List.of(
                    Requests.create("/c" + i, CreateMode.CONTAINER),
                    Requests.create("/c" + i + "/x", CreateMode.PERSISTENT),
                    new Request.Delete("/c" + i + "/x", Request.ANY_VERSION))));
        }
    }

    private List<String> tick(ContainerSweep rounds, long tick) {
        List<String> now = rounds.onTick(tick, tree, 0);
        now.forEach(path -> request(new Request.ReapContainer(path)));
        return now;
    }

    @Test
    void a_round_that_is_too_long_goes_on_where_it_was_while_the_tree_changes() {
        leaveContainers(0, 3 * MAX);
        ContainerSweep rounds = new ContainerSweep(2);
        TreeSet<String> gone = new TreeSet<>(tick(rounds, 2));
        assertThat(gone).hasSize(MAX);
        String used = tree.reapable().iterator().next();
        request(Requests.create(used + "/x", CreateMode.PERSISTENT));
        leaveContainers(3 * MAX, 4 * MAX);
        assertThat(tree.reapable()).hasSize(3 * MAX - 1);
        List<String> later = new ArrayList<>(tick(rounds, 3));
        later.addAll(tick(rounds, 4));
        assertThat(later).doesNotContain(used).hasSize(2 * MAX - 1);
        assertThat(tree.reapable()).as("those of the next round").hasSize(MAX);
        assertThat(tick(rounds, 5)).as("between rounds").isEmpty();
        assertThat(tick(rounds, 6)).hasSize(MAX / 2);
        assertThat(tick(rounds, 7)).hasSize(MAX / 2);
        assertThat(tree.reapable()).isEmpty();
    }

    @Test
    void the_work_of_a_tick_does_not_grow_with_the_containers() {
        leaveContainers(0, 100 * MAX);
        ContainerSweep rounds = new ContainerSweep(3_000);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        rounds.onTick(1, tree, 0);
        long before = threads.getCurrentThreadAllocatedBytes();
        List<String> first = rounds.onTick(3_000, tree, 0);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(first).hasSize(17);
        assertThat(allocated).as("bytes, where a list of all takes 200,000").isLessThan(50_000);
    }
}
