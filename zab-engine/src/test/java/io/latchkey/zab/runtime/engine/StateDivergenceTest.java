package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.StateDivergenceException;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.storage.CorruptDataException;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.TestNodeSpec;
import io.latchkey.zab.tree.TreeLoader;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A replica whose tree differs from the leader's must detect it, report the zxid, and resynchronize. */
class StateDivergenceTest {
    private final TestEnsemble ensemble = new TestEnsemble(config -> config);

    @AfterEach
    void close() {
        ensemble.close();
    }

    /** Returns a valid tree at this zxid, with one znode and one session, that no server of the cluster has. */
    private static DataTree divergentTree(long zxid) {
        try {
            return loader(zxid).finish(0);
        } catch (IllegalArgumentException e) { // the message contains the computed digest
            String text = String.valueOf(e.getMessage());
            return loader(zxid).finish(Long.parseUnsignedLong(text.replaceFirst("^the digest is (\\w+),.*", "$1"), 16));
        }
    }

    private static TreeLoader loader(long zxid) {
        TreeLoader loader = TestNodeSpec.loader(zxid);
        loader.session(new Session(5, new byte[16], 1_000, 1));
        Stat stat = new Stat(0, 0, 0, 0, 7, 0, 0, 0, 0, 0, 0);
        loader.node("", new TestNodeSpec(new byte[0], Acl.OPEN, NodeKind.PERSISTENT, 0, stat));
        return loader;
    }

    @Test
    void diverged_replica_stops_reports_the_zxid_and_resyncs_after_quarantine() throws IOException {
        ensemble.start();
        TestEnsemble.Member leader = ensemble.leader();
        TestEnsemble.Member follower = ensemble.follower();
        leader.recorder().request(leader.server(), Requests.create("/a", "x"));
        ensemble.stop(follower.id());
        Committed last = leader.recorder().request(leader.server(), Requests.set("/a", "y"));

        // give the follower a valid snapshot with the right zxid but different content
        MemoryStorage disk = ensemble.disk(follower.id());
        disk.snapshots().write(last.zxid(), out -> TreeFormat.write(divergentTree(last.zxid()), out));
        TestEnsemble.Member diverged = ensemble.start(follower.id());
        diverged.recorder().awaitServing();
        Committed next = leader.recorder().request(leader.server(), Requests.set("/a", "z"));

        Throwable failure = Recorder.await(diverged.fatal());
        assertThat(failure)
                .isInstanceOf(StateDivergenceException.class)
                .hasMessageContaining("at transaction " + Zxid.toString(next.zxid()) + " (setData /a)")
                .hasMessageContaining(
                        "expected digest " + Long.toHexString(next.tree().digest()))
                .hasMessageContaining("own digest before it, at " + Zxid.toString(last.zxid()) + ": "
                        + Long.toHexString(divergentTree(last.zxid()).digest()));
        assertThat(((StateDivergenceException) failure).zxid()).isEqualTo(next.zxid());
        diverged.recorder().awaitBatch(batch -> !batch.state().serving());

        ensemble.abandon(follower.id());
        disk.quarantine(String.valueOf(failure.getMessage()));
        ensemble.start(follower.id()).recorder().awaitServing();
        Committed more = leader.recorder().request(leader.server(), Requests.set("/a", "more"));
        ensemble.awaitEqualTrees(more.zxid());
    }

    @Test
    void snapshot_that_contradicts_the_journal_is_quarantined_at_startup() throws IOException {
        ensemble.start();
        TestEnsemble.Member leader = ensemble.leader();
        TestEnsemble.Member follower = ensemble.follower();
        Committed last = leader.recorder().request(leader.server(), Requests.create("/a", "x"));
        ensemble.awaitEqualTrees(last.zxid());
        ensemble.stop(follower.id());

        MemoryStorage disk = ensemble.disk(follower.id());
        disk.snapshots().write(last.zxid(), out -> TreeFormat.write(divergentTree(last.zxid()), out));
        ensemble.start(follower.id());
        Committed more = leader.recorder().request(leader.server(), Requests.set("/a", "more"));
        ensemble.awaitEqualTrees(more.zxid());
        assertThat(disk.snapshots().list()).doesNotContain(last.zxid());
    }

    @Test
    void standalone_server_fails_to_start_if_its_snapshot_contradicts_the_journal() throws IOException {
        FaultyStorage storage = new FaultyStorage();
        try (SingleServer single = new SingleServer(SingleServer.CONFIG, storage).serve()) {
            single.request(Requests.create("/a", "x"));
        }
        DurableState disk = storage.disk.recover();
        long last = disk.log().getLast().zxid();
        storage.disk.snapshots().write(last, out -> TreeFormat.write(divergentTree(last), out));
        storage.disk.close();
        try (SingleServer single = new SingleServer(SingleServer.CONFIG, storage)) {
            assertThatThrownBy(single::start)
                    .hasRootCauseInstanceOf(CorruptDataException.class)
                    .hasMessageContaining("digest");
            assertThat(storage.disk.snapshots().list()).containsExactly(last);
        }
    }
}
