package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members of double barriers that lose answers, connections, sessions, their node or patience. */
class DoubleBarrierLossTest extends ClientTestBase {
    /** Who waits for more than its own time waits for its session, or for ever. */
    private static final long TOO_LONG_MILLIS = ClientTestBed.STEADY.toMillis() / 2;

    private static final Duration LONG = Waiting.BOUND;
    private static final Duration SHORT = Duration.ofMillis(400);
    private static final String NODE = "/locks/_double_barriers/race";
    private static final int ROUNDS = 25;

    private LockClient client;
    private DDoubleBarrier ours;
    private DDoubleBarrier others;
    private DDoubleBarrier theirPause;

    @BeforeEach
    void start() throws Exception {
        LockClient theirs = bench.direct();
        others = theirs.doubleBarrier("race", 2);
        theirPause = theirs.doubleBarrier("pause", 1);
        Attendance warmUp = bench.direct().doubleBarrier("race", 1).enter(LONG).orElseThrow();
        assertThat(warmUp.leave(LONG)).isTrue(); // the parents exist from here on
        client = bench.behindProxy();
        ours = client.doubleBarrier("race", 2);
    }

    private static CompletableFuture<Optional<Attendance>> come(DDoubleBarrier barrier) {
        return barrier.enterAsync(LONG).toCompletableFuture();
    }

    /** The other has come and counted: whoever comes now counts, and not the other. */
    private CompletableFuture<Optional<Attendance>> otherComes() throws Exception {
        CompletableFuture<Optional<Attendance>> other = come(others);
        untilThereAre(1);
        assertThat(theirPause.enter(LONG)).as("behind its counting").isPresent();
        return other;
    }

    private List<String> nodes() {
        return bench.server.children(NODE);
    }

    private void untilThereAre(int nodes) throws Exception {
        until(nodes + " nodes", () -> nodes().size() == nodes);
    }

