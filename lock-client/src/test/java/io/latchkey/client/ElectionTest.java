package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.awaitUninterruptibly;
import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.take;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.internal.election.QueueElection;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Waiting;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests candidates, leadership terms and their loss. */
class ElectionTest extends ClientTestBase {
    /** Returns the opcode of the request that creates an entry. */
    int createEntryOpcode() {
        return FaultProxy.CREATE;
    }

    /** Records the callbacks that it receives. */
    private static class RecordingListener implements LeadershipListener {
        private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        final BlockingQueue<Leadership> terms = new LinkedBlockingQueue<>();

        @Override
        public void onElected(Leadership leadership) {
            lines.add("elected");
            terms.add(leadership);
        }

        @Override
        public void onLost(Leadership leadership, LossReason reason) {
            lines.add("lost " + reason);
        }

        String next() throws Exception {
            return take(lines);
        }
    }

    @Test
    void successive_terms_have_increasing_epochs() throws Exception {
        LeaderElection first = bench.direct().election("captain");
        LeaderElection second = bench.direct().election("captain");
        Leadership term = get(first.campaign());
        assertThat(first.state()).isEqualTo(LeaderElection.State.LEADER);
        CompletableFuture<Leadership> next = second.campaign().toCompletableFuture();
        assertThatThrownBy(second::campaign).isInstanceOf(IllegalStateException.class);
        until(
                "two candidates are queued",
                () -> bench.server.children("/elections/captain").size() == 2);
        assertThat(second.state()).isEqualTo(LeaderElection.State.CANDIDATE);
        assertThat(get(second.leader()).orElseThrow().token()).isEqualTo(term.epoch());
        assertThat(get(term.resign())).isTrue();
        assertThat(first.state()).isEqualTo(LeaderElection.State.IDLE);
        assertThat(get(next).epoch()).isGreaterThan(term.epoch());
        get(next).close();
    }

    @Test
    void joined_candidate_rejoins_after_losing_leadership() throws Exception {
        LockClient client = bench.behindProxy();
        LeaderElection election = client.election("captain");
        RecordingListener listener = new RecordingListener();
        election.join(listener, ForkJoinPool.commonPool());
        assertThat(listener.next()).isEqualTo("elected");
        Leadership term = listener.terms.take();
        bench.server.expire(client.core.session().serverSession().id());
        // the server may report the entry's deletion before it closes the expired session's connection
        assertThat(listener.next()).isIn("lost SESSION_EXPIRED", "lost ENTRY_REMOVED");
        assertThat(term.isValid()).isFalse();
        assertThat(listener.next()).isEqualTo("elected");
        Leadership second = listener.terms.take();
        assertThat(second.epoch()).isGreaterThan(term.epoch());
        // resigning also ends the term, and the candidate rejoins
        assertThat(get(second.resign())).isTrue();
        assertThat(listener.next()).isEqualTo("lost RESIGNED");
        assertThat(listener.next()).isEqualTo("elected");
        election.close();
        assertThat(listener.next()).isEqualTo("lost RESIGNED");
        until(
                "no candidate remains",
                () -> bench.server.children("/elections/captain").isEmpty());
        assertThat(election.state()).isEqualTo(LeaderElection.State.CLOSED);
        assertThat(listener.lines).isEmpty();
    }

