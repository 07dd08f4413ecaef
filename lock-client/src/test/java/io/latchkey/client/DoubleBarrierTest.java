package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Members that enter and leave together. */
class DoubleBarrierTest extends ClientTestBase {
    private static final Duration LONG = Waiting.BOUND;
    private static final Duration SHORT = Duration.ofMillis(200);
    private static final String NODE = "/locks/_double_barriers/race";

    private static CompletableFuture<Optional<Attendance>> come(DDoubleBarrier barrier) {
        return barrier.enterAsync(LONG).toCompletableFuture();
    }

    /** Again if that took so long, on a busy machine, that nobody can say. */
    private static Optional<Attendance> tryToEnter(DDoubleBarrier barrier, Duration wait) throws Exception {
        while (true) {
            try {
                return barrier.enter(wait);
            } catch (ServiceUnavailableException e) {
                Thread.yield(); // as it asks for
            }
        }
    }

    private static CompletableFuture<Boolean> go(Attendance attendance) {
        return attendance.leaveAsync(LONG).toCompletableFuture();
    }

    private static Attendance in(CompletableFuture<Optional<Attendance>> entering) throws Exception {
        return get(entering).orElseThrow();
    }

    private List<String> nodes() {
        return bench.server.children(NODE);
    }

    private List<String> memberNodes() {
        return nodes().stream().filter(each -> !each.equals("ready")).toList();
    }

    private void untilThereAre(int members) throws Exception {
        until(members + " members", () -> memberNodes().size() == members);
    }

    private ZooKeeper zooKeeper() throws Exception {
        return bench.zooKeeper();
    }

    private static void create(ZooKeeper zk, String path, CreateMode mode) throws Exception {
        zk.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }

    @Test
    void members_enter_together_and_leave_together() throws Exception {
        LockClient client = bench.direct();
        DDoubleBarrier barrier = client.doubleBarrier("race", 3);
        DDoubleBarrier elsewhere = bench.direct().doubleBarrier("race", 3);
        CompletableFuture<Optional<Attendance>> first = come(barrier);
        CompletableFuture<Optional<Attendance>> second = come(elsewhere);
        untilThereAre(2);
        assertThat(elsewhere.enter(LONG)).isNotEmpty();
        Attendance one = in(first);
        Attendance two = in(second);
        assertThat(one.isValid()).isTrue();
        CompletableFuture<Boolean> oneLeaves = go(one);
        assertThat(one.isValid()).isFalse();
        assertThat(two.leave(Duration.ofSeconds(1))).isFalse();
        assertThat(oneLeaves).isNotDone();
        assertThat(two.leave(LONG)).as("the first call's result").isFalse();
    }

    @Test
    void the_last_to_leave_removes_everything() throws Exception {
        LockClient client = bench.direct();
        DDoubleBarrier barrier = client.doubleBarrier("race", 3);
        List<CompletableFuture<Optional<Attendance>>> coming = List.of(come(barrier), come(barrier), come(barrier));
        List<CompletableFuture<Boolean>> going = new ArrayList<>();
        for (CompletableFuture<Optional<Attendance>> each : coming) {
            assertThat(going).allMatch(leaving -> !leaving.isDone());
            going.add(go(in(each)));
        }
        for (CompletableFuture<Boolean> each : going) {
            assertThat(get(each)).isTrue();
        }
        assertThat(nodes()).isEmpty();
        until("no watch is left", () -> client.core.session().watchCount() == 0);
    }

    @Test
    void who_comes_while_enough_are_in_is_let_in() throws Exception {
        DDoubleBarrier barrier = bench.direct().doubleBarrier("race", 2);
        CompletableFuture<Optional<Attendance>> first = come(barrier);
        Attendance second = in(come(barrier));
        Attendance third = barrier.enter(LONG).orElseThrow();
        CompletableFuture<Boolean> secondLeaves = go(second);
        CompletableFuture<Boolean> firstLeaves = go(in(first));
        assertThat(firstLeaves).isNotDone();
        assertThat(get(go(third))).isTrue();
        assertThat(get(firstLeaves)).isTrue();
        assertThat(get(secondLeaves)).isTrue();
        assertThat(nodes()).isEmpty();
    }

