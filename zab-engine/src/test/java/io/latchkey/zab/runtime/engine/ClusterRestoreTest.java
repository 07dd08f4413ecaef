package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.InitialBackup;
import io.latchkey.zab.runtime.Waiting;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoredTreeFactory;
import io.latchkey.zab.tree.Submission;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster whose servers are configured to start from a backup. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("e2e")
class ClusterRestoreTest {
    private static final long EPOCH = 1_000;

    private final TestEnsemble cluster = new TestEnsemble(c -> new EngineConfig(
            c.zab(),
            2,
            c.sessionBucketTicks(),
            c.electionGraceTicks(),
            c.pendingMax(),
            c.pendingBytesMax(),
            c.snapshotTxns(),
            c.snapshotBytes(),
            c.snapshotsKept(),
            c.containerCheckTicks(),
            EngineConfig.SnapshotRates.DEFAULT));
    private final AtomicLong clock = new AtomicLong(EPOCH);
    private final OneZnode saved = new OneZnode("/saved");

    /** A backup of one znode, which is unreadable while the path is empty. */
    private final class OneZnode implements InitialBackup {
        volatile String path;

        OneZnode(String path) {
            this.path = path;
        }

        @Override
        public String version() {
            return path;
        }

        @Override
        public DataTree read() throws IOException {
            if (path.isEmpty()) {
                throw new IOException("the file is corrupt");
            }
            return new Preparer(List.of())
                    .prepare(DataTree.empty(), Zxid.of(7, 1), 0, 0, 0, Submission.ofServer(create(path)))
                    .applied()
                    .tree();
        }

        @Override
        public long nextEpoch(DataTree backup) {
            return clock.addAndGet(EPOCH);
        }

        @Override
        public DataTree restore(DataTree backup, long epoch) {
            return new RestoredTreeFactory(List.of()).of(backup, Zxid.of(epoch, 1), List.of());
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void restarted_replaced_and_added_servers_keep_later_writes() {
        start(1, 2, 3);
        write("/later");
        cluster.stop(3);
        cluster.replaceDisk(3);
        cluster.stop(2);
        cluster.start(3, new OneZnode(""));
        start(2, 4);

        assertAllHave("/saved", "/later");
    }

    @Test
    void empty_majority_waits_for_a_partitioned_survivor_and_then_names_it() {
        start(1, 2, 3);
        write("/later");
        for (int id = 1; id <= 3; id++) {
            cluster.stop(id);
        }
        cluster.replaceDisk(1);
        cluster.replaceDisk(2);
        cluster.network.cut(1, 3);
        cluster.network.cut(2, 3);
        start(1, 2, 3);
        awaitMessage(1, "cannot reach server 3");
        cluster.network.heal(3);

        awaitMessage(1, "server 3, which has the only copy");
        assertThat(Recorder.await(cluster.member(3).server().acceptedState().toCompletableFuture())
                        .replay()
                        .node("/later"))
                .isNotNull();
    }

    @Test
    void restore_waits_until_every_server_has_the_setting_and_the_same_valid_file() {
        start(1, 2);
        cluster.start(3);
        awaitMessage(1, "must also be set on server 3");
        cluster.stop(3);

        OneZnode other = new OneZnode("");
        cluster.start(3, other);
        awaitMessage(3, "the file is corrupt");
        awaitMessage(1, "valid backup file on server 3");
        other.path = "/other";
        awaitMessage(1, "differs from that on server 3");
        other.path = "/saved";

        assertAllHave("/saved");
    }

    /** Each digit is the number of durable steps that a server completed before the crash. */
    @ParameterizedTest
    @ValueSource(strings = {"100", "200", "310", "032", "333", "433", "430"})
    void restore_resumes_after_a_crash(String steps) throws IOException {
        for (int id = 1; id <= 3; id++) {
            crashAfter(id, steps.charAt(id - 1) - '0');
        }
        start(1, 2, 3);

        assertAllHave("/saved");
    }

    @Test
    void another_file_is_not_mixed_into_an_interrupted_restore() throws IOException {
        crashAfter(1, 3);
        saved.path = "/other";
        start(1, 2, 3);

        awaitMessage(2, "differs from the one already restored on server 1");
    }

    @Test
    void interrupted_restore_does_not_override_reattached_disks() throws IOException {
        cluster.start();
        write("/original");
        cluster.stop(3);
        cluster.replaceDisk(3);
        crashAfter(3, 3);
        start(3);

        awaitMessage(3, "to join it, empty this server's data directory");
        assertThat(cluster.requestUntilDone(cluster.member(1), create("/next"))
                        .tree()
                        .node("/original"))
                .isNotNull();
    }

    private void crashAfter(int id, int steps) throws IOException {
        DataTree tree = saved.restore(saved.read(), EPOCH);
        MemoryStorage disk = cluster.disk(id);
        disk.recover();
        if (steps >= 1) {
            disk.journal().append(new JournalRecord.Epochs(EPOCH, 0, DurableState.UNLABELLED));
        }
        if (steps >= 2) {
            disk.snapshots().write(tree.zxid(), out -> TreeFormat.write(tree, out));
        }
        if (steps >= 3) {
            disk.journal().append(new JournalRecord.Install(tree.zxid()));
        }
        if (steps >= 4) {
            disk.journal().append(new JournalRecord.Epochs(EPOCH, EPOCH, 0));
        }
        disk.journal().force();
    }

    private void start(int... ids) {
        for (int id : ids) {
            cluster.start(id, saved);
        }
    }

    private static Request create(String path) {
        return new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT);
    }

    /** Waits until the write has reached all servers. */
    private void write(String path) {
        cluster.awaitEqualTrees(
                cluster.requestUntilDone(cluster.member(1), create(path)).zxid());
    }

    private void assertAllHave(String... paths) {
        write("/last");
        cluster.forEach(member ->
                assertThat(paths).allMatch(path -> member.recorder().tree().node(path) != null));
    }

    private void awaitMessage(int id, String text) {
        ReplicatedServer server = cluster.member(id).server();
        Waiting.until(() -> server.status().state().serving()
                || String.valueOf(server.status().waitsFor()).contains(text));
        assertThat(server.status().state().serving())
                .as("serving instead of: %s", text)
                .isFalse();
    }
}
