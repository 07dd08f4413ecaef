package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.server.delivery.SubscriptionCursor;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.RestoredTreeFactory;
import io.latchkey.zab.tree.Submission;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.WatcherEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that have seen a later state than the backup that replaced the data. */
class ReplacedDataTest {
    private static final int FOLLOWING = 4;
    private static final long SAVED = 7L << 32 | 30;
    private static final long SEEN = 7L << 32 | 40;
    private static final long EPOCH = 7 + RestoreMarker.EPOCHS_AHEAD;

    private static DataTree saved() {
        DataTree tree = DataTree.empty();
        long zxid = SAVED - 2;
        for (String path : List.of("/config/shop", "/config/shop/a", "/config/shop/b")) {
            Request create = new Request.Create(path, new byte[] {1}, Acl.OPEN, CreateMode.PERSISTENT);
            tree = new Preparer(List.of())
                    .prepare(tree, zxid++, 1, 1, 1, Submission.ofServer(create))
                    .applied()
                    .tree();
        }
        return tree;
    }

    private static TestNode restored() throws IOException {
        DataTree tree = new RestoredTreeFactory(List.of()).of(saved(), Zxid.of(EPOCH, 1), List.of());
        return TestNode.startWith(tree, EPOCH + 5);
    }

    /** The history has no change after the client's zxid, whatever that zxid is. */
    @ParameterizedTest
    @ValueSource(longs = {SAVED - 1, SAVED, SEEN, (EPOCH + 3) << 32 | 9, 1L << 59})
    void subscriber_gets_a_full_snapshot_flagged_as_replaced_after_a_restore(long held) throws IOException {
        try (TestNode node = restored()) {
            expectFullSnapshot(node, held);
        }
    }

    /** The client was subscribed to a Latchkey cluster whose data was replaced by a ZooKeeper import. */
    @Test
    void subscriber_gets_a_full_snapshot_after_a_zookeeper_import() throws IOException {
        try (TestNode node = TestNode.startWith(RestoreMarker.of(saved()), EPOCH)) {
            expectFullSnapshot(node, SAVED);
        }
    }

    private static void expectFullSnapshot(TestNode node, long held) throws IOException {
        String cursor = new SubscriptionCursor(held, 0, true, "", null).encode();
        try (RawClient client = new RawClient(node.port())) {
            client.connectExtended(0, 0, new byte[16], FOLLOWING, 0);
            client.send(OpCode.FOLLOW, LockRecords.follow(1, "/config/shop", held, "shop", cursor));
            assertThat(client.read().err()).isZero();
            ByteBuffer push = ByteBuffer.wrap(client.read().body());
            assertThat(push.getInt()).as("id").isEqualTo(1);
            assertThat(push.getInt())
                    .isEqualTo(ProtocolExtension.FIRST
                            | ProtocolExtension.LAST
                            | ProtocolExtension.REPLACED
                            | ProtocolExtension.CHECKED
                            | ProtocolExtension.FRAGMENT);
            push.getLong(); // The offset and length of the fragment.
            assertThat(push.getInt()).as("keys").isEqualTo(2);
        }
    }

    @Test
    void set_watches_after_a_restore_fires_all_watches_of_a_client_that_was_ahead() throws IOException {
        List<String> paths = List.of("/config/shop/a", "/config/shop/gone");
        try (TestNode node = restored();
                RawClient client = RawClient.opened(node.port())) {
            client.send(OpCode.SET_WATCHES, new SetWatches(SEEN, paths, List.of(), List.of("/config/shop")));
            assertThat(List.of(event(client), event(client), event(client)))
                    .containsExactlyInAnyOrder("3 /config/shop/a", "2 /config/shop/gone", "4 /config/shop");
            assertThat(client.read().err()).isZero();
            client.send(OpCode.SET_WATCHES, new SetWatches(SAVED, paths.subList(0, 1), List.of(), List.of()));
            assertThat(client.read().xid())
                    .as("the client has seen no other data")
                    .isPositive();
        }
    }

    /** Describes the next event with ZooKeeper's type codes: 2 deleted, 3 data changed, 4 children changed. */
    private static String event(RawClient client) throws IOException {
        WatcherEvent event = client.read().event();
        return event.getType() + " " + event.getPath();
    }

    /** After a ZooKeeper import, sessions continue unless the client has seen a later zxid than the imported files. */
    @Test
    void imported_session_is_rejected_if_its_client_saw_a_lost_transaction() throws IOException {
        long session = 0x700;
        Request open = new Request.OpenSession(session, new byte[16], 30_000);
        DataTree tree = new Preparer(List.of())
                .prepare(saved(), SAVED + 1, 1, 1, 1, Submission.ofServer(open))
                .applied()
                .tree();
        try (TestNode node = TestNode.startWith(RestoreMarker.of(tree), EPOCH);
                RawClient behind = new RawClient(node.port());
                RawClient ahead = new RawClient(node.port())) {
            RawClient.opened(node.port()).close(); // waits for the leader's initial transactions
            assertThat(ahead.connect(SEEN, session, new byte[16], 30_000).getSessionId())
                    .isZero();
            assertThat(behind.connect(SAVED + 1, session, new byte[16], 30_000).getSessionId())
                    .isEqualTo(session);
        }
    }
}
