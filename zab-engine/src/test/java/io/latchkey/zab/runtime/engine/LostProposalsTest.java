package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.Waiting;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers on real disks, with corrupt journals on several of them. */
@Tag("e2e")
class LostProposalsTest {
    private static final int WRITES = 30;
    /** Large enough that a few hundred writes fill more than one segment. */
    private static final String LARGE_VALUE = "x".repeat(4_000);

    @TempDir
    private Path root;

    private TestEnsemble ensemble = ensemble(UnaryOperator.identity());

    private TestEnsemble ensemble(UnaryOperator<EngineConfig> tuning) {
        return new TestEnsemble(tuning, TestEnsemble::ticker, this::open);
    }

    private Storage open(int id) {
        Path dir = data(id);
        try {
            return DiskStorage.open(new DiskConfig(dir, dir, 1 << 18, 8 << 10, true, 0));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path data(int id) {
        return root.resolve("server-" + id);
    }

    @AfterEach
    void close() {
        ensemble.close();
    }

    @Test
    void servers_with_different_corrupt_proposals_repair_each_other() throws IOException {
        writeAndStopAll();
        corrupt(1, "/w-10");
        corrupt(2, "/w-20");
        corrupt(3, "/w-15");
        corrupt(3, "/w-16");
        for (int id = 1; id <= 3; id++) {
            ensemble.start(id);
        }
        assertAllWritesPresent();
        assertNothingQuarantined();
    }

    /** Two servers have lost a proposal that the third has in a snapshot, and would discard once it serves. */
    @Test
    void starting_server_supplies_proposals_that_its_snapshot_covers() throws IOException {
        ensemble = ensemble(config -> config.zab().self() == 3 ? TestEnsemble.withSnapshots(config, 12) : config);
        ensemble.start();
        TestEnsemble.Member leader = ensemble.leader();
        int writes = 0;
        while (snapshotOf(3) == 0) {
            Committed write = leader.recorder().request(leader.server(), Requests.create("/w-" + writes++, "x"));
            ensemble.forEach(member -> awaitStatusAt(member, write.zxid()));
        }
        String covered = "/w-" + (Zxid.counter(snapshotOf(3)) - 1);
        Committed last = null;
        for (int i = 0; i < 2; i++) { // corruption at the very end would look like a torn write
            last = leader.recorder().request(leader.server(), Requests.create("/end-" + i, "x"));
        }
        ensemble.awaitEqualTrees(last.zxid());
        for (int id = 1; id <= 3; id++) {
            ensemble.stop(id);
        }
        corrupt(1, covered);
        corrupt(2, covered);
        for (int id = 3; id >= 1; id--) {
            ensemble.start(id);
        }
        Committed again = ensemble.requestUntilDone(ensemble.member(1), Requests.create("/afterwards", ""));
        ensemble.awaitEqualTrees(again.zxid());
        assertThat(ensemble.member(1).recorder().tree().node(covered)).isNotNull();
        assertNothingQuarantined();
    }

    /** The status is refreshed on each tick. */
    private static void awaitStatusAt(TestEnsemble.Member member, long zxid) {
        Waiting.until(() -> member.server().status().committedZxid() >= zxid);
    }

    private long snapshotOf(int id) {
        return ensemble.member(id).server().status().lastSnapshotZxid();
    }

    @Test
    void proposal_lost_on_all_servers_blocks_startup_with_a_reason() throws IOException {
        writeAndStopAll();
        for (int id = 1; id <= 3; id++) {
            corrupt(id, "/w-10");
            ensemble.start(id);
        }
        awaitWaitsFor(1, "servers [2, 3] do not have proposal 1:11, which server 1 has lost.");
        awaitWaitsFor(2, "servers [1, 3] do not have proposal 1:11, which server 2 has lost.");
        awaitWaitsFor(3, "servers [1, 2] do not have proposal 1:11, which server 3 has lost.");
        ensemble.forEach(
                member -> assertThat(member.server().status().state().serving()).isFalse());
        assertNothingQuarantined();
    }

    private void awaitWaitsFor(int id, String expected) {
        Waiting.until(() -> {
            String waitsFor = ensemble.member(id).server().status().waitsFor();
            return waitsFor != null && waitsFor.startsWith(expected);
        });
    }

    @Test
    void corrupt_follower_is_repaired_by_running_peers_and_keeps_its_vote() throws IOException {
        ensemble.start();
        write();
        int corrupted = ensemble.follower().id();
        ensemble.stop(corrupted);
        corrupt(corrupted, "/w-10");
        ensemble.start(corrupted);
        assertAllWritesPresent();
        assertNothingQuarantined();
        ensemble.stop(corrupted == 3 ? 2 : 3); // the repaired server is now required for a quorum
        TestEnsemble.Member member = ensemble.member(corrupted);
        ensemble.requestUntilDone(member, Requests.create("/with-it", ""));
    }

    @Test
    void proposals_evicted_from_memory_are_fetched_from_peer_journals() throws IOException {
        ensemble = ensemble(LostProposalsTest::withoutHistory);
        ensemble.start();
        write();
        int corrupted = ensemble.follower().id();
        ensemble.stop(corrupted);
        corrupt(corrupted, "/w-10");
        ensemble.start(corrupted);
        assertAllWritesPresent();
        assertNothingQuarantined();
    }

    private static EngineConfig withoutHistory(EngineConfig base) {
        ZabConfig zab = base.zab();
        ZabConfig none = new ZabConfig(
                zab.self(),
                zab.quorum(),
                zab.electionQuietTicks(),
                zab.discoveryLimitTicks(),
                zab.initLimitTicks(),
                zab.syncLimitTicks(),
                zab.historyKeep(),
                0,
                zab.epochTxnsMax(),
                zab.epochStart());
        return new EngineConfig(
                none,
                base.tickMs(),
                base.sessionBucketTicks(),
                base.electionGraceTicks(),
                base.pendingMax(),
                base.pendingBytesMax(),
                base.snapshotTxns(),
                base.snapshotBytes(),
                base.snapshotsKept(),
                base.containerCheckTicks(),
                EngineConfig.SnapshotRates.DEFAULT);
    }

    @Test
    void journal_is_quarantined_if_peers_have_purged_the_lost_proposal() throws IOException {
        ensemble = ensemble(config -> TestEnsemble.withSnapshots(config, 50));
        ensemble.start();
        write();
        int corrupted = ensemble.follower().id();
        ensemble.stop(corrupted);
        corrupt(corrupted, "/w-10");
        Committed last = null;
        // Snapshots and purges run in the background, so a slow machine needs more writes.
        for (int i = 0; i < 300 || anotherJournalMayContain(corrupted, "/w-10"); i++) {
            TestEnsemble.Member member = ensemble.leader();
            last = member.recorder().request(member.server(), Requests.create("/more-" + i, LARGE_VALUE));
        }
        ensemble.start(corrupted);
        ensemble.awaitEqualTrees(last.zxid());
        assertThat(data(corrupted).resolve("damaged-1/reason.txt")).content().contains("the journal is corrupt");
    }

    private boolean anotherJournalMayContain(int id, String path) throws IOException {
        for (int peer = 1; peer <= 3; peer++) {
            for (Path segment : peer == id ? List.<Path>of() : segments(peer)) {
                try {
                    if (Files.readString(segment, StandardCharsets.ISO_8859_1).contains(path)) {
                        return true;
                    }
                } catch (NoSuchFileException renamedOrPurged) {
                    return true;
                }
            }
        }
        return false;
    }

    @Test
    void server_waiting_for_repair_can_be_stopped() throws IOException {
        writeAndStopAll();
        corrupt(1, "/w-10");
        TestEnsemble.Member member = ensemble.start(1);
        assertThat(member.server().status().waitsFor()).contains("the journal is corrupt");
        assertThat(member.recorder().batches()).isEmpty();
        ensemble.stop(1);
        assertThat(member.fatal()).isNotDone();
        assertNothingQuarantined();
    }

    // ---- helpers

    private void writeAndStopAll() {
        ensemble.start();
        write();
        for (int id = 1; id <= 3; id++) {
            ensemble.stop(id);
        }
    }

    /** When this returns, every write is on all disks. */
    private void write() {
        TestEnsemble.Member leader = ensemble.leader();
        Committed last = null;
        for (int i = 0; i < WRITES; i++) {
            last = leader.recorder().request(leader.server(), Requests.create("/w-" + i, "x"));
        }
        ensemble.awaitEqualTrees(last.zxid());
    }

    private void assertAllWritesPresent() {
        Committed again = ensemble.requestUntilDone(ensemble.member(1), Requests.create("/afterwards", ""));
        ensemble.awaitEqualTrees(again.zxid());
        ensemble.forEach(member -> {
            for (int i = 0; i < WRITES; i++) {
                assertThat(member.recorder().tree().node("/w-" + i)).isNotNull();
            }
        });
    }

    private void assertNothingQuarantined() {
        for (int id = 1; id <= 3; id++) {
            assertThat(data(id).resolve("damaged-1")).doesNotExist();
        }
    }

    /** Flips one bit in the transaction that creates this znode. */
    private List<Path> segments(int id) throws IOException {
        try (Stream<Path> files = Files.list(data(id).resolve("journal"))) {
            return files.filter(f -> f.toString().matches(".*[.](cq4|sealed)")).toList();
        }
    }

    private void corrupt(int id, String path) throws IOException {
        int corrupted = 0;
        for (Path segment : segments(id)) {
            byte[] bytes = Files.readAllBytes(segment);
            int offset = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(path);
            if (offset >= 0) {
                bytes[offset] ^= 1;
                Files.write(segment, bytes);
                corrupted++;
            }
        }
        assertThat(corrupted).isEqualTo(1);
    }
}
