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

    private static CompletableFuture<Optional<Attendance>> enterAsync(DDoubleBarrier barrier) {
        return barrier.enterAsync(LONG).toCompletableFuture();
    }

    /** Retries if a busy machine was too slow for the outcome to be determined. */
    private static Optional<Attendance> tryToEnter(DDoubleBarrier barrier, Duration wait) throws Exception {
        while (true) {
            try {
                return barrier.enter(wait);
            } catch (ServiceUnavailableException e) {
                Thread.yield(); // the exception asks for a retry
            }
        }
    }

    private static CompletableFuture<Boolean> leaveAsync(Attendance attendance) {
        return attendance.leaveAsync(LONG).toCompletableFuture();
    }

    private static Attendance awaitEntered(CompletableFuture<Optional<Attendance>> entering) throws Exception {
        return get(entering).orElseThrow();
    }

    private List<String> nodes() {
        return bench.server.children(NODE);
    }

    private List<String> memberNodes() {
        return nodes().stream().filter(each -> !each.equals("ready")).toList();
    }

    private void awaitMemberCount(int members) throws Exception {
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
        DDoubleBarrier otherBarrier = bench.direct().doubleBarrier("race", 3);
        CompletableFuture<Optional<Attendance>> first = enterAsync(barrier);
        CompletableFuture<Optional<Attendance>> second = enterAsync(otherBarrier);
        awaitMemberCount(2);
        assertThat(otherBarrier.enter(LONG)).isNotEmpty();
        Attendance one = awaitEntered(first);
        Attendance two = awaitEntered(second);
        assertThat(one.isValid()).isTrue();
        CompletableFuture<Boolean> oneLeaves = leaveAsync(one);
        assertThat(one.isValid()).isFalse();
        assertThat(two.leave(Duration.ofSeconds(1))).isFalse();
        assertThat(oneLeaves).isNotDone();
        assertThat(two.leave(LONG)).as("the first call's result").isFalse();
    }

    @Test
    void last_member_to_leave_removes_all_znodes() throws Exception {
        LockClient client = bench.direct();
        DDoubleBarrier barrier = client.doubleBarrier("race", 3);
        List<CompletableFuture<Optional<Attendance>>> entering =
                List.of(enterAsync(barrier), enterAsync(barrier), enterAsync(barrier));
        List<CompletableFuture<Boolean>> departures = new ArrayList<>();
        for (CompletableFuture<Optional<Attendance>> each : entering) {
            assertThat(departures).allMatch(leaving -> !leaving.isDone());
            departures.add(leaveAsync(awaitEntered(each)));
        }
        for (CompletableFuture<Boolean> each : departures) {
            assertThat(get(each)).isTrue();
        }
        assertThat(nodes()).isEmpty();
        until("no watch is left", () -> client.core.session().watchCount() == 0);
    }

    @Test
    void extra_member_enters_an_open_barrier_and_is_awaited_on_leave() throws Exception {
        DDoubleBarrier barrier = bench.direct().doubleBarrier("race", 2);
        CompletableFuture<Optional<Attendance>> first = enterAsync(barrier);
        Attendance second = awaitEntered(enterAsync(barrier));
        Attendance third = barrier.enter(LONG).orElseThrow();
        CompletableFuture<Boolean> secondLeaves = leaveAsync(second);
        CompletableFuture<Boolean> firstLeaves = leaveAsync(awaitEntered(first));
        assertThat(firstLeaves).isNotDone();
        assertThat(get(leaveAsync(third))).isTrue();
        assertThat(get(firstLeaves)).isTrue();
        assertThat(get(secondLeaves)).isTrue();
        assertThat(nodes()).isEmpty();
    }

    @Test
    void invalid_arguments_are_rejected() throws Exception {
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
    void stale_ready_znode_and_foreign_children_do_not_open_the_barrier() throws Exception {
        DDoubleBarrier barrier = bench.direct().doubleBarrier("race", 2);
        Attendance before = awaitEntered(enterAsync(bench.direct().doubleBarrier("race", 1)));
        CompletableFuture<Boolean> left = leaveAsync(before);
        assertThat(get(left)).isTrue();
        ZooKeeper zk = zooKeeper();
        create(zk, NODE + "/ready", CreateMode.PERSISTENT);
        CompletableFuture<Optional<Attendance>> alone = enterAsync(barrier);
        until("the first new member removes the ready znode", () -> nodes().size() == 1 && !nodes().contains("ready"));
        assertThat(alone).isNotDone();
        alone.cancel(false);
        awaitMemberCount(0);
        create(zk, NODE + "/ready", CreateMode.PERSISTENT);
        create(zk, NODE + "/sub", CreateMode.PERSISTENT);
        assertThat(tryToEnter(barrier, SHORT))
                .as("a znode that is not a member")
                .isEmpty();
        CompletableFuture<Optional<Attendance>> first = enterAsync(barrier);
        awaitMemberCount(2);
        Attendance second = barrier.enter(LONG).orElseThrow();
        CompletableFuture<Boolean> leaving = leaveAsync(awaitEntered(first));
        assertThat(second.leave(LONG)).isTrue();
        assertThat(get(leaving)).isTrue();
        assertThat(nodes()).containsExactly("sub");
    }

    @Test
    @Tag("trap-39")
    void reconnects_and_unrelated_watch_events_do_not_open_the_barrier() throws Exception {
        LockClient client = bench.behindProxy();
        CompletableFuture<Optional<Attendance>> waiting = enterAsync(client.doubleBarrier("race", 2));
        awaitMemberCount(1);
        ZooKeeper zk = zooKeeper();
        for (int i = 0; i < 3; i++) {
            bench.proxy.refuse();
            bench.proxy.cut();
            until("the client is disconnected", () -> client.state() != ConnectionState.CONNECTED);
            bench.proxy.heal();
            until("the client has reconnected", () -> client.state() == ConnectionState.CONNECTED);
            zk.setData(NODE, new byte[] {(byte) i}, -1);
        }
        assertThat(client.doubleBarrier("other", 1).enter(LONG))
                .as("after all earlier requests")
                .isPresent();
        assertThat(waiting).isNotDone();
        assertThat(bench.direct().doubleBarrier("race", 2).enter(LONG)).isPresent();
        assertThat(get(waiting)).isPresent();
    }

    @Test
    @Tag("trap-39")
    void withdrawing_member_is_not_counted() throws Exception {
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
    void barrier_stays_closed_if_a_counted_member_withdraws_before_it_opens() throws Exception {
        LockClient theirs = bench.direct();
        DDoubleBarrier direct = theirs.doubleBarrier("race", 2);
        CompletableFuture<Optional<Attendance>> quitter = enterAsync(direct);
        awaitMemberCount(1);
        assertThat(theirs.doubleBarrier("other", 1).enter(LONG))
                .as("after the members were counted")
                .isPresent();
        LockClient client = bench.behindProxy();
        bench.proxy.holdNextRequest(FaultProxy.MULTI);
        CompletableFuture<Optional<Attendance>> last = enterAsync(client.doubleBarrier("race", 2));
        until("the member has counted two members", bench.proxy::held);
        quitter.cancel(true);
        awaitMemberCount(1);
        bench.proxy.heal();
        assertThat(client.doubleBarrier("other", 1).enter(LONG))
                .as("after all earlier requests")
                .isPresent();
        assertThat(last).isNotDone();
        assertThat(nodes()).isEqualTo(memberNodes()).hasSize(1);
        assertThat(direct.enter(LONG)).isPresent();
        assertThat(get(last)).isPresent();
    }

    @Test
    @Tag("trap-39")
    void leaving_member_is_not_counted_and_leave_does_not_wait_for_newcomers() throws Exception {
        DDoubleBarrier barrier = bench.direct().doubleBarrier("race", 3);
        CompletableFuture<Optional<Attendance>> first = enterAsync(barrier);
        CompletableFuture<Optional<Attendance>> second = enterAsync(barrier);
        Attendance third = awaitEntered(enterAsync(barrier));
        third.close();
        awaitMemberCount(2);
        Attendance firstIn = awaitEntered(first);
        CompletableFuture<Boolean> firstLeaves = leaveAsync(firstIn);
        assertThat(tryToEnter(barrier, SHORT)).as("one of the two is leaving").isEmpty();
        int before = memberNodes().size();
        CompletableFuture<Optional<Attendance>> next = enterAsync(barrier);
        awaitMemberCount(before + 1);
        assertThat(firstLeaves).isNotDone();
        Attendance secondIn = awaitEntered(second);
        assertThat(secondIn.leave(LONG)).isTrue();
        assertThat(get(firstLeaves)).isTrue();
        assertThat(next).isNotDone();
        assertThat(nodes()).isEqualTo(memberNodes()).hasSize(1);
        CompletableFuture<Optional<Attendance>> another = enterAsync(barrier);
        assertThat(awaitEntered(enterAsync(barrier)).isValid()).isTrue();
        assertThat(get(next)).isPresent();
        assertThat(get(another)).isPresent();
    }

    @Test
    @Tag("trap-39")
    void timed_out_enter_leaves_no_znode_or_watch() throws Exception {
        LockClient client = bench.behindProxy();
        DDoubleBarrier barrier = client.doubleBarrier("race", 2);
        assertThat(tryToEnter(barrier, SHORT)).isEmpty();
        assertThat(nodes()).isEmpty();
        assertThat(client.core.session().watchCount()).isZero();
        int before = bench.proxy.events();
        LockClient other = bench.direct();
        assertThat(tryToEnter(other.doubleBarrier("race", 2), SHORT))
                .as("only one member")
                .isEmpty();
        Attendance alone = other.doubleBarrier("race", 1).enter(LONG).orElseThrow();
        assertThat(alone.leave(LONG)).isTrue();
        assertThat(tryToEnter(barrier, SHORT))
                .as("after the other members' requests")
                .isEmpty();
        assertThat(bench.proxy.events()).isEqualTo(before);
    }

    @Test
    @Tag("trap-39")
    @Tag("e2e")
    void enter_succeeds_at_its_timeout_if_the_barrier_opened_without_a_watch_event() throws Exception {
        LockClient client = bench.behindProxy();
        LockClient other = bench.direct(); // connect now: the first member waits only a few seconds
        bench.proxy.dropEvents();
        CompletableFuture<Optional<Attendance>> first = client.doubleBarrier("race", 2)
                .enterAsync(Duration.ofSeconds(12))
                .toCompletableFuture();
        awaitMemberCount(1);
        assertThat(client.doubleBarrier("other", 1).enter(LONG))
                .as("after the members were counted")
                .isPresent();
        Attendance second = other.doubleBarrier("race", 2).enter(LONG).orElseThrow();
        Attendance lateAttendance = awaitEntered(first);
        assertThat(lateAttendance.isValid()).isTrue();
        CompletableFuture<Boolean> leaving = leaveAsync(second);
        lateAttendance.close();
        assertThat(get(leaving)).isTrue();
        assertThat(nodes()).isEmpty();
    }

    @Test
    @Tag("trap-39")
    void timed_out_leave_removes_its_znode_without_busy_polling() throws Exception {
        LockClient client = bench.behindProxy();
        DDoubleBarrier direct = bench.direct().doubleBarrier("race", 3);
        CompletableFuture<Optional<Attendance>> slow = enterAsync(direct);
        CompletableFuture<Optional<Attendance>> slower = enterAsync(direct);
        Attendance leaves = client.doubleBarrier("race", 3).enter(LONG).orElseThrow();
        int before = bench.proxy.requests();
        long startNanos = System.nanoTime();
        assertThat(leaves.leave(Duration.ofMillis(700))).isFalse();
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos))
                .isGreaterThanOrEqualTo(700L);
        // about 20 requests list the members as others arrive; a busy loop would send hundreds
        assertThat(bench.proxy.requests() - before).isLessThan(60);
        assertThat(memberNodes()).hasSize(2);
        assertThat(nodes()).contains("ready");
        CompletableFuture<Boolean> others = leaveAsync(awaitEntered(slow));
        assertThat(get(leaveAsync(awaitEntered(slower)))).isTrue();
        assertThat(get(others)).isTrue();
        assertThat(nodes()).isEmpty();
        until("no watch is left", () -> client.core.session().watchCount() == 0);
    }

    @Test
    @Tag("trap-39")
    void consecutive_rounds_do_not_overlap() throws Exception {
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
                            enterAndLeave(barrier, arrived[round], arrived[round + 1], members);
                        }
                    },
                    task -> new Thread(task).start()));
        }
        get(CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)));
        assertThat(nodes()).isEmpty();
    }

    private static void enterAndLeave(DDoubleBarrier barrier, AtomicInteger now, AtomicInteger next, int members) {
        try {
            Attendance attendance = barrier.enter(LONG).orElseThrow();
            assertThat(now).as("all members have entered").hasValue(members);
            assertThat(next).as("no member has left yet").hasValue(0);
            assertThat(attendance.leave(LONG)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void double_barrier_interoperates_with_curator() throws Exception {
        CuratorFramework curator = bench.curator();
        DDoubleBarrier ours = bench.direct().doubleBarrier("race", 3);
        for (int round = 0; round < 3; round++) {
            DistributedDoubleBarrier one = new DistributedDoubleBarrier(curator, NODE, 3);
            DistributedDoubleBarrier two = new DistributedDoubleBarrier(curator, NODE, 3);
            CompletableFuture<Boolean> oneIn = runCuratorStep(() -> one.enter(LONG.toMillis(), TimeUnit.MILLISECONDS));
            awaitMemberCount(1);
            CompletableFuture<Boolean> twoIn;
            CompletableFuture<Optional<Attendance>> usIn;
            if (round == 1) { // a Curator member arrives last and opens the barrier
                usIn = enterAsync(ours);
                awaitMemberCount(2);
                twoIn = runCuratorStep(() -> two.enter(LONG.toMillis(), TimeUnit.MILLISECONDS));
            } else {
                twoIn = runCuratorStep(() -> two.enter(LONG.toMillis(), TimeUnit.MILLISECONDS));
                awaitMemberCount(2);
                assertThat(oneIn.isDone() || twoIn.isDone()).isFalse();
                usIn = enterAsync(ours);
            }
            Attendance us = awaitEntered(usIn);
            assertThat(get(oneIn)).isTrue();
            assertThat(get(twoIn)).isTrue();
            CompletableFuture<Boolean> oneOut = runCuratorStep(() -> one.leave(LONG.toMillis(), TimeUnit.MILLISECONDS));
            CompletableFuture<Boolean> usOut = leaveAsync(us);
            assertThat(us.isValid()).isFalse();
            assertThat(usOut.isDone() || oneOut.isDone()).isFalse();
            assertThat(get(runCuratorStep(() -> two.leave(LONG.toMillis(), TimeUnit.MILLISECONDS))))
                    .isTrue();
            assertThat(get(oneOut)).isTrue();
            assertThat(get(usOut)).isTrue();
            assertThat(nodes()).isEmpty();
        }
    }

    /** A blocking call by a Curator member. */
    private interface Step {
        boolean run() throws Exception;
    }

    private static CompletableFuture<Boolean> runCuratorStep(Step step) {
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