    private void leaveBoth(Attendance one, Attendance two) throws Exception {
        CompletableFuture<Boolean> first = one.leaveAsync(LONG).toCompletableFuture();
        assertThat(two.leave(LONG)).isTrue();
        assertThat(get(first)).isTrue();
        assertThat(nodes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {FaultProxy.CREATE, FaultProxy.LIST, FaultProxy.EXISTS, FaultProxy.MULTI})
    @Tag("trap-01")
    @Tag("trap-39")
    void who_comes_last_gets_in_once_whatever_is_lost(int opcode) throws Exception {
        CompletableFuture<Optional<Attendance>> other = otherComes();
        bench.proxy.dropNextReplyTo(opcode);
        Attendance us = ours.enter(LONG).orElseThrow();
        until("the reply is lost", bench.proxy::dropped); // that it is in may be seen before
        assertThat(nodes()).hasSize(3);
        leaveBoth(us, get(other).orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(ints = {FaultProxy.CREATE, FaultProxy.LIST, FaultProxy.MULTI})
    @Tag("trap-01")
    @Tag("trap-39")
    void who_comes_last_gets_in_whatever_never_arrives(int opcode) throws Exception {
        CompletableFuture<Optional<Attendance>> other = otherComes();
        bench.proxy.dropNextRequest(opcode);
        Attendance us = ours.enter(LONG).orElseThrow();
        assertThat(bench.proxy.dropped()).isTrue();
        leaveBoth(get(other).orElseThrow(), us);
    }

    @Test
    @Tag("trap-39")
    void who_waits_is_let_in_also_if_that_happens_while_it_is_away() throws Exception {
        CompletableFuture<Optional<Attendance>> us = come(ours);
        untilThereAre(1);
        bench.proxy.refuse();
        bench.proxy.cut();
        until("it has noticed", () -> client.state() == ConnectionState.SUSPENDED);
        Attendance other = others.enter(LONG).orElseThrow();
        assertThat(us).isNotDone();
        bench.proxy.heal();
        leaveBoth(get(us).orElseThrow(), other);
    }

    @ParameterizedTest
    @ValueSource(ints = {FaultProxy.SET_DATA, FaultProxy.DELETE})
    @Tag("trap-06")
    @Tag("trap-39")
    void who_gives_up_leaves_no_node_whatever_is_lost(int opcode) throws Exception {
        bench.proxy.dropNextReplyTo(opcode);
        giveUp();
    }

    @ParameterizedTest
    @ValueSource(ints = {FaultProxy.SET_DATA, FaultProxy.DELETE})
    @Tag("trap-06")
    @Tag("trap-39")
    void who_gives_up_leaves_no_node_whatever_never_arrives(int opcode) throws Exception {
        bench.proxy.dropNextRequest(opcode);
        giveUp();
    }

    private void giveUp() throws Exception {
        CompletableFuture<Optional<Attendance>> us = ours.enterAsync(SHORT).toCompletableFuture();
        until("it is lost", bench.proxy::dropped);
        try {
            assertThat(get(us)).isEmpty();
        } catch (ExecutionException e) {
            assertThat(e).hasCauseInstanceOf(ServiceUnavailableException.class); // it took longer to be back
        }
        untilThereAre(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {FaultProxy.SET_DATA, FaultProxy.DELETE, FaultProxy.MULTI, FaultProxy.LIST, FaultProxy.EXISTS})
    @Tag("trap-05")
    @Tag("trap-39")
    void who_leaves_is_gone_whatever_is_lost(int opcode) throws Exception {
        CompletableFuture<Optional<Attendance>> other = come(others);
        Attendance us = ours.enter(LONG).orElseThrow();
        Attendance them = get(other).orElseThrow();
        until("it watches its own node", () -> client.core.session().watchCount() == 1);
        bench.proxy.dropNextReplyTo(opcode);
        leaveBoth(us, them);
    }

    @Test
    @Tag("trap-02")
    @Tag("trap-39")
    void who_is_cancelled_or_interrupted_leaves_neither_node_nor_watch() throws Exception {
        CompletableFuture<Optional<Attendance>> cancelled = come(ours);
        untilThereAre(1);
        cancelled.cancel(true);
        untilThereAre(0);
        CompletableFuture<Boolean> flagAfter = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                flagAfter.completeExceptionally(
                        new AssertionError(ours.enter(LONG).toString()));
            } catch (InterruptedException e) {
                flagAfter.complete(Thread.currentThread().isInterrupted());
            }
        });
        thread.start();
        untilThereAre(1);
        thread.interrupt();
        assertThat(get(flagAfter)).isFalse();
        untilThereAre(0);
        until("no watch is left", () -> client.core.session().watchCount() == 0);

        bench.proxy.holdNextRequest(FaultProxy.CREATE);
        CompletableFuture<Optional<Attendance>> early = come(ours);
        until("it is being made", bench.proxy::held);
        early.cancel(true);
        bench.proxy.heal();
        Attendance behind = client.doubleBarrier("other", 1).enter(LONG).orElseThrow();
        assertThat(behind.leave(LONG)).isTrue();
        untilThereAre(0);
    }

    @Test
    @Tag("trap-39")
    void whoever_waits_for_others_to_leave_may_stop_and_is_gone() throws Exception {
        CompletableFuture<Optional<Attendance>> other = come(others);
        Attendance us = ours.enter(LONG).orElseThrow();
        CompletableFuture<Boolean> leaving = us.leaveAsync(LONG).toCompletableFuture();
        leaving.cancel(true);
        until("only the other is left", () -> nodes().size() == 2);
        assertThat(get(other).orElseThrow().leave(LONG)).isTrue();
        untilThereAre(0);
        until("no watch is left", () -> client.core.session().watchCount() == 0);
    }

    @Test
    @Tag("trap-08")
    @Tag("trap-39")
    void with_a_silent_server_deadlines_hold() throws Exception {
        CompletableFuture<Optional<Attendance>> other = come(others);
        Attendance us = ours.enter(LONG).orElseThrow();
        assertThat(get(other)).isPresent();
        bench.proxy.blackhole();
        Duration wait = Duration.ofMillis(700);
        long begun = System.nanoTime();
        CompletableFuture<Boolean> leaving = us.leaveAsync(wait).toCompletableFuture();
        assertThatThrownBy(() -> ours.enter(wait)).isInstanceOf(ServiceUnavailableException.class);
        assertThatThrownBy(() -> get(leaving)).hasCauseInstanceOf(ServiceUnavailableException.class);
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun)).isBetween(700L, TOO_LONG_MILLIS);
        bench.proxy.heal();
        until("only the other is left", () -> nodes().size() == 2);
    }

    @Test
    @Tag("trap-08")
    void without_servers_deadlines_hold() throws Exception {
        bench.server.stop();
        until("it has noticed", () -> client.state() == ConnectionState.SUSPENDED);
        long begun = System.nanoTime();
        assertThatThrownBy(() -> ours.enter(Duration.ofMillis(700))).isInstanceOf(ServiceUnavailableException.class);
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun)).isBetween(700L, TOO_LONG_MILLIS);
    }

    @Test
    void who_is_in_hears_that_its_session_or_its_node_is_gone() throws Exception {
        CompletableFuture<Optional<Attendance>> other = come(others);
        Attendance us = ours.enter(LONG).orElseThrow();
        Attendance them = get(other).orElseThrow();
        CompletableFuture<LossReason> heard = new CompletableFuture<>();
        us.onLost(heard::complete, Runnable::run);
        bench.server.expire(client.core.session().serverSession().id());
        assertThat(get(heard)).isEqualTo(LossReason.SESSION_EXPIRED);
        assertThat(us.isValid()).isFalse();
        assertThatThrownBy(() -> us.leave(LONG)).isInstanceOf(LeaseLostException.class);
        us.close();

        String node = nodes().stream()
                .filter(each -> !each.equals("ready"))
                .findFirst()
                .orElseThrow();
        bench.server.remove(NODE + "/" + node);
        assertThat(get(them.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
        assertThatThrownBy(() -> get(them.leaveAsync(LONG))).hasCauseInstanceOf(LeaseLostException.class);

        Attendance alone = client.doubleBarrier("alone", 1).enter(LONG).orElseThrow();
        CompletableFuture<Optional<Attendance>> waiting = come(ours);
        untilThereAre(1);
        client.close();
        assertThat(get(alone.lost())).isEqualTo(LossReason.CLIENT_CLOSED);
        assertThatThrownBy(() -> get(waiting)).hasCauseInstanceOf(ServiceUnavailableException.class);
        assertThatThrownBy(() -> ours.enter(LONG)).isInstanceOf(ServiceUnavailableException.class);
    }

    @Test
    @Tag("trap-19")
    void who_was_stopped_for_long_knows_that_it_is_not_inside_before_it_can_leave() throws Exception {
        Attendance us = client.doubleBarrier("race", 1).enter(LONG).orElseThrow();
        bench.clock.jump(Duration.ofMinutes(1));
        assertThat(us.isValid()).isFalse();
        assertThatThrownBy(() -> us.leave(LONG)).isInstanceOf(LeaseLostException.class);
        assertThat(get(us.lost())).isEqualTo(LossReason.SESSION_EXPIRED);
    }

    @Test
    @Tag("trap-18")
    void who_waits_to_enter_fails_with_its_session() throws Exception {
        // longer than the test would wait: it fails at once
        CompletableFuture<Optional<Attendance>> us =
                ours.enterAsync(Duration.ofHours(1)).toCompletableFuture();
        untilThereAre(1);
        assertThat(client.doubleBarrier("other", 1).enter(LONG))
                .as("behind its counting")
                .isPresent();
        bench.server.expire(client.core.session().serverSession().id());
        assertThatThrownBy(() -> get(us))
                .hasCauseInstanceOf(ServiceUnavailableException.class)
                .hasMessageContaining("session expired");
        untilThereAre(0);
    }

    @Test
    void who_waits_for_others_to_leave_goes_on_in_the_next_session() throws Exception {
        CompletableFuture<Optional<Attendance>> other = come(others);
        untilThereAre(1);
        List<String> notOurs = List.of(nodes().get(0), "ready");
        Attendance us = ours.enter(LONG).orElseThrow();
        Attendance them = get(other).orElseThrow();
        String node = nodes().stream()
                .filter(each -> !notOurs.contains(each))
                .findFirst()
                .orElseThrow();
        CompletableFuture<Boolean> leaving = us.leaveAsync(LONG).toCompletableFuture();
        ZooKeeper zk = bench.zooKeeper();
        until("it is gone, or not to be counted any more", () -> goneOrMarked(zk, NODE + "/" + node));
        bench.server.expire(client.core.session().serverSession().id());
        until(
                "it watches again",
                () -> client.core.session().watchCount() == 1 && client.state() == ConnectionState.CONNECTED);
        assertThat(leaving).isNotDone();
        assertThat(them.leave(LONG)).isTrue();
        assertThat(get(leaving)).isTrue();
        assertThat(nodes()).isEmpty();
    }

    @Test
    void whatever_is_lost_at_whatever_moment_nothing_is_left() throws Exception {
        int[] kinds = {FaultProxy.CREATE, FaultProxy.EXISTS, FaultProxy.LIST, FaultProxy.MULTI, FaultProxy.SET_DATA};
        Random random = new Random(39);
        for (int round = 0; round < ROUNDS; round++) {
            if (random.nextBoolean()) {
                bench.proxy.dropNextReplyTo(kinds[random.nextInt(kinds.length)]);
            } else {
                bench.proxy.dropNextRequest(kinds[random.nextInt(kinds.length)]);
            }
            List<CompletableFuture<Optional<Attendance>>> coming = new ArrayList<>();
            for (DDoubleBarrier each : List.of(ours, others, ours)) {
                Duration wait = Duration.ofMillis(random.nextInt(60));
                coming.add(each.enterAsync(wait).toCompletableFuture());
            }
            coming.get(random.nextInt(3)).cancel(true);
            for (CompletableFuture<Optional<Attendance>> each : coming) {
                var unused = each.thenAccept(in -> in.ifPresent(Attendance::close));
            }
            for (CompletableFuture<Optional<Attendance>> each : coming) {
                until("it has ended", each::isDone);
            }
        }
        untilThereAre(0);
        until("no watch is left", () -> client.core.session().watchCount() == 0);
    }

    private static boolean goneOrMarked(ZooKeeper zk, String path) {
        try {
            Stat stat = zk.exists(path, false);
            return stat == null || stat.getVersion() > 0;
        } catch (KeeperException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