    @Test
    void fenced_resource_distinguishes_an_election_from_a_lock_of_the_same_name() throws Exception {
        LockClient client = bench.direct();
        Leadership term = get(client.election("billing").campaign());
        FencedResource<String> ledger = new FencedResource<>("/elections/billing", "ledger");
        try (LockLease lease = client.lock("billing").acquire()) {
            assertThat(lease.token().lock()).isEqualTo("billing");
            assertThatThrownBy(() -> ledger.use(lease.token(), String::length))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(ledger.<Integer, RuntimeException>use(term.epoch(), String::length))
                .isEqualTo(6);
        assertThat(get(client.election("billing").current()).orElseThrow().epoch())
                .isEqualTo(term.epoch());
    }

    /** Applications naturally do the leader's work inside the callback. */
    @Test
    void close_resigns_while_the_elected_callback_is_still_running() throws Exception {
        CountDownLatch unblock = new CountDownLatch(1);
        LockClient client = bench.direct();
        LeaderElection campaigning = client.election("one");
        LeaderElection joined = client.election("two");
        BlockingQueue<Leadership> leading = new LinkedBlockingQueue<>();
        Consumer<Leadership> lead = term -> {
            leading.add(term);
            awaitUninterruptibly(unblock);
        };
        Leadership before = get(bench.direct().election("one").campaign());
        var unused = campaigning.campaign().thenAccept(lead); // runs on the electing thread, not on this one
        before.close();
        RecordingListener listener = new RecordingListener() {
            @Override
            public void onElected(Leadership term) {
                lead.accept(term);
            }
        };
        joined.join(listener, Runnable::run);
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        client.election("one").observe(leader -> awaitUninterruptibly(unblock), Runnable::run);
        client.election("one").observe(leader -> received.add(text(leader)), Runnable::run);
        for (LeaderElection election : List.of(campaigning, joined)) {
            assertThat(take(leading)).isNotNull();
            assertThat(get(client.election(election.name()).leader())).isPresent();
        }
        campaigning.close();
        joined.close();
        assertThat(get(bench.direct().election("two").campaign()).isValid()).isTrue();
        Leadership next = get(bench.direct().election("one").campaign());
        until(
                "an observer is notified while another blocks",
                () -> received.contains(String.valueOf(next.epoch().zxid())));
        unblock.countDown();
        assertThat(listener.next()).isEqualTo("lost RESIGNED");
    }

    /** Works until interrupted, then blocks in {@code onLost} until the test lets it return. */
    private static final class SlowToStop implements LeadershipListener {
        final CompletableFuture<Leadership> working = new CompletableFuture<>();
        final CompletableFuture<LossReason> lost = new CompletableFuture<>();
        final CompletableFuture<Void> mayReturn = new CompletableFuture<>();

        @Override
        public void onElected(Leadership leadership) {
            if (working.complete(leadership)) {
                awaitUninterruptibly(new CountDownLatch(1));
            }
        }

        @Override
        public void onLost(Leadership leadership, LossReason reason) {
            lost.complete(reason);
            mayReturn.join();
        }
    }

    private static final Executor THREADS = task -> new Thread(task).start();

    /** Reads on the leader's own connection, so the read is ordered after any release that it has sent. */
    private static void assertStillLeads(LockClient client, Leadership term) throws Exception {
        assertThat(get(client.election("captain").current()).orElseThrow().epoch())
                .isEqualTo(term.epoch());
    }

    @ParameterizedTest
    @ValueSource(strings = {"election", "resign", "client"})
    void a_leader_stops_before_its_successor_starts(String ending) throws Exception {
        LockClient client = bench.direct();
        LeaderElection election = client.election("captain").withStopTimeout(Waiting.BOUND);
        SlowToStop listener = new SlowToStop();
        election.join(listener, THREADS);
        Leadership term = get(listener.working);
        CompletionStage<Leadership> successor =
                bench.direct().election("captain").campaign();
        until(
                "two candidates are queued",
                () -> bench.server.children("/elections/captain").size() == 2);
        CompletionStage<?> ended = switch (ending) {
            case "election" -> election.closeAsync();
            case "resign" -> term.resign();
            default -> CompletableFuture.runAsync(client::close, THREADS);
        };
        assertThat(get(listener.lost))
                .isEqualTo(ending.equals("client") ? LossReason.CLIENT_CLOSED : LossReason.RESIGNED);
        assertThat(term.isValid()).isFalse();
        assertStillLeads(client, term);
        assertThat(ended.toCompletableFuture()).isNotDone();
        listener.mayReturn.complete(null);
        get(ended);
        assertThat(get(successor).epoch()).isGreaterThan(term.epoch());
    }

    @Test
    void leadership_is_released_when_the_stop_timeout_elapses() throws Exception {
        LeaderElection election = bench.direct().election("captain").withStopTimeout(Duration.ofMillis(50));
        SlowToStop listener = new SlowToStop();
        election.join(listener, THREADS);
        get(listener.working);
        get(election.closeAsync());
        assertThat(get(bench.direct().election("captain").campaign()).isValid()).isTrue();
        listener.mayReturn.complete(null);
    }

    @Test
    void closing_a_campaign_waits_for_the_loss_callback() throws Exception {
        LockClient client = bench.direct();
        LeaderElection election = client.election("captain").withStopTimeout(Waiting.BOUND);
        Leadership term = get(election.campaign());
        SlowToStop listener = new SlowToStop();
        term.onLost(reason -> listener.onLost(term, reason), THREADS);
        CompletionStage<Void> closed = election.closeAsync();
        assertThat(get(listener.lost)).isEqualTo(LossReason.RESIGNED);
        assertStillLeads(client, term);
        listener.mayReturn.complete(null);
        get(closed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"election", "resign", "client"})
    void a_listener_that_ends_its_own_term_does_not_wait_for_itself(String ending) throws Exception {
        LockClient client = bench.direct();
        LeaderElection election = client.election("captain").withStopTimeout(Duration.ofDays(1));
        CompletableFuture<Void> returned = new CompletableFuture<>();
        election.join(
                new RecordingListener() {
                    @Override
                    public void onElected(Leadership term) {
                        switch (ending) {
                            case "election" ->
                                election.closeAsync().toCompletableFuture().join();
                            case "resign" -> term.resign().toCompletableFuture().join();
                            default -> client.close();
                        }
                        returned.complete(null);
                        election.close();
                    }
                },
                THREADS);
        get(returned);
        assertThat(get(bench.direct().election("captain").campaign()).isValid()).isTrue();
    }

    @Test
    void a_latch_leads_until_it_is_closed_and_notifies_before_its_successor() throws Exception {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        LeaderLatch first = latch(bench.direct(), "first", events);
        assertThatThrownBy(() -> first.await(Duration.ZERO)).isInstanceOf(IllegalStateException.class);
        first.start();
        first.await();
        assertThat(take(events)).isEqualTo("first leads");
        assertThatThrownBy(first::start).isInstanceOf(IllegalStateException.class);
        LockClient client = bench.direct();
        LeaderLatch second = latch(client, "second", events);
        second.start();
        assertThat(second.await(Duration.ofMillis(10))).isFalse();

        first.close();
        assertThat(first.hasLeadership()).isFalse();
        assertThat(events.poll()).isEqualTo("first stops");
        assertThatThrownBy(first::await).isInstanceOf(IllegalStateException.class);
        assertThat(second.await(Waiting.BOUND)).isTrue();
        assertThat(take(events)).isEqualTo("second leads");

        FencingToken before = second.leadership().orElseThrow().epoch();
        bench.server.expire(client.core.session().serverSession().id());
        assertThat(List.of(take(events), take(events))).containsExactly("second stops", "second leads");
        assertThat(second.leadership().orElseThrow().epoch()).isGreaterThan(before);
    }

    private static LeaderLatch latch(LockClient client, String name, BlockingQueue<String> events) {
        LeaderLatch latch = client.leaderLatch("captain");
        latch.addListener(new LeaderLatchListener() {
            @Override
            public void isLeader() {
                events.add(name + " leads");
            }

            @Override
            public void notLeader() {
                events.add(name + " stops");
            }
        });
        return latch;
    }

    @Test
    void withdrawn_candidate_removes_its_entry() throws Exception {
        Leadership term = get(bench.direct().election("captain").campaign());
        LeaderElection other = bench.direct().election("captain");
        CompletableFuture<Leadership> waiting = other.campaign().toCompletableFuture();
        until(
                "two candidates are queued",
                () -> bench.server.children("/elections/captain").size() == 2);
        waiting.cancel(false);
        until(
                "one candidate is queued",
                () -> bench.server.children("/elections/captain").size() == 1);
        until("the candidate is idle", () -> other.state() == LeaderElection.State.IDLE);
        LeaderElection third = bench.direct().election("captain");
        third.join(new RecordingListener(), ForkJoinPool.commonPool());
        until(
                "two candidates are queued again",
                () -> bench.server.children("/elections/captain").size() == 2);
        third.close();
        until(
                "one candidate remains",
                () -> bench.server.children("/elections/captain").size() == 1);
        assertThat(term.isValid()).isTrue();
    }

    private static String text(Optional<LeaderInfo> leader) {
        if (leader.isEmpty()) {
            return "nobody";
        }
        byte[] value = leader.get().value();
        return leader.get().epoch().zxid() + (value == null ? "" : " " + new String(value, StandardCharsets.UTF_8));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void observers_see_the_leader_and_its_proclaimed_value() throws Exception {
        LockClient observer = bench.direct();
        LeaderElection observed = observer.election("captain");
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        Registration registration = observed.observe(leader -> received.add(text(leader)), ForkJoinPool.commonPool());
        assertThat(take(received)).isEqualTo("nobody");
        LeaderElection first = bench.direct().election("captain");
        Leadership term = get(first.campaign());
        String epoch = String.valueOf(term.epoch().zxid());
        assertThat(take(received)).isEqualTo(epoch);
        get(term.proclaim(bytes("ship:1")));
        assertThat(take(received)).isEqualTo(epoch + " ship:1");
        get(term.proclaim(bytes("ship:2")));
        assertThat(take(received)).isEqualTo(epoch + " ship:2");
        assertThat(text(get(observed.current()))).isEqualTo(epoch + " ship:2");
        assertThatThrownBy(() -> term.proclaim(new byte[1_000_001])).isInstanceOf(IllegalArgumentException.class);
        assertThat(observed.state()).isEqualTo(LeaderElection.State.IDLE);
        get(term.resign());
        assertThat(take(received)).isEqualTo("nobody");
        assertThatThrownBy(() -> get(term.proclaim(bytes("ship:3")))).hasCauseInstanceOf(LeaseLostException.class);
        // the new leader does not inherit the previous leader's value
        Leadership next = get(first.campaign());
        assertThat(take(received)).isEqualTo(String.valueOf(next.epoch().zxid()));
        registration.close();
        until("no watch is left", () -> observer.core.session().watchCount() == 0);
        get(next.proclaim(bytes("ship:4")));
        assertThat(text(get(observed.current()))).endsWith("ship:4");
        assertThat(received).isEmpty();
    }

    @Test
    @Tag("trap-46")
    void observer_sees_the_current_leader_after_reconnect() throws Exception {
        LockClient observer = bench.behindProxy();
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        observer.election("captain").observe(leader -> received.add(text(leader)), ForkJoinPool.commonPool());
        assertThat(take(received)).isEqualTo("nobody");
        bench.proxy.refuse();
        bench.proxy.cut();
        Leadership term = get(bench.direct().election("captain").campaign());
        get(term.proclaim(bytes("x")));
        bench.proxy.heal();
        assertThat(take(received)).isEqualTo(term.epoch().zxid() + " x");
        bench.server.expire(observer.core.session().serverSession().id());
        term.close();
        assertThat(take(received)).isEqualTo("nobody");
    }

    @Test
    void proclaim_survives_a_lost_response_but_fails_after_session_expiry() throws Exception {
        LockClient client = bench.behindProxy();
        LeaderElection election = client.election("captain");
        Leadership term = get(election.campaign());
        bench.proxy.dropNextReplyTo(FaultProxy.MULTI);
        CompletionStage<Void> first = term.proclaim(bytes("first"));
        CompletionStage<Void> second = term.proclaim(bytes("second"));
        get(first);
        get(second);
        assertThat(bench.proxy.dropped()).isTrue();
        assertThat(text(get(election.current()))).endsWith("second");
        // a leader whose entry is gone cannot proclaim, even before it notices the loss
        bench.proxy.refuse();
        bench.proxy.cut();
        until("the client detects the connection loss", () -> client.state() == ConnectionState.SUSPENDED);
        bench.server.expire(client.core.session().serverSession().id());
        CompletionStage<Void> late = term.proclaim(bytes("late"));
        bench.proxy.heal();
        assertThatThrownBy(() -> get(late)).hasCauseInstanceOf(LeaseLostException.class);
    }

    @Test
    @Tag("trap-40")
    void leader_that_reconnects_after_session_expiry_rejoins_as_a_candidate() throws Exception {
        LockClient client = bench.behindProxy();
        RecordingListener listener = new RecordingListener();
        client.election("captain").join(listener, ForkJoinPool.commonPool());
        assertThat(listener.next()).isEqualTo("elected");
        Leadership old = listener.terms.take();
        bench.proxy.refuse();
        bench.proxy.cut();
        until("the client detects the connection loss", () -> client.state() == ConnectionState.SUSPENDED);
        RecordingListener others = new RecordingListener();
        bench.direct().election("captain").join(others, ForkJoinPool.commonPool());
        until(
                "two candidates are queued",
                () -> bench.server.children("/elections/captain").size() == 2);
        bench.server.expire(client.core.session().serverSession().id());
        bench.proxy.heal();
        assertThat(others.next()).isEqualTo("elected");
        assertThat(listener.next()).startsWith("lost ");
        assertThat(old.isValid()).isFalse();
        until(
                "the candidate has rejoined",
                () -> bench.server.children("/elections/captain").size() == 2);
        assertThat(listener.lines).isEmpty();
        get(others.terms.take().resign());
        assertThat(listener.next()).isEqualTo("elected");
        assertThat(listener.terms.take().epoch()).isGreaterThan(old.epoch());
    }

    @Test
    @Tag("trap-41")
    void lost_create_responses_do_not_displace_or_duplicate_candidates() throws Exception {
        RecordingListener first = new RecordingListener();
        RecordingListener second = new RecordingListener();
        LockClient one = bench.behindProxy();
        LockClient two = bench.behindProxy();
        bench.proxy.dropNextReplyTo(createEntryOpcode());
        one.election("captain").join(first, ForkJoinPool.commonPool());
        assertThat(first.next()).isEqualTo("elected");
        bench.proxy.dropNextReplyTo(createEntryOpcode());
        two.election("captain").join(second, ForkJoinPool.commonPool());
        until(
                "two candidates are queued",
                () -> bench.server.children("/elections/captain").size() == 2);
        until("the response is dropped", bench.proxy::dropped);
        bench.proxy.cut();
        LeaderElection observed = bench.direct().election("captain");
        assertThat(get(observed.current()).orElseThrow().epoch())
                .isEqualTo(first.terms.take().epoch());
        assertThat(bench.server.children("/elections/captain")).hasSize(2);
        assertThat(first.lines).isEmpty();
        assertThat(second.lines).isEmpty();
    }

    @Test
    @Tag("trap-42")
    void candidate_rejoins_after_entry_removal_or_session_expiry() throws Exception {
        Leadership term = get(bench.direct().election("captain").campaign());
        LockClient client = bench.behindProxy();
        LeaderElection joined = client.election("captain");
        joined.join(new ThrowingListener(), ForkJoinPool.commonPool());
        String own =
                bench.server.children("/elections/captain").size() < 2 ? awaitSecondEntry(term) : secondEntry(term);
        try (LogCapture log = new LogCapture(QueueElection.class)) {
            bench.server.remove("/elections/captain/" + own);
            term.close(); // on Apache ZooKeeper a candidate rechecks only when its predecessor leaves
            until("the failure is logged", () -> !log.messages().isEmpty());
        }
        // although its onLost throws, the candidate leads and later rejoins
        until("the candidate leads", () -> joined.state() == LeaderElection.State.LEADER);
        assertThat(joined.failure()).isEmpty();
        FencingToken before = get(joined.current()).orElseThrow().epoch();
        bench.server.expire(client.core.session().serverSession().id());
        until("the candidate leads again", () -> leads(joined, before));
        assertThatThrownBy(joined::campaign).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void repeated_join_failures_are_logged_once() throws Exception {
        ZooKeeper owner = bench.zooKeeper();
        int noCreate = ZooDefs.Perms.READ | ZooDefs.Perms.ADMIN;
        owner.create(
                "/elections",
                null,
                Collections.singletonList(new ACL(noCreate, ZooDefs.Ids.ANYONE_ID_UNSAFE)),
                CreateMode.PERSISTENT);
        LeaderElection joined = bench.direct().election("captain");
        try (LogCapture log = new LogCapture(QueueElection.class)) {
            joined.join(new RecordingListener(), ForkJoinPool.commonPool());
            Set<Throwable> failures = Collections.newSetFromMap(new IdentityHashMap<>());
            until("the candidate has failed three times", () -> {
                joined.failure().ifPresent(failures::add);
                return failures.size() == 3;
            });
            assertThat(log.messages()).hasSize(1);
            owner.setACL("/elections", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);
            until("the candidate leads", () -> joined.state() == LeaderElection.State.LEADER);
            assertThat(log.messages())
                    .containsExactly(
                            "cannot join election captain; retrying:"
                                    + " lock captain: the server returned NO_AUTH (permission denied)",
                            "rejoined election captain");
        }
    }

    @Test
    void latch_reports_permission_denied_and_leads_once_permission_is_granted() throws Exception {
        ACL readOnly = new ACL(ZooDefs.Perms.READ | ZooDefs.Perms.ADMIN, ZooDefs.Ids.ANYONE_ID_UNSAFE);
        ZooKeeper owner = bench.zooKeeper();
        owner.create("/elections", null, Collections.singletonList(readOnly), CreateMode.PERSISTENT);
        try (LeaderLatch latch = bench.direct().leaderLatch("denied")) {
            latch.start();
            until(
                    "the latch reports the denial",
                    () -> latch.failure().toString().contains("NO_AUTH"));
            owner.setACL("/elections", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);
            until("the latch leads", latch::hasLeadership);
        }
    }

    @Test
    void candidate_fails_when_its_client_is_closed() throws Exception {
        LockClient client = bench.direct();
        LeaderElection joined = client.election("captain");
        RecordingListener listener = new RecordingListener();
        joined.join(listener, ForkJoinPool.commonPool());
        assertThat(listener.next()).isEqualTo("elected");
        client.close();
        until("the candidate has failed", () -> joined.state() == LeaderElection.State.FAILED);
        assertThat(joined.failure().orElseThrow())
                .isInstanceOf(LockUnavailableException.class)
                .hasMessageContaining("client has been closed");
    }

    @Test
    @SuppressWarnings("NullAway") // simulates an application that passes null
    void join_rejects_a_null_listener_or_executor() {
        LeaderElection election = bench.direct().election("captain");
        assertThatThrownBy(() -> election.join(new RecordingListener(), null)).hasMessage("executor");
        assertThatThrownBy(() -> election.join(null, Runnable::run)).hasMessage("listener");
        assertThat(election.state()).isEqualTo(LeaderElection.State.IDLE);
    }

    private static boolean leads(LeaderElection election, FencingToken after) {
        try {
            Optional<LeaderInfo> leader = get(election.current());
            return leader.isPresent() && leader.get().epoch().zxid() > after.zxid();
        } catch (Exception e) {
            return false; // between two sessions
        }
    }

    private String awaitSecondEntry(Leadership term) throws Exception {
        until(
                "two candidates are queued",
                () -> bench.server.children("/elections/captain").size() == 2);
        return secondEntry(term);
    }

    private String secondEntry(Leadership term) {
        return bench.server.children("/elections/captain").stream()
                .filter(name -> !term.guard().path().endsWith(name))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leader_whose_listener_throws_resigns_and_rejoins(boolean error) throws Exception {
        CompletableFuture<Void> queued = new CompletableFuture<>();
        CompletableFuture<LossReason> backgroundWorkStopped = new CompletableFuture<>();
        RecordingListener failing = new RecordingListener() {
            @Override
            public void onElected(Leadership leadership) {
                super.onElected(leadership);
                if (!backgroundWorkStopped.isDone()) {
                    leadership.onLost(backgroundWorkStopped::complete, Runnable::run);
                    queued.join();
                    if (error) {
                        throw new NoClassDefFoundError("meant to fail");
                    }
                    throw new IllegalStateException("meant to fail");
                }
            }
        };
        bench.direct().election("captain").join(failing, task -> new Thread(task).start());
        assertThat(failing.next()).isEqualTo("elected");
        var successor = bench.direct().election("captain").campaign();
        awaitSecondEntry(take(failing.terms));

        queued.complete(null);

        Leadership next = get(successor);
        assertThat(backgroundWorkStopped).isCompletedWithValue(LossReason.RESIGNED);
        assertThat(failing.next()).isEqualTo("lost RESIGNED");
        next.close();
        assertThat(failing.next()).isEqualTo("elected");
    }

    @Test
    void latch_whose_listener_throws_starts_a_new_term() throws Exception {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        try (LeaderLatch latch = bench.direct().leaderLatch("captain")) {
            latch.addListener(new LeaderLatchListener() {
                @Override
                public void isLeader() {
                    calls.add("leader");
                    throw new IllegalStateException("meant to fail");
                }

                @Override
                public void notLeader() {
                    calls.add("not leader");
                }
            });
            latch.start();
            assertThat(List.of(take(calls), take(calls), take(calls)))
                    .containsExactly("leader", "not leader", "leader");
        }
    }

    /** A listener with a bug. */
    private static final class ThrowingListener implements LeadershipListener {
        @Override
        public void onElected(Leadership leadership) {}

        @Override
        public void onLost(Leadership leadership, LossReason reason) {
            throw new IllegalStateException("meant to fail");
        }
    }

    @Test
    @Tag("trap-43")
    void each_term_is_reported_lost_once_before_the_next_starts() throws Exception {
        LeaderElection election = bench.direct().election("captain");
        RecordingListener listener = new RecordingListener();
        election.join(listener, ForkJoinPool.commonPool());
        long before = 0;
        for (int i = 0; i < 50; i++) {
            assertThat(listener.next()).isEqualTo("elected");
            Leadership term = listener.terms.take();
            assertThat(term.epoch().zxid()).isGreaterThan(before);
            before = term.epoch().zxid();
            if (i % 2 == 0) {
                bench.server.remove(term.guard().path());
            } else {
                term.close();
            }
            assertThat(listener.next()).isEqualTo(i % 2 == 0 ? "lost ENTRY_REMOVED" : "lost RESIGNED");
            get(term.resign());
        }
        assertThat(listener.next()).isEqualTo("elected");
        assertThat(listener.lines).isEmpty();
    }

    @Test
    @Tag("trap-44")
    void campaign_cancelled_after_a_lost_create_response_leaves_no_entry() throws Exception {
        LockClient client = bench.behindProxy();
        LeaderElection election = client.election("captain");
        get(election.campaign()).close();
        until("the candidate is idle", () -> election.state() == LeaderElection.State.IDLE);
        bench.proxy.dropNextReplyTo(createEntryOpcode());
        bench.proxy.refuse(); // prevents a retry before the campaign is cancelled
        CompletableFuture<Leadership> campaign = election.campaign().toCompletableFuture();
        until("the response is dropped", bench.proxy::dropped);
        assertThat(campaign.cancel(false)).isTrue();
        bench.proxy.heal();
        until(
                "no entry is left",
                () -> bench.server.children("/elections/captain").isEmpty());
        assertThat(get(bench.direct().election("captain").campaign()).isValid()).isTrue();
    }
}
