package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.OpCode;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.jute.Record;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetChildrenRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.SyncRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody without any right sends every request that there is to the client port, and gets nothing. */
class NoPermissionsTest {
    private static final byte[] DATA = "hidden".getBytes(StandardCharsets.UTF_8);
    private static final List<String> TOPS = List.of("/config/hidden", "/locks/hidden", "/hidden");

    /**
     * A request about a node that its sender may not see.
     *
     * @param own whether the answer's header has no error: it is about things of the sender, or the parts of the answer
     *     have their own
     */
    record Asked(boolean own, Record... body) {}

    private static Asked own(Record... body) {
        return new Asked(true, body);
    }

    private static Asked foreign(Record... body) {
        return new Asked(false, body);
    }

    /** A new kind of request needs a line here: that is what the test is for. */
    static Asked ask(OpCode op, String path) {
        String below = path + "/x";
        List<String> paths = List.of(path);
        return switch (op) {
            case CREATE, CREATE2 -> foreign(new CreateRequest(below, DATA, Requests.OPEN, Requests.PERSISTENT));
            case CREATE_CONTAINER -> foreign(new CreateRequest(below, DATA, Requests.OPEN, Requests.CONTAINER));
            case CREATE_TTL -> foreign(new CreateTTLRequest(below, DATA, Requests.OPEN, Requests.TTL, 1_000));
            case DELETE -> foreign(new DeleteRequest(path, -1));
            case SET_DATA -> foreign(new SetDataRequest(path, new byte[0], -1));
            case SET_ACL -> foreign(new SetACLRequest(path, Requests.OPEN, -1));
            case EXISTS -> foreign(new ExistsRequest(path, true));
            case GET_DATA -> foreign(new GetDataRequest(path, true));
            case GET_ACL -> foreign(new GetACLRequest(path));
            case GET_CHILDREN -> foreign(new GetChildrenRequest(path, true));
            case GET_CHILDREN2 -> foreign(new GetChildren2Request(path, true));
            case GET_ALL_CHILDREN_NUMBER -> foreign(new GetAllChildrenNumberRequest(path));
            case MULTI -> own(new MultiOperationRecord(List.of(Op.setData(path, new byte[0], -1))));
            case MULTI_READ -> own(new MultiOperationRecord(List.of(Op.getData(path), Op.getChildren(path))));
            case RECONFIG -> foreign(new ReconfigRequest(null, "1", null, -1));
            case CHECK -> foreign(new CheckVersionRequest(path, -1));
            case CHECK_WATCHES -> foreign(new CheckWatchesRequest(path, 3));
            case REMOVE_WATCHES -> foreign(new RemoveWatchesRequest(path, 3));
            case SET_WATCHES -> own(new SetWatches(0, paths, paths, paths));
            case SET_WATCHES2 -> own(new SetWatches2(0, paths, paths, paths, paths, paths));
            case ADD_WATCH -> own(new AddWatchRequest(path, 1));
            case SYNC -> own(new SyncRequest("/"));
            case GET_EPHEMERALS -> own(new GetEphemeralsRequest("/"));
            case PING, WHO_AM_I, CLOSE_SESSION -> own();
            case AUTH -> own(new AuthPacket(0, "digest", DATA));
            case SASL -> own(new GetSASLRequest(new byte[0]));
            case ACQUIRE -> foreign(LockRecords.acquire(0, new LockRecords.NewEntry(path, 1, "_c_0-lock-")));
            case TAKE_PERMITS -> foreign(LockRecords.takePermits(path + "/locks", "_c_0-lock-"));
            case REJOIN -> own(LockRecords.rejoin("/locks/x"));
            case FOLLOW -> foreign(LockRecords.follow(1, path, -1, "app"));
            case UNFOLLOW -> own(LockRecords.unfollow(1));
            case TAKEN -> own(LockRecords.taken(1, 5));
            case NOTED -> foreign(LockRecords.noted(OpCode.SET_DATA, new SetDataRequest(path, new byte[0], -1)));
        };
    }

    @Test
    @Tag("access-28")
    void every_request_is_refused_or_tells_nothing() throws Exception {
        AtomicReference<DataTree> tree = new AtomicReference<>(DataTree.empty());
        try (TestNode node = TestNode.start(List.of(new ClientPortAuthorizer()))) {
            node.engine().subscribe(batch -> tree.set(batch.tree()));
            for (String top : TOPS) {
                create(node, top, DATA);
                create(node, top + "/hidden", DATA);
            }
            for (String parent : List.of("", "/users", "/roles")) {
                create(node, "/latchkey/access" + parent, new byte[0]);
            }
            create(node, "/latchkey/access/roles/anonymous", json("{\"rules\": []}"));
            create(node, "/latchkey/access/users/root", json("{\"roles\": [\"admin\"]}"));
            for (String path : TOPS) {
                for (OpCode op : OpCode.values()) {
                    try (RawClient client = new RawClient(node.port())) {
                        client.connectExtended(0, 0, new byte[16], 1);
                        expectNothing(client, op, ask(op, path));
                    }
                }
                ZNode top = tree.get().node(path);
                assertThat(top).isNotNull();
                assertThat(top.data()).isEqualTo(DATA);
                assertThat(top.childNames()).containsExactly("hidden");
            }
        }
    }

    private static byte[] json(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void create(TestNode node, String path, byte[] data) {
        Request create = new Request.Create(path, data, Acl.OPEN, CreateMode.PERSISTENT);
        assertThat(node.engine().submit(Submission.ofServer(create), new ReplyTo(batch -> {}, path)))
                .isTrue();
    }

    private static void expectNothing(RawClient client, OpCode op, Asked asked) throws IOException {
        client.send(op, asked.body());
        int last = client.send(OpCode.CLOSE_SESSION);
        List<RawClient.Reply> replies = new ArrayList<>();
        try {
            do {
                replies.add(client.read());
            } while (replies.get(replies.size() - 1).xid() != last);
        } catch (EOFException e) {
            assertThat(replies).as("%s closes the connection", op).isNotEmpty();
        }
        assertThat(replies.get(0).err() == 0).as("%s is answered", op).isEqualTo(asked.own());
        for (RawClient.Reply reply : replies) {
            assertThat(new String(reply.body(), StandardCharsets.ISO_8859_1))
                    .as("%s", op)
                    .doesNotContain("hidden");
        }
    }
}
