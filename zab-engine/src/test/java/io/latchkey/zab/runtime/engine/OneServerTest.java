package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OneServerTest {
    private final MemoryStorage disk = MemoryStorage.empty();
    private final Recorder recorder = new Recorder();
    private ReplicatedServer server = newServer();

    private ReplicatedServer newServer() {
        EngineConfig config = EngineConfig.of(ZabConfig.of(1, QuorumConfig.majorityOf(1)));
        return ReplicatedServer.create(config, disk, PeerTransport.none(), List.of(), problem -> {
            throw new AssertionError(problem);
        });
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void start() {
        server.subscribe(recorder);
        server.start();
        recorder.awaitServing();
    }

    @Test
    void write_result_carries_the_tree_that_contains_the_write() {
        start();
        Committed created = recorder.request(server, Requests.create("/a", "x"));
        assertThat(created.result()).isInstanceOf(Result.Created.class);
        assertThat(created.tree().node("/a")).isNotNull();
        assertThat(created.tree().zxid()).isEqualTo(created.zxid());
        assertThat(recorder.tree()).isSameAs(created.tree());
    }

    @Test
    void server_reports_serving_only_after_its_subscribers_know() {
        CompletableFuture<Boolean> duringNotification = new CompletableFuture<>();
        server.subscribe(batch -> {
            if (batch.state().serving()) {
                duringNotification.complete(server.isServing());
            }
        });
        start();
        recorder.request(server, Requests.create("/a", "x"));

        assertThat(duringNotification).isCompletedWithValue(false);
        assertThat(server.isServing()).isTrue();
        server.close();
        assertThat(server.isServing()).isFalse();
    }

    @Test
    void failed_request_returns_its_error_code() {
        start();
        Committed failed = recorder.request(server, Requests.set("/none", "x"));
        assertThat(failed.result()).isEqualTo(new Result.Failed(ErrorCode.NO_NODE));
    }

    @Test
    void pipelined_writes_are_committed_in_submission_order() {
        start();
        recorder.request(server, Requests.create("/a", "0"));
        List<CompletableFuture<Committed>> responses = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            responses.add(recorder.submit(server, Submission.ofServer(Requests.set("/a", "" + i))));
        }
        long last = 0;
        for (int i = 0; i < responses.size(); i++) {
            Committed committed = Recorder.await(responses.get(i));
            assertThat(committed.zxid()).isGreaterThan(last);
            assertThat(((Result.Updated) committed.result()).stat().version()).isEqualTo(i + 1);
            last = committed.zxid();
        }
    }

    @Test
    void clean_restart_recovers_the_same_tree() {
        start();
        recorder.request(server, Requests.create("/a", "x"));
        Committed last = recorder.request(server, Requests.set("/a", "y"));
        server.close();

        server = newServer();
        Recorder second = new Recorder();
        server.subscribe(second);
        server.start();
        second.awaitServing();
        assertThat(second.tree().digest()).isEqualTo(last.tree().digest());
        assertThat(second.tree().zxid()).isEqualTo(last.zxid());
        assertThat(second.request(server, Requests.set("/a", "z")).zxid()).isGreaterThan(last.zxid());
    }

    @Test
    void late_subscriber_first_receives_the_current_state() {
        start();
        Committed created = recorder.request(server, Requests.create("/a", "x"));
        Recorder late = new Recorder();
        server.subscribe(late);
        Batch first = late.awaitServing();
        assertThat(first.tree()).isSameAs(created.tree());
        assertThat(first.committed()).isEmpty();
        assertThat(first.state().leading()).isTrue();
    }

    @Test
    void subscriber_receives_no_commits_after_unsubscribe() {
        start();
        Recorder subscriber = new Recorder();
        server.subscribe(subscriber);
        subscriber.awaitServing();
        server.unsubscribe(subscriber);
        recorder.request(server, Requests.create("/a", "x"));
        assertThat(subscriber.committed()).isEmpty();
    }

    @Test
    void immediate_unsubscribe_after_subscribe_receives_no_commits() {
        start();
        for (int i = 0; i < 100; i++) {
            Recorder subscriber = new Recorder();
            server.subscribe(subscriber);
            server.unsubscribe(subscriber);
            recorder.request(server, new Request.Sync());
            assertThat(subscriber.committed()).isEmpty();
        }
    }

    @Test
    void closed_server_reports_not_serving_and_rejects_submissions() {
        start();
        server.close();
        server.close();
        assertThat(recorder.awaitBatch(batch -> !batch.state().serving())
                        .state()
                        .leader())
                .isEqualTo(-1);
        assertThat(recorder.trySubmit(server, Submission.ofServer(new Request.Sync())))
                .isNull();
        assertThatThrownBy(server::start).isInstanceOf(IllegalStateException.class);
        Recorder late = new Recorder();
        server.subscribe(late);
        assertThat(late.batches()).hasSize(1);
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("latchkey-"));
    }

    @Test
    void server_rejects_submissions_before_it_is_started() {
        assertThat(recorder.trySubmit(server, Submission.ofServer(new Request.Sync())))
                .isNull();
        assertThat(server.status().state().serving()).isFalse();
    }
}
