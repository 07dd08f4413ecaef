package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Message;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.Waiting;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.KnownCommits;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.storage.ServerIdentity;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoreMarker;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Server 2 returns with a disk that keeps its vote, but lacks a committed write. */
class ConflictingHistoryTest {
    private final TestEnsemble ensemble = new TestEnsemble(config -> TestEnsemble.withSnapshots(config, 20));

    @AfterEach
    void close() {
        ensemble.close();
    }

    @Test
    void restarted_server_rejects_a_truncation_of_its_commit() throws IOException {
        long zxid = continueWithoutCommittedWrite();
        assertKeeps(zxid);
    }

    @Test
    void restarted_server_rejects_a_snapshot_that_skips_its_commit() throws IOException {
        long zxid = continueWithoutCommittedWrite();
        awaitSnapshotsAfter(zxid, 2, 3);
        assertKeeps(zxid);
    }

    @Test
    void restored_server_is_not_followed_by_data_without_a_cluster_id() throws IOException {
        commitWithoutServer3();
        ensemble.disk(1).identities().store(ServerIdentity.NONE);
        ensemble.disk(3).identities().store(ServerIdentity.NONE);
        replaceDiskOfServer2(1 + RestoreMarker.EPOCHS_AHEAD);
        ensemble.start(2);
        ensemble.start(3);
        assertThat(awaitConflict(3)).contains("the data of server 2 was restored");

        ensemble.start(1);
        assertThat(ensemble.requestUntilDone(ensemble.member(3), new Request.Sync())
                        .tree()
                        .node("/kept"))
                .isNotNull();
        assertThat(ensemble.member(2).server().isServing()).isFalse();
    }

    @Test
    void history_that_reuses_a_zxid_is_rejected() throws IOException {
        commitWithoutServer3();
        DurableState intact = ensemble.disk(1).recover();
        Proposal first = intact.log().get(0);
        replaceDiskOfServer2(intact.acceptedEpoch());
        ensemble.disk(2)
                .identities()
                .store(KnownCommits.NONE.withProposalAfter(Zxid.NONE, new Proposal(first.zxid(), new byte[1])));
        ensemble.start(1);
        ensemble.start(2);
        assertThat(awaitConflict(1)).contains("transaction " + Zxid.toString(first.zxid()) + " differs");
    }

    @Test
    void data_without_an_identity_joins_only_a_running_cluster() throws IOException {
        commitWithoutServer3();
        replaceDiskOfServer2(1);
        ensemble.start(2);
        ensemble.start(3);
        assertThat(awaitConflict(3)).contains("has no cluster ID");

        ensemble.start(1);
        assertThat(ensemble.requestUntilDone(ensemble.member(2), new Request.Sync())
                        .tree()
                        .node("/kept"))
                .isNotNull();
    }

    @Test
    void interrupted_synchronization_of_an_empty_disk_does_not_hide_a_lost_quorum() {
        long zxid = commitWithoutServer3();
        ensemble.start(1);
        ensemble.start(3);
        awaitSnapshotsAfter(zxid, 1, 3);
        AtomicBoolean interrupted = new AtomicBoolean();
        ensemble.network.tap((from, to, frame) -> {
            if (from == 2
                    && PeerCodec.decode(frame) instanceof PeerFrame.CoreMessage core
                    && core.message() instanceof Message.Ack) { // The leader would otherwise readmit server 2.
                ensemble.network.isolate(2);
                interrupted.set(true);
            }
        });
        ensemble.replaceDisk(2);
        ensemble.start(2);
        Waiting.until(interrupted::get);
        ensemble.kill(1);
        ensemble.kill(3);
        ensemble.replaceDisk(3);
        ensemble.network.heal(2);

        ensemble.start(3);
        ReplicatedServer survivor = ensemble.start(1).server();
        Waiting.until(() -> survivor.dataConflict() != null || survivor.isQuorumLost());
        assertThat(survivor.dataConflict()).isNull();
    }

    private long commitWithoutServer3() {
        ensemble.start();
        Waiting.until(() -> ensemble.disk(3).identities().identity().cluster() != 0);
        ensemble.kill(3);
        long zxid = ensemble.requestUntilDone(ensemble.member(1), Requests.create("/kept", ""))
                .zxid();
        Waiting.until(() -> ensemble.disk(1).identities().commits().zxid() >= zxid);
        ensemble.kill(1);
        ensemble.kill(2);
        return zxid;
    }

    private long continueWithoutCommittedWrite() throws IOException {
        long zxid = commitWithoutServer3();
        ServerIdentity own = ensemble.disk(2).identities().identity();
        replaceDiskOfServer2(ensemble.disk(1).recover().acceptedEpoch());
        ensemble.disk(2).identities().store(own);
        ensemble.start(2);
        ensemble.requestUntilDone(ensemble.start(3), new Request.Sync());
        return zxid;
    }

    private void awaitSnapshotsAfter(long zxid, int... ids) {
        Waiting.until(() -> {
            ensemble.requestUntilDone(ensemble.member(3), new Request.Sync());
            return IntStream.of(ids)
                    .allMatch(id -> ensemble.member(id).server().status().lastSnapshotZxid() > zxid);
        });
    }

    private void replaceDiskOfServer2(long epoch) throws IOException {
        ensemble.replaceDisk(2);
        MemoryStorage disk = ensemble.disk(2);
        disk.recover();
        disk.journal().append(new JournalRecord.Epochs(epoch, epoch, 0));
        disk.journal().force();
    }

    private void assertKeeps(long zxid) throws IOException {
        ensemble.start(1);
        assertThat(awaitConflict(1)).contains("lacks transaction " + Zxid.toString(zxid));
        ensemble.kill(1);
        assertThat(ensemble.disk(1).recover().log()).extracting(Proposal::zxid).contains(zxid);
    }

    private String awaitConflict(int id) {
        ReplicatedServer server = ensemble.member(id).server();
        Waiting.until(() -> server.dataConflict() != null || server.isServing());
        assertThat(server.isServing()).isFalse();
        return server.dataConflict();
    }
}
