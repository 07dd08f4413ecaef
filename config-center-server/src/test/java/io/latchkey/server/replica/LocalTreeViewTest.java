package io.latchkey.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The order in which an event loop sees events, tree updates and replies. The tests run on the loop and script the
 * engine between its turns.
 */
class LocalTreeViewTest {
    private static final int WAITING_MAX = 10;

    private final ScriptedEngine engine = new ScriptedEngine();
    private final List<String> events = new ArrayList<>();
    private Vertx vertx;
    private Context loop;
    private LocalTreeView view;

    @BeforeEach
    void attach() throws Exception {
        vertx = Vertx.vertx();
        loop = vertx.getOrCreateContext();
        onLoop(() -> {
            view = LocalTreeView.attach(loop, engine, WAITING_MAX);
            view.addObserver(new RecordingObserver());
            return null;
        });
        nextTurn();
        events.clear();
    }

    @AfterEach
    void close() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get(5, TimeUnit.MINUTES);
    }

    private final class RecordingObserver implements LoopObserver {
        @Override
        public void beforeReply(Committed committed) {
            events.add("event " + committed.zxid() + " while the tree is "
                    + view.tree().zxid());
        }

        @Override
        public void onLost() {
            events.add("lost");
        }

        @Override
        public void onCaughtUp(ServerState state) {
            events.add("caught up at " + view.tree().zxid());
        }
    }

    private <T> T onLoop(Callable<T> work) throws Exception {
        CompletableFuture<T> done = new CompletableFuture<>();
        loop.runOnContext(ignored -> {
            try {
                done.complete(work.call());
            } catch (Exception | Error e) {
                done.completeExceptionally(e);
            }
        });
        return done.get(5, TimeUnit.MINUTES);
    }

    /** Waits for the tasks that are already queued on the loop. */
    private void nextTurn() throws Exception {
        onLoop(() -> null);
    }

    /** Delivers a server state without committing any pending submission. */
    private void deliverState(ServerState state) throws Exception {
        onLoop(() -> {
            view.onBatch(new Batch(engine.tree(), List.of(), state));
            view.catchUp();
            return null;
        });
    }

    private static Submission create(String path) {
        return Submission.ofServer(new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT));
    }

    @Test
    void first_batch_starts_the_view_with_the_current_server_state() throws Exception {
        assertThat(onLoop(() -> view.started().isComplete())).isTrue();
        assertThat(onLoop(() -> view.state().serving())).isTrue();
    }

    @Test
    void event_precedes_the_tree_update_which_precedes_the_reply() throws Exception {
        onLoop(() -> {
            view.submit(
                    create("/a"),
                    c -> events.add("reply " + c.zxid() + " at " + view.tree().zxid()));
            view.submit(
                    create("/b"),
                    c -> events.add("reply " + c.zxid() + " at " + view.tree().zxid()));
            engine.publish();
            view.catchUp();
            return null;
        });
        assertThat(events)
                .containsExactly(
                        "event 1 while the tree is 0",
                        "reply 1 at 1",
                        "event 2 while the tree is 1",
                        "reply 2 at 2",
                        "caught up at 2");
    }

    @Test
    void tree_changes_only_between_event_loop_turns() throws Exception {
        onLoop(() -> {
            engine.commit(create("/a"));
            engine.publish();
            assertThat(view.tree().zxid()).isZero();
            return null;
        });
        nextTurn();
        assertThat(onLoop(() -> view.tree().zxid())).isEqualTo(1);
    }

    @Test
    void lazy_loop_defers_other_writes_until_it_catches_up() throws Exception {
        onLoop(() -> {
            view.setEager(false);
            engine.commit(create("/a"));
            engine.publish();
            return null;
        });
        nextTurn();
        assertThat(events).isEmpty();
        onLoop(() -> {
            view.catchUp();
            return null;
        });
        assertThat(events).containsExactly("event 1 while the tree is 0", "caught up at 1");
    }

    @Test
    void lazy_loop_wakes_to_release_deleted_data() throws Exception {
        List<String> paths = List.of("/a", "/b");
        onLoop(() -> {
            view.setEager(false);
            paths.forEach(path -> engine.commit(
                    Submission.ofServer(new Request.Create(path, new byte[900_000], Acl.OPEN, CreateMode.PERSISTENT))));
            engine.publish();
            return null;
        });
        nextTurn();
        onLoop(() -> {
            view.catchUp();
            paths.forEach(path -> engine.commit(Submission.ofServer(new Request.Delete(path, -1))));
            engine.publish();
            return null;
        });
        nextTurn();
        assertThat(events).endsWith("caught up at 4");
    }

    @Test
    void lazy_loop_wakes_for_its_own_submission_and_for_session_changes() throws Exception {
        onLoop(() -> {
            view.setEager(false);
            view.submit(create("/a"), c -> events.add("reply"));
            engine.publish();
            return null;
        });
        nextTurn();
        assertThat(events).contains("reply");
        events.clear();
        onLoop(() -> {
            engine.commit(Submission.ofServer(new Request.OpenSession(5, new byte[16], 1_000)));
            engine.commit(Submission.ofServer(new Request.AttachSession(5, new byte[16])));
            engine.publish();
            return null;
        });
        nextTurn();
        assertThat(events).hasSize(3);
    }

    @Test
    void lazy_loop_wakes_for_its_sync_batched_with_other_writes() throws Exception {
        onLoop(() -> {
            view.setEager(false);
            view.sync(() -> events.add("synced at " + view.tree().zxid()));
            engine.commit(create("/a"));
            engine.publish();
            return null;
        });
        nextTurn();
        assertThat(events).containsExactly("event 1 while the tree is 0", "synced at 1", "caught up at 1");
    }

    @Test
    void loop_that_becomes_eager_receives_pending_batches() throws Exception {
        onLoop(() -> {
            view.setEager(false);
            engine.commit(create("/a"));
            engine.publish();
            view.setEager(true);
            return null;
        });
        nextTurn();
        assertThat(events).containsExactly("event 1 while the tree is 0", "caught up at 1");
    }

    @Test
    void loop_that_falls_too_far_behind_resets_to_the_latest_tree() throws Exception {
        onLoop(() -> {
            for (int i = 0; i < 3 * WAITING_MAX; i++) {
                engine.commit(create("/n" + i));
                engine.publish();
            }
            return null;
        });
        nextTurn();
        assertThat(events).hasSize(WAITING_MAX + 2).endsWith("lost", "caught up at " + 3 * WAITING_MAX);
        events.clear();
        onLoop(() -> {
            engine.commit(create("/then"));
            engine.publish();
            view.catchUp();
            return null;
        });
        assertThat(events).containsExactly("event 31 while the tree is 30", "caught up at 31");
    }

    @Test
    void server_that_stops_serving_notifies_observers_and_rejects_submissions() throws Exception {
        Future<Committed> first = onLoop(() -> {
            Future<Committed> submitted = view.submit(create("/a"));
            engine.become(ScriptedEngine.looking());
            return submitted;
        });
        // The script commits this submission with the state change, so it succeeds. The next one fails.
        nextTurn();
        assertThat(first.succeeded()).isTrue();
        assertThat(events).endsWith("lost", "caught up at 1");
        Future<Committed> rejected = onLoop(() -> view.submit(create("/b")));
        assertThat(rejected.cause()).isInstanceOf(NotServingException.class);
        assertThat(((NotServingException) rejected.cause()).outcomeUnknown()).isFalse();
    }

    @Test
    void in_flight_writes_succeed_if_a_leader_is_elected_within_the_grace_period() throws Exception {
        Future<Committed> inFlight = onLoop(() -> view.submit(create("/a")));
        deliverState(ScriptedEngine.betweenLeaders());
        Future<Committed> duringElection = onLoop(() -> view.submit(create("/b")));
        assertThat(List.of(inFlight.isComplete(), duringElection.isComplete())).containsOnly(false);
        onLoop(() -> {
            engine.become(ScriptedEngine.serving(2));
            return null;
        });
        nextTurn();
        assertThat(List.of(inFlight.succeeded(), duringElection.succeeded())).containsOnly(true);
        assertThat(events).doesNotContain("lost");
    }

    @Test
    void in_flight_write_has_an_unknown_outcome_if_the_election_grace_expires() throws Exception {
        Future<Committed> inFlight = onLoop(() -> view.submit(create("/a")));
        deliverState(ScriptedEngine.betweenLeaders());
        deliverState(ScriptedEngine.looking());
        assertThat(events).contains("lost");
        assertThat(inFlight.cause()).isInstanceOf(NotServingException.class);
        assertThat(((NotServingException) inFlight.cause()).outcomeUnknown()).isTrue();
    }

    @Test
    void sync_completes_after_earlier_commits_and_fails_without_a_leader() throws Exception {
        onLoop(() -> {
            engine.commit(create("/a"));
            view.sync(() -> events.add("synced at " + view.tree().zxid()));
            engine.publish();
            view.catchUp();
            return null;
        });
        assertThat(events).containsExactly("event 1 while the tree is 0", "synced at 1", "caught up at 1");
        Future<DataTree> lost = onLoop(view::sync);
        onLoop(() -> {
            view.onBatch(new Batch(engine.tree(), List.of(), ScriptedEngine.looking()));
            view.catchUp();
            return null;
        });
        assertThat(lost.cause()).isInstanceOf(NotServingException.class);
    }

    @Test
    void full_engine_fails_requests_as_overloaded() throws Exception {
        engine.setCapacity(0);
        assertThat(onLoop(() -> view.submit(create("/a"))).cause()).isInstanceOf(OverloadedException.class);
        assertThat(onLoop(() -> view.submit(create("/a"), c -> {}))).isFalse();
        assertThat(onLoop(() -> view.sync()).cause()).isInstanceOf(OverloadedException.class);
    }

    @Test
    void detached_view_receives_no_events() throws Exception {
        onLoop(() -> {
            view.detach();
            events.clear();
            engine.commit(create("/a"));
            engine.publish();
            return null;
        });
        nextTurn();
        assertThat(events).isEmpty();
    }

    @Test
    void observer_exception_reports_a_loss_to_all_observers_and_the_view_catches_up() throws Exception {
        onLoop(() -> {
            view.addObserver(new LoopObserver() {
                @Override
                public void beforeReply(Committed committed) {
                    throw new IllegalStateException("a bug");
                }

                @Override
                public void onLost() {
                    events.add("the failing one is told too");
                }

                @Override
                public void onCaughtUp(ServerState state) {}
            });
            engine.commit(create("/a"));
            engine.publish();
            view.catchUp();
            return null;
        });
        assertThat(events).contains("lost", "the failing one is told too", "caught up at 1");
    }
}
