package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.Waiting;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers with real disks, of which several are damaged. */
class LostProposalsTest {
    private static final int WRITES = 30;
    /** So that some hundred fill more than a segment. */
    private static final String LONG = "x".repeat(4_000);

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
    void servers_damaged_in_different_places_help_each_other() throws IOException {
        writeAndStopAll();
        damage(1, "/w-10");
        damage(2, "/w-20");
        damage(3, "/w-15");
        damage(3, "/w-16");
        for (int id = 1; id <= 3; id++) {
            ensemble.start(id);
        }
        assertAllIsThere();
        assertNothingIsSetAside();
    }

    /** Two have lost a proposal that the third has a snapshot of, and would need no more if it served. */
    @Test
    void one_that_does_not_serve_yet_gives_what_its_snapshot_covers() throws IOException {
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
        for (int i = 0; i < 2; i++) { // what is at the very end would pass for torn
            last = leader.recorder().request(leader.server(), Requests.create("/end-" + i, "x"));
        }
        ensemble.awaitEqualTrees(last.zxid());
        for (int id = 1; id <= 3; id++) {
            ensemble.stop(id);
        }
        damage(1, covered);
        damage(2, covered);
        for (int id = 3; id >= 1; id--) {
            ensemble.start(id);
        }
        Committed again = ensemble.requestUntilDone(ensemble.member(1), Requests.create("/afterwards", ""));
        ensemble.awaitEqualTrees(again.zxid());
        assertThat(ensemble.member(1).recorder().tree().node(covered)).isNotNull();
        assertNothingIsSetAside();
    }

    /** Its figures are renewed with each tick. */
    private static void awaitStatusAt(TestEnsemble.Member member, long zxid) {
        Waiting.until(() -> member.server().status().committedZxid() >= zxid);
    }

    private long snapshotOf(int id) {
        return ensemble.member(id).server().status().lastSnapshotZxid();
    }

    @Test
    void what_all_have_lost_stops_all_and_they_say_so() throws IOException {
        writeAndStopAll();
        for (int id = 1; id <= 3; id++) {
            damage(id, "/w-10");
            ensemble.start(id);
        }
        awaitWaitsFor(1, "servers [2, 3] do not have proposal 1:11, which server 1 has lost.");
        awaitWaitsFor(2, "servers [1, 3] do not have proposal 1:11, which server 2 has lost.");
        awaitWaitsFor(3, "servers [1, 2] do not have proposal 1:11, which server 3 has lost.");
        ensemble.forEach(
                member -> assertThat(member.server().status().state().serving()).isFalse());
        assertNothingIsSetAside();
    }

    private void awaitWaitsFor(int id, String expected) {
        String waitsFor = "";
        while (waitsFor == null || !waitsFor.startsWith(expected)) {
            waitsFor = ensemble.member(id).server().status().waitsFor();
        }
    }

    @Test
    void one_that_is_damaged_while_the_others_serve_gets_it_back_and_keeps_its_vote() throws IOException {
        ensemble.start();
        write();
        int damaged = ensemble.follower().id();
        ensemble.stop(damaged);
        damage(damaged, "/w-10");
        ensemble.start(damaged);
        assertAllIsThere();
        assertNothingIsSetAside();
        ensemble.stop(damaged == 3 ? 2 : 3); // now it is needed for the quorum
        TestEnsemble.Member member = ensemble.member(damaged);
        ensemble.requestUntilDone(member, Requests.create("/with-it", ""));
    }

    @Test
    void what_the_others_have_in_memory_no_more_comes_from_their_journals() throws IOException {
        ensemble = ensemble(LostProposalsTest::withoutHistory);
        ensemble.start();
        write();
        int damaged = ensemble.follower().id();
        ensemble.stop(damaged);
        damage(damaged, "/w-10");
        ensemble.start(damaged);
        assertAllIsThere();
        assertNothingIsSetAside();
    }