    @Test
    void wrong_arguments_are_told() throws Exception {
        LockClient client = bench.direct();
        assertThatThrownBy(() -> client.doubleBarrier("race", 0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.doubleBarrier("race", 1_001)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.doubleBarrier("race/ready", 2)).hasMessageContaining("ready");
        assertThatThrownBy(() -> client.doubleBarrier("", 2)).isInstanceOf(IllegalArgumentException.class);
        DDoubleBarrier alone = client.doubleBarrier("ready", 1);
        assertThatThrownBy(() -> alone.enter(Duration.ofSeconds(-1))).isInstanceOf(IllegalArgumentException.class);
        Attendance attendance = alone.enter(LONG).orElseThrow();
        assertThatThrownBy(() -> attendance.leave(Duration.ofSeconds(-1))).isInstanceOf(IllegalArgumentException.class);
        assertThat(attendance.leave(LONG)).isTrue();
        assertThat(alone.name() + alone.members()).isEqualTo("ready1");
    }

    @Test
    @Tag("trap-39")
    void what_members_that_died_have_left_lets_nobody_in() throws Exception {
        DDoubleBarrier barrier = bench.direct().doubleBarrier("race", 2);
        Attendance before = in(come(bench.direct().doubleBarrier("race", 1)));
        CompletableFuture<Boolean> left = go(before);
        assertThat(get(left)).isTrue();
        ZooKeeper zk = zooKeeper();
        create(zk, NODE + "/ready", CreateMode.PERSISTENT);
        CompletableFuture<Optional<Attendance>> alone = come(barrier);
        until("the first who comes removes it", () -> nodes().size() == 1 && !nodes().contains("ready"));
        assertThat(alone).isNotDone();
        alone.cancel(false);
        untilThereAre(0);
        create(zk, NODE + "/ready", CreateMode.PERSISTENT);
        create(zk, NODE + "/sub", CreateMode.PERSISTENT);
        assertThat(tryToEnter(barrier, SHORT)).as("a node that is no member").isEmpty();
        CompletableFuture<Optional<Attendance>> first = come(barrier);
        untilThereAre(2);
        Attendance second = barrier.enter(LONG).orElseThrow();
        CompletableFuture<Boolean> leaving = go(in(first));
        assertThat(second.leave(LONG)).isTrue();
        assertThat(get(leaving)).isTrue();
        assertThat(nodes()).containsExactly("sub");
    }

    @Test
    @Tag("trap-39")
    void neither_lost_connections_nor_foreign_events_let_anybody_in() throws Exception {
        LockClient client = bench.behindProxy();
        CompletableFuture<Optional<Attendance>> waiting = come(client.doubleBarrier("race", 2));
        untilThereAre(1);
        ZooKeeper zk = zooKeeper();
        for (int i = 0; i < 3; i++) {
            bench.proxy.refuse();
            bench.proxy.cut();
            until("it is away", () -> client.state() != ConnectionState.CONNECTED);
            bench.proxy.heal();
            until("it is back", () -> client.state() == ConnectionState.CONNECTED);
            zk.setData(NODE, new byte[] {(byte) i}, -1);
        }
        assertThat(client.doubleBarrier("other", 1).enter(LONG))
                .as("behind all that")
                .isPresent();
        assertThat(waiting).isNotDone();
        assertThat(bench.direct().doubleBarrier("race", 2).enter(LONG)).isPresent();
        assertThat(get(waiting)).isPresent();
    }

    @Test
    @Tag("trap-39")
    void nobody_counts_who_gives_up() throws Exception {
        DDoubleBarrier barrier = bench.direct().doubleBarrier("race", 2);
        assertThat(tryToEnter(barrier, Duration.ZERO)).isEmpty();
        ZooKeeper zk = zooKeeper();
        create(zk, NODE + "/quitter", CreateMode.EPHEMERAL);
        zk.setData(NODE + "/quitter", new byte[0], 0);
        assertThat(tryToEnter(barrier, SHORT)).isEmpty();
        zk.close();
        assertThat(memberNodes()).isEmpty();
    }

    @Test
    @Tag("trap-39")
    void who_was_counted_and_goes_before_the_others_are_let_in_holds_them_back() throws Exception {
        LockClient theirs = bench.direct();
        DDoubleBarrier direct = theirs.doubleBarrier("race", 2);
        CompletableFuture<Optional<Attendance>> quitter = come(direct);
        untilThereAre(1);
        assertThat(theirs.doubleBarrier("other", 1).enter(LONG))
                .as("behind its counting")
                .isPresent();
        LockClient client = bench.behindProxy();
        bench.proxy.holdNextRequest(FaultProxy.MULTI);
        CompletableFuture<Optional<Attendance>> last = come(client.doubleBarrier("race", 2));
        until("it has counted two", bench.proxy::held);
        quitter.cancel(true);
        untilThereAre(1);
        bench.proxy.heal();
        assertThat(client.doubleBarrier("other", 1).enter(LONG))
                .as("behind all that")
                .isPresent();
        assertThat(last).isNotDone();
        assertThat(nodes()).isEqualTo(memberNodes()).hasSize(1);
        assertThat(direct.enter(LONG)).isPresent();
        assertThat(get(last)).isPresent();
    }

    @Test
    @Tag("trap-39")
    void who_is_leaving_is_not_counted_and_who_comes_then_is_not_waited_for() throws Exception {
        DDoubleBarrier barrier = bench.direct().doubleBarrier("race", 3);
        CompletableFuture<Optional<Attendance>> first = come(barrier);
        CompletableFuture<Optional<Attendance>> second = come(barrier);
        Attendance third = in(come(barrier));
        third.close();
        untilThereAre(2);
        Attendance firstIn = in(first);
        CompletableFuture<Boolean> firstLeaves = go(firstIn);
        assertThat(tryToEnter(barrier, SHORT)).as("one of the two is leaving").isEmpty();
        int before = memberNodes().size();
        CompletableFuture<Optional<Attendance>> next = come(barrier);
        untilThereAre(before + 1);
        assertThat(firstLeaves).isNotDone();
        Attendance secondIn = in(second);
        assertThat(secondIn.leave(LONG)).isTrue();
        assertThat(get(firstLeaves)).isTrue();
        assertThat(next).isNotDone();
        assertThat(nodes()).isEqualTo(memberNodes()).hasSize(1);
        CompletableFuture<Optional<Attendance>> another = come(barrier);
        assertThat(in(come(barrier)).isValid()).isTrue();
        assertThat(get(next)).isPresent();
        assertThat(get(another)).isPresent();
    }

    @Test
    @Tag("trap-39")
    void a_timed_out_enter_leaves_neither_node_nor_watch() throws Exception {
        LockClient client = bench.behindProxy();
        DDoubleBarrier barrier = client.doubleBarrier("race", 2);
        assertThat(tryToEnter(barrier, SHORT)).isEmpty();
        assertThat(nodes()).isEmpty();
        assertThat(client.core.session().watchCount()).isZero();
        int before = bench.proxy.events();
        LockClient other = bench.direct();
        assertThat(tryToEnter(other.doubleBarrier("race", 2), SHORT))
                .as("alone")
                .isEmpty();
        Attendance alone = other.doubleBarrier("race", 1).enter(LONG).orElseThrow();
        assertThat(alone.leave(LONG)).isTrue();
        assertThat(tryToEnter(barrier, SHORT)).as("behind what the others did").isEmpty();
        assertThat(bench.proxy.events()).isEqualTo(before);
    }

    @Test
    @Tag("trap-39")
    void who_was_counted_before_it_gave_up_is_in() throws Exception {
        LockClient client = bench.behindProxy();
        LockClient other = bench.direct(); // connected now, since the first waits for the second some seconds only
        bench.proxy.swallowEvents();
        CompletableFuture<Optional<Attendance>> first = client.doubleBarrier("race", 2)
                .enterAsync(Duration.ofSeconds(12))
                .toCompletableFuture();
        untilThereAre(1);
        assertThat(client.doubleBarrier("other", 1).enter(LONG))
                .as("behind its counting")
                .isPresent();
        Attendance second = other.doubleBarrier("race", 2).enter(LONG).orElseThrow();
        Attendance afterAll = in(first);
        assertThat(afterAll.isValid()).isTrue();
        CompletableFuture<Boolean> leaving = go(second);
        afterAll.close();
        assertThat(get(leaving)).isTrue();
        assertThat(nodes()).isEmpty();
    }

    @Test
    @Tag("trap-39")
    void a_timed_leave_ends_in_time_without_spinning_and_without_a_node() throws Exception {
        LockClient client = bench.behindProxy();
        DDoubleBarrier direct = bench.direct().doubleBarrier("race", 3);
        CompletableFuture<Optional<Attendance>> slow = come(direct);
        CompletableFuture<Optional<Attendance>> slower = come(direct);
        Attendance leaves = client.doubleBarrier("race", 3).enter(LONG).orElseThrow();
        int before = bench.proxy.requests();
        long begun = System.nanoTime();
        assertThat(leaves.leave(Duration.ofMillis(700))).isFalse();
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun)).isGreaterThanOrEqualTo(700L);
        // some 20 to look who is there, as others come; who spins makes hundreds
        assertThat(bench.proxy.requests() - before).isLessThan(60);
        assertThat(memberNodes()).hasSize(2);
        assertThat(nodes()).contains("ready");
        CompletableFuture<Boolean> others = go(in(slow));
        assertThat(get(go(in(slower)))).isTrue();
        assertThat(get(others)).isTrue();
        assertThat(nodes()).isEmpty();
        until("no watch is left", () -> client.core.session().watchCount() == 0);
    }

    @Test
    @Tag("trap-39")
    void rounds_do_not_mix() throws Exception {
        int members = 6;
        int rounds = 20;
        AtomicInteger[] arrived = new AtomicInteger[rounds + 1];
        for (int i = 0; i <= rounds; i++) {
            arrived[i] = new AtomicInteger();
        }
        List<DDoubleBarrier> barriers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            barriers.add(bench.direct().doubleBarrier("race", members));
        }
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            DDoubleBarrier barrier = barriers.get(i % barriers.size());
            all.add(CompletableFuture.runAsync(
                    () -> {
                        for (int round = 0; round < rounds; round++) {
                            arrived[round].incrementAndGet();
                            takePart(barrier, arrived[round], arrived[round + 1], members);
                        }
                    },
                    task -> new Thread(task).start()));
        }
        get(CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)));
        assertThat(nodes()).isEmpty();
    }

    private static void takePart(DDoubleBarrier barrier, AtomicInteger now, AtomicInteger next, int members) {
        try {
            Attendance attendance = barrier.enter(LONG).orElseThrow();
            assertThat(now).as("all have come").hasValue(members);
            assertThat(next).as("nobody has left yet").hasValue(0);
            assertThat(attendance.leave(LONG)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void it_is_curators_double_barrier() throws Exception {
        CuratorFramework curator = bench.curator();
        DDoubleBarrier ours = bench.direct().doubleBarrier("race", 3);
        for (int round = 0; round < 3; round++) {
            DistributedDoubleBarrier one = new DistributedDoubleBarrier(curator, NODE, 3);
            DistributedDoubleBarrier two = new DistributedDoubleBarrier(curator, NODE, 3);
            CompletableFuture<Boolean> oneIn = theirs(() -> one.enter(LONG.toMillis(), TimeUnit.MILLISECONDS));
            untilThereAre(1);
            CompletableFuture<Boolean> twoIn;
            CompletableFuture<Optional<Attendance>> usIn;
            if (round == 1) { // they come last, and let us in
                usIn = come(ours);
                untilThereAre(2);
                twoIn = theirs(() -> two.enter(LONG.toMillis(), TimeUnit.MILLISECONDS));
            } else {
                twoIn = theirs(() -> two.enter(LONG.toMillis(), TimeUnit.MILLISECONDS));
                untilThereAre(2);
                assertThat(oneIn.isDone() || twoIn.isDone()).isFalse();
                usIn = come(ours);
            }
            Attendance us = in(usIn);
            assertThat(get(oneIn)).isTrue();
            assertThat(get(twoIn)).isTrue();
            CompletableFuture<Boolean> oneOut = theirs(() -> one.leave(LONG.toMillis(), TimeUnit.MILLISECONDS));
            CompletableFuture<Boolean> usOut = go(us);
            assertThat(us.isValid()).isFalse();
            assertThat(usOut.isDone() || oneOut.isDone()).isFalse();
            assertThat(get(theirs(() -> two.leave(LONG.toMillis(), TimeUnit.MILLISECONDS))))
                    .isTrue();
            assertThat(get(oneOut)).isTrue();
            assertThat(get(usOut)).isTrue();
            assertThat(nodes()).isEmpty();
        }
    }

    /** What Curator's members do. */
    private interface Step {
        boolean run() throws Exception;
    }

    private static CompletableFuture<Boolean> theirs(Step step) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return step.run();
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                },
                task -> new Thread(task).start());
    }
}
