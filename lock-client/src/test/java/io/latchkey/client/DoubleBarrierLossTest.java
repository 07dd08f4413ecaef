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

/** Double barrier members that lose responses, connections, sessions or their znode, or that time out. */
@Tag("e2e")
class DoubleBarrierLossTest extends ClientTestBase {
    /** A call that overruns its own timeout would wait for the session timeout or indefinitely. */
    private static final long TOO_LONG_MILLIS = ClientTestBed.LONG_SESSION_TIMEOUT.toMillis() / 2;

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
        assertThat(warmUp.leave(LONG)).isTrue(); // creates the parent znodes
        client = bench.behindProxy();
        ours = client.doubleBarrier("race", 2);
    }

    private static CompletableFuture<Optional<Attendance>> enterAsync(DDoubleBarrier barrier) {
        return barrier.enterAsync(LONG).toCompletableFuture();
    }

    /** Enters the other member and waits until it has counted the members, so that the next one does the count. */
    private CompletableFuture<Optional<Attendance>> enterOtherMember() throws Exception {
        CompletableFuture<Optional<Attendance>> other = enterAsync(others);
        awaitNodeCount(1);
        assertThat(theirPause.enter(LONG)).as("after the members were counted").isPresent();
        return other;
    }

    private List<String> nodes() {
        return bench.server.children(NODE);
    }

    private void awaitNodeCount(int nodes) throws Exception {
        until(nodes + " znodes", () -> nodes().size() == nodes);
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
    void last_member_enters_exactly_once_after_any_lost_response(int opcode) throws Exception {
        CompletableFuture<Optional<Attendance>> other = enterOtherMember();
        bench.proxy.dropNextReplyTo(opcode);
        Attendance us = ours.enter(LONG).orElseThrow();
        until("the reply is lost", bench.proxy::dropped); // the entry may complete before the drop
        assertThat(nodes()).hasSize(3);
        leaveBoth(us, get(other).orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(ints = {FaultProxy.CREATE, FaultProxy.LIST, FaultProxy.MULTI})
    @Tag("trap-01")
    @Tag("trap-39")
    void last_member_enters_after_any_lost_request(int opcode) throws Exception {
        CompletableFuture<Optional<Attendance>> other = enterOtherMember();
        bench.proxy.dropNextRequest(opcode);
        Attendance us = ours.enter(LONG).orElseThrow();
        assertThat(bench.proxy.dropped()).isTrue();
        leaveBoth(get(other).orElseThrow(), us);
    }

    @Test
    @Tag("trap-39")
    void member_enters_if_the_barrier_opens_while_it_is_disconnected() throws Exception {
        CompletableFuture<Optional<Attendance>> us = enterAsync(ours);
        awaitNodeCount(1);
        bench.proxy.refuse();
        bench.proxy.cut();
        until("the client detects the connection loss", () -> client.state() == ConnectionState.SUSPENDED);
        Attendance other = others.enter(LONG).orElseThrow();
        assertThat(us).isNotDone();
        bench.proxy.heal();
        leaveBoth(get(us).orElseThrow(), other);
    }

    @ParameterizedTest
    @ValueSource(ints = {FaultProxy.SET_DATA, FaultProxy.DELETE})
    @Tag("trap-06")
    @Tag("trap-39")
    void timed_out_enter_leaves_no_znode_after_a_lost_response(int opcode) throws Exception {
        bench.proxy.dropNextReplyTo(opcode);
        assertTimedOutEnterLeavesNoNode();
    }

    @ParameterizedTest
    @ValueSource(ints = {FaultProxy.SET_DATA, FaultProxy.DELETE})
    @Tag("trap-06")
    @Tag("trap-39")
    void timed_out_enter_leaves_no_znode_after_a_lost_request(int opcode) throws Exception {
        bench.proxy.dropNextRequest(opcode);
        assertTimedOutEnterLeavesNoNode();
    }

    private void assertTimedOutEnterLeavesNoNode() throws Exception {
        CompletableFuture<Optional<Attendance>> us = ours.enterAsync(SHORT).toCompletableFuture();
        until("the message is dropped", bench.proxy::dropped);
        try {
            assertThat(get(us)).isEmpty();
        } catch (ExecutionException e) {
            assertThat(e).hasCauseInstanceOf(ServiceUnavailableException.class); // reconnecting took too long
        }
        awaitNodeCount(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {FaultProxy.SET_DATA, FaultProxy.DELETE, FaultProxy.MULTI, FaultProxy.LIST, FaultProxy.EXISTS})
    @Tag("trap-05")
    @Tag("trap-39")
    void leave_completes_after_any_lost_response(int opcode) throws Exception {
        CompletableFuture<Optional<Attendance>> other = enterAsync(others);
        Attendance us = ours.enter(LONG).orElseThrow();
        Attendance them = get(other).orElseThrow();
        until("the member watches its own znode", () -> client.core.session().watchCount() == 1);
        bench.proxy.dropNextReplyTo(opcode);
        leaveBoth(us, them);
    }

    @Test
    @Tag("trap-02")
    @Tag("trap-39")
    void cancelled_or_interrupted_enter_leaves_no_znode_or_watch() throws Exception {
        CompletableFuture<Optional<Attendance>> cancelled = enterAsync(ours);
        awaitNodeCount(1);
        cancelled.cancel(true);
        awaitNodeCount(0);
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
        awaitNodeCount(1);
        thread.interrupt();
        assertThat(get(flagAfter)).isFalse();
        awaitNodeCount(0);
        until("no watch is left", () -> client.core.session().watchCount() == 0);

        bench.proxy.holdNextRequest(FaultProxy.CREATE);
        CompletableFuture<Optional<Attendance>> early = enterAsync(ours);
        until("the create is in flight", bench.proxy::held);
        early.cancel(true);
        bench.proxy.heal();
        Attendance later = client.doubleBarrier("other", 1).enter(LONG).orElseThrow();
        assertThat(later.leave(LONG)).isTrue();
        awaitNodeCount(0);
    }

    @Test
    @Tag("trap-39")
    void cancelled_leave_removes_the_member_znode_and_watch() throws Exception {
        CompletableFuture<Optional<Attendance>> other = enterAsync(others);
        Attendance us = ours.enter(LONG).orElseThrow();
        CompletableFuture<Boolean> leaving = us.leaveAsync(LONG).toCompletableFuture();
        leaving.cancel(true);
        until("only the other member remains", () -> nodes().size() == 2);
        assertThat(get(other).orElseThrow().leave(LONG)).isTrue();
        awaitNodeCount(0);
        until("no watch is left", () -> client.core.session().watchCount() == 0);
    }

    @Test
    @Tag("trap-08")
    @Tag("trap-39")
    void enter_and_leave_time_out_on_an_unresponsive_server() throws Exception {
        CompletableFuture<Optional<Attendance>> other = enterAsync(others);
        Attendance us = ours.enter(LONG).orElseThrow();
        assertThat(get(other)).isPresent();
        bench.proxy.blackhole();
        Duration wait = Duration.ofMillis(700);
        long startNanos = System.nanoTime();
        CompletableFuture<Boolean> leaving = us.leaveAsync(wait).toCompletableFuture();
        assertThatThrownBy(() -> ours.enter(wait)).isInstanceOf(ServiceUnavailableException.class);
        assertThatThrownBy(() -> get(leaving)).hasCauseInstanceOf(ServiceUnavailableException.class);
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos))
                .isBetween(700L, TOO_LONG_MILLIS);
        bench.proxy.heal();
        until("only the other member remains", () -> nodes().size() == 2);
    }

    @Test
    @Tag("trap-08")
    void enter_times_out_when_no_server_is_running() throws Exception {
        bench.server.stop();
        until("the client detects the connection loss", () -> client.state() == ConnectionState.SUSPENDED);
        long startNanos = System.nanoTime();
        assertThatThrownBy(() -> ours.enter(Duration.ofMillis(700))).isInstanceOf(ServiceUnavailableException.class);
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos))
                .isBetween(700L, TOO_LONG_MILLIS);
    }

    @Test
    void member_is_notified_of_session_expiry_znode_removal_and_client_close() throws Exception {
        CompletableFuture<Optional<Attendance>> other = enterAsync(others);
        Attendance us = ours.enter(LONG).orElseThrow();
        Attendance them = get(other).orElseThrow();
        CompletableFuture<LossReason> lossReason = new CompletableFuture<>();
        us.onLost(lossReason::complete, Runnable::run);
        bench.server.expire(client.core.session().serverSession().id());
        assertThat(get(lossReason)).isEqualTo(LossReason.SESSION_EXPIRED);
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
        CompletableFuture<Optional<Attendance>> waiting = enterAsync(ours);
        awaitNodeCount(1);
        client.close();
        assertThat(get(alone.lost())).isEqualTo(LossReason.CLIENT_CLOSED);
        assertThatThrownBy(() -> get(waiting)).hasCauseInstanceOf(ServiceUnavailableException.class);
        assertThatThrownBy(() -> ours.enter(LONG)).isInstanceOf(ServiceUnavailableException.class);
    }

    @Test
    @Tag("trap-19")
    void barrier_membership_is_invalid_and_leave_fails_after_a_long_process_pause() throws Exception {
        Attendance us = client.doubleBarrier("race", 1).enter(LONG).orElseThrow();
        bench.clock.jump(Duration.ofMinutes(1));
        assertThat(us.isValid()).isFalse();
        assertThatThrownBy(() -> us.leave(LONG)).isInstanceOf(LeaseLostException.class);
        assertThat(get(us.lost())).isEqualTo(LossReason.SESSION_EXPIRED);
    }

    @Test
    @Tag("trap-18")
    void pending_enter_fails_on_session_expiry() throws Exception {
        // longer than the test's timeout, so the call must fail immediately
        CompletableFuture<Optional<Attendance>> us =
                ours.enterAsync(Duration.ofHours(1)).toCompletableFuture();
        awaitNodeCount(1);
        assertThat(client.doubleBarrier("other", 1).enter(LONG))
                .as("after the members were counted")
                .isPresent();
        bench.server.expire(client.core.session().serverSession().id());
        assertThatThrownBy(() -> get(us))
                .hasCauseInstanceOf(ServiceUnavailableException.class)
                .hasMessageContaining("session expired");
        awaitNodeCount(0);
    }

    @Test
    void pending_leave_continues_in_the_next_session() throws Exception {
        CompletableFuture<Optional<Attendance>> other = enterAsync(others);
        awaitNodeCount(1);
        List<String> notOurs = List.of(nodes().get(0), "ready");
        Attendance us = ours.enter(LONG).orElseThrow();
        Attendance them = get(other).orElseThrow();
        String node = nodes().stream()
                .filter(each -> !notOurs.contains(each))
                .findFirst()
                .orElseThrow();
        CompletableFuture<Boolean> leaving = us.leaveAsync(LONG).toCompletableFuture();
        ZooKeeper zk = bench.zooKeeper();
        until("the znode is deleted or marked as leaving", () -> isDeletedOrMarked(zk, NODE + "/" + node));
        bench.server.expire(client.core.session().serverSession().id());
        until(
                "the watch is restored",
                () -> client.core.session().watchCount() == 1 && client.state() == ConnectionState.CONNECTED);
        assertThat(leaving).isNotDone();
        assertThat(them.leave(LONG)).isTrue();
        assertThat(get(leaving)).isTrue();
        assertThat(nodes()).isEmpty();
    }

    @Test
    void random_message_loss_and_cancellation_leave_no_znode_or_watch() throws Exception {
        int[] kinds = {FaultProxy.CREATE, FaultProxy.EXISTS, FaultProxy.LIST, FaultProxy.MULTI, FaultProxy.SET_DATA};
        Random random = new Random(39);
        for (int round = 0; round < ROUNDS; round++) {
            if (random.nextBoolean()) {
                bench.proxy.dropNextReplyTo(kinds[random.nextInt(kinds.length)]);
            } else {
                bench.proxy.dropNextRequest(kinds[random.nextInt(kinds.length)]);
            }
            List<CompletableFuture<Optional<Attendance>>> entering = new ArrayList<>();
            for (DDoubleBarrier each : List.of(ours, others, ours)) {
                Duration wait = Duration.ofMillis(random.nextInt(60));
                entering.add(each.enterAsync(wait).toCompletableFuture());
            }
            entering.get(random.nextInt(3)).cancel(true);
            for (CompletableFuture<Optional<Attendance>> each : entering) {
                var unused = each.thenAccept(entered -> entered.ifPresent(Attendance::close));
            }
            for (CompletableFuture<Optional<Attendance>> each : entering) {
                until("the call has completed", each::isDone);
            }
        }
        awaitNodeCount(0);
        until("no watch is left", () -> client.core.session().watchCount() == 0);
    }

    private static boolean isDeletedOrMarked(ZooKeeper zk, String path) {
        try {
            Stat stat = zk.exists(path, false);
            return stat == null || stat.getVersion() > 0;
        } catch (KeeperException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
