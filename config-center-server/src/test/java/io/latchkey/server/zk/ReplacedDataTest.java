package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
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

/** Clients that know data of which a backup has taken the place. They had seen more than the backup has. */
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

    /** The history has nothing after what they hold, whatever that is. */
    @ParameterizedTest
    @ValueSource(longs = {SAVED - 1, SAVED, SEEN, (EPOCH + 3) << 32 | 9, Long.MAX_VALUE})
    void who_follows_keys_gets_all_of_them_again_and_hears_why(long held) throws IOException {
        try (TestNode node = restored()) {
            expectAllAgain(node, held);
        }
    }

    /** It was at a Latchkey whose place ZooKeeper's data have taken. */
    @Test
    void who_follows_keys_that_were_imported_gets_all_of_them() throws IOException {
        try (TestNode node = TestNode.startWith(RestoreMarker.of(saved()), EPOCH)) {
            expectAllAgain(node, SAVED);
        }
    }

    private static void expectAllAgain(TestNode node, long held) throws IOException {
        try (RawClient client = new RawClient(node.port())) {
            client.connectExtended(0, 0, new byte[16], FOLLOWING, 0);
            client.send(OpCode.FOLLOW, LockRecords.follow(1, "/config/shop", held, "shop"));
            assertThat(client.read().err()).isZero();
            ByteBuffer push = ByteBuffer.wrap(client.read().body());
            assertThat(push.getInt()).as("id").isEqualTo(1);
            assertThat(push.getInt())
                    .isEqualTo(ProtocolExtension.FIRST | ProtocolExtension.LAST | ProtocolExtension.REPLACED);
            assertThat(push.getInt()).as("keys").isEqualTo(2);
        }
    }

    @Test
    void each_watch_fires_that_is_set_again() throws IOException {
        List<String> paths = List.of("/config/shop/a", "/config/shop/gone");
        try (TestNode node = restored();
                RawClient client = RawClient.opened(node.port())) {
            client.send(OpCode.SET_WATCHES, new SetWatches(SEEN, paths, List.of(), List.of("/config/shop")));
            assertThat(List.of(event(client), event(client), event(client)))
                    .containsExactlyInAnyOrder("3 /config/shop/a", "2 /config/shop/gone", "4 /config/shop");
            assertThat(client.read().err()).isZero();
            client.send(OpCode.SET_WATCHES, new SetWatches(SAVED, paths.subList(0, 1), List.of(), List.of()));
            assertThat(client.read().xid()).as("it had seen nothing else").isPositive();
        }
    }

    /** The types are those of ZooKeeper: deleted, changed, children. */
    private static String event(RawClient client) throws IOException {
        WatcherEvent event = client.read().event();
        return event.getType() + " " + event.getPath();
    }

    /** Where ZooKeeper's data were imported, its clients go on, unless they have seen more than the files have. */
    @Test
    void a_session_ends_that_has_seen_what_never_happened() throws IOException {
        long session = 0x700;
        Request open = new Request.OpenSession(session, new byte[16], 30_000);
        DataTree tree = new Preparer(List.of())
                .prepare(saved(), SAVED + 1, 1, 1, 1, Submission.ofServer(open))
                .applied()
                .tree();
        try (TestNode node = TestNode.startWith(RestoreMarker.of(tree), EPOCH);
                RawClient behind = new RawClient(node.port());
                RawClient ahead = new RawClient(node.port())) {
            RawClient.opened(node.port()).close(); // behind what the leader does first
            assertThat(ahead.connect(SEEN, session, new byte[16], 30_000).getSessionId())
                    .isZero();
            assertThat(behind.connect(SAVED + 1, session, new byte[16], 30_000).getSessionId())
                    .isEqualTo(session);
        }
    }
}
