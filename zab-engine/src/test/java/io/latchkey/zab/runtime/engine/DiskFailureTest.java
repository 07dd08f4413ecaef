package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.StateDivergenceException;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.storage.Journal;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskFailureTest {
    private static final Submission SYNC = Submission.ofServer(new Request.Sync());

    private final FaultyStorage storage = new FaultyStorage();
    private SingleServer single = new SingleServer(SingleServer.CONFIG, storage);

    @AfterEach
    void close() {
        storage.forceGate.countDown();
        single.close();
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("latchkey-"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failed_append_or_fsync_stops_the_server_and_is_never_retried(boolean append) {
        single.serve();
        single.request(Requests.create("/a", "x"));
        if (append) {
            storage.failAppend = true;
        } else {
            storage.failForce = true;
        }
        CompletableFuture<Committed> response = single.recorder.submit(single.server, SYNC);
        single.recorder.awaitBatch(batch -> !batch.state().serving());
        assertThat(response).isCompletedExceptionally();
        int forces = storage.forces.get();
        storage.failAppend = false;
        storage.failForce = false;
        assertThat(single.recorder.trySubmit(single.server, SYNC)).isNull();
        single.close();
        assertThat(storage.forces).hasValue(forces);
        assertThat(single.fatal).hasSize(1);
        assertThat(single.fatal.get(0)).isInstanceOf(IOException.class);
    }

    @Test
    void fatal_error_handler_may_close_the_server() {
        List<Throwable> reported = new ArrayList<>();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        Recorder recorder = new Recorder();
        ReplicatedServer[] server = new ReplicatedServer[1];
        server[0] = ReplicatedServer.create(SingleServer.CONFIG, storage, PeerTransport.none(), List.of(), problem -> {
            reported.add(problem);
            server[0].close();
            closed.complete(null);
        });
        server[0].subscribe(recorder);
        server[0].start();
        recorder.awaitServing();
        storage.failForce = true;
        recorder.submit(server[0], SYNC);
        Recorder.await(closed);
        server[0].close();
        assertThat(reported).hasSize(1);
    }

    @Test
    void close_may_race_with_a_fatal_disk_error() {
        single.serve();
        storage.failForce = true;
        single.recorder.submit(single.server, SYNC);
        single.close(); // races with the engine's failure handling
        assertThat(single.server.status().state().serving()).isFalse();
    }

    @Test
    void digest_mismatch_stops_the_replica() throws IOException {
        storage.disk.recover();
        Journal journal = storage.disk.journal();
        journal.append(new JournalRecord.Epochs(1, 1, 0));
        byte[] wrong = TxnFormat.encode(new TxnRecord(1, 0, 0, 5, 4711, new Txn.Noop()));
        journal.append(new JournalRecord.Append(new Proposal(Zxid.of(1, 1), wrong)));
        storage.disk.close();

        single.start();
        assertThat(Recorder.await(single.stopped)).isInstanceOf(StateDivergenceException.class);
        single.close();
        assertThat(single.fatal).hasSize(1);
        assertThat(single.recorder.batches()).noneMatch(batch -> batch.state().serving());
    }

    @Test
    void submissions_queue_up_to_the_limit_during_an_fsync_and_are_group_committed() throws Exception {
        EngineConfig small = new EngineConfig(
                SingleServer.CONFIG.zab(),
                10,
                1,
                0,
                50,
                1 << 20,
                100_000,
                1 << 28,
                3,
                5,
                EngineConfig.SnapshotRates.DEFAULT);
        single.close();
        single = new SingleServer(small, storage).serve();
        single.request(Requests.create("/a", "x"));
        storage.forceGate = new CountDownLatch(1);
        int before = storage.forces.get();
        List<CompletableFuture<Committed>> responses = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            responses.add(single.recorder.submit(single.server, Submission.ofServer(Requests.set("/a", "" + i))));
        }
        assertThat(single.recorder.trySubmit(single.server, SYNC)).isNull();
        storage.forceGate.countDown();
        responses.forEach(Recorder::await);
        assertThat(storage.forces.get() - before).isLessThan(50);
        Recorder.await(single.recorder.submit(single.server, SYNC));
        assertThat(single.server.status().pending()).isLessThanOrEqualTo(50);
    }

    @Test
    void failed_snapshot_is_retried_and_the_journal_is_not_purged_until_then() {
        EngineConfig frequentSnapshots = new EngineConfig(
                SingleServer.CONFIG.zab(),
                10,
                1,
                0,
                1_000,
                64 << 20,
                20,
                1 << 28,
                2,
                5,
                EngineConfig.SnapshotRates.DEFAULT);
        single.close();
        storage.snapshotsToFail.set(1);
        single = new SingleServer(frequentSnapshots, storage).serve();
        single.request(Requests.create("/a", "x"));
        for (int i = 0; i < 19; i++) {
            single.request(Requests.set("/a", "" + i));
        }
        assertThat(storage.snapshotsWritten).hasValue(0);
        assertThat(storage.purgedTo).isZero();
        while (single.server.status().lastSnapshotZxid() == 0) { // the retry needs only ticks
            single.tick(1);
        }
        assertThat(storage.snapshotsToFail).hasValue(0);
        assertThat(storage.snapshotsWritten).hasPositiveValue();
        assertThat(single.fatal).isEmpty();
        single.request(Requests.set("/a", "last"));
    }

    @Test
    void restart_after_snapshots_and_purging_recovers_the_same_tree() throws IOException {
        EngineConfig frequentSnapshots = new EngineConfig(
                TestEnsemble.withHistoryKeep(SingleServer.CONFIG.zab(), 5),
                10,
                1,
                0,
                1_000,
                64 << 20,
                20,
                1 << 28,
                2,
                5,
                EngineConfig.SnapshotRates.DEFAULT);
        single.close();
        single = new SingleServer(frequentSnapshots, storage).serve();
        single.request(Requests.create("/a", "x"));
        Committed last = single.request(Requests.set("/a", "y"));
        for (int i = 0; i < 200; i++) {
            last = single.request(Requests.set("/a", "" + i));
        }
        while (storage.purgedTo == 0) {
            last = single.request(Requests.set("/a", "more"));
        }
        single.close();
        assertThat(storage.disk.snapshots().list()).hasSizeLessThanOrEqualTo(3);
        single = new SingleServer(frequentSnapshots, storage).serve();
        assertThat(single.recorder.tree().digest()).isEqualTo(last.tree().digest());
        assertThat(single.server.status().lastSnapshotZxid()).isPositive();
    }

    @Test
    void unreadable_storage_fails_the_start() {
        storage.failRecover = true;
        assertThatThrownBy(single.server::start)
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("the disk is on fire");
        single.close();
        assertThat(single.recorder.trySubmit(single.server, SYNC)).isNull();
    }

    @Test
    void corrupt_snapshot_fails_the_start_and_reports_its_zxid() throws IOException {
        storage.disk.recover();
        storage.disk.snapshots().write(Zxid.of(1, 5), out -> out.write(new byte[] {1, 2, 3}));
        storage.disk.close();
        assertThatThrownBy(single.server::start)
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("1:5");
    }
}