    private static EngineConfig withoutHistory(EngineConfig usual) {
        ZabConfig zab = usual.zab();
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
                usual.tickMs(),
                usual.sessionBucketTicks(),
                usual.electionGraceTicks(),
                usual.pendingMax(),
                usual.pendingBytesMax(),
                usual.snapshotTxns(),
                usual.snapshotBytes(),
                usual.snapshotsKept(),
                usual.containerCheckTicks());
    }

    @Test
    void one_whom_the_others_can_t_help_starts_with_an_empty_disk() throws IOException {
        ensemble = ensemble(config -> TestEnsemble.withSnapshots(config, 50));
        ensemble.start();
        write();
        int damaged = ensemble.follower().id();
        ensemble.stop(damaged);
        damage(damaged, "/w-10");
        Committed last = null;
        for (int i = 0; i < 300; i++) {
            TestEnsemble.Member member = ensemble.leader();
            last = member.recorder().request(member.server(), Requests.create("/more-" + i, LONG));
        }
        ensemble.start(damaged);
        ensemble.awaitEqualTrees(last.zxid());
        assertThat(data(damaged).resolve("damaged-1/reason.txt")).content().contains("the journal is corrupt");
    }

    @Test
    void so_does_one_whose_peers_can_t_be_asked() throws IOException {
        writeAndStopAll();
        ensemble.network.speak(PeerTransport.REPAIR_VERSION - 1);
        damage(1, "/w-10");
        for (int id = 1; id <= 3; id++) {
            ensemble.start(id);
        }
        assertAllIsThere();
        assertThat(data(1).resolve("damaged-1")).isDirectory();
    }

    @Test
    void a_server_that_waits_can_be_stopped() throws IOException {
        writeAndStopAll();
        damage(1, "/w-10");
        TestEnsemble.Member member = ensemble.start(1);
        assertThat(member.server().status().waitsFor()).contains("the journal is corrupt");
        assertThat(member.recorder().batches()).isEmpty();
        ensemble.stop(1);
        assertThat(member.fatal()).isNotDone();
        assertNothingIsSetAside();
    }

    // ---- what they share

    private void writeAndStopAll() {
        ensemble.start();
        write();
        for (int id = 1; id <= 3; id++) {
            ensemble.stop(id);
        }
    }

    /** Each is on the disks of all when this returns. */
    private void write() {
        TestEnsemble.Member leader = ensemble.leader();
        Committed last = null;
        for (int i = 0; i < WRITES; i++) {
            last = leader.recorder().request(leader.server(), Requests.create("/w-" + i, "x"));
        }
        ensemble.awaitEqualTrees(last.zxid());
    }

    private void assertAllIsThere() {
        Committed again = ensemble.requestUntilDone(ensemble.member(1), Requests.create("/afterwards", ""));
        ensemble.awaitEqualTrees(again.zxid());
        ensemble.forEach(member -> {
            for (int i = 0; i < WRITES; i++) {
                assertThat(member.recorder().tree().node("/w-" + i)).isNotNull();
            }
        });
    }

    private void assertNothingIsSetAside() {
        for (int id = 1; id <= 3; id++) {
            assertThat(data(id).resolve("damaged-1")).doesNotExist();
        }
    }

    /** A bit of the transaction that creates this znode. */
    private void damage(int id, String path) throws IOException {
        List<Path> segments;
        try (Stream<Path> files = Files.list(data(id).resolve("journal"))) {
            segments =
                    files.filter(f -> f.toString().matches(".*[.](cq4|sealed)")).toList();
        }
        int damaged = 0;
        for (Path segment : segments) {
            byte[] bytes = Files.readAllBytes(segment);
            int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(path);
            if (at >= 0) {
                bytes[at] ^= 1;
                Files.write(segment, bytes);
                damaged++;
            }
        }
        assertThat(damaged).isEqualTo(1);
    }
}
