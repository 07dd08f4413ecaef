package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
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

/** A client without permissions sends every client port operation, and can neither read nor change data. */
class NoPermissionsTest {
    private static final byte[] DATA = "hidden".getBytes(StandardCharsets.UTF_8);
    private static final List<String> ROOTS = List.of("/config/hidden", "/locks/hidden", "/hidden");

    /**
     * A request for a znode that the sender may not read.
     *
     * @param succeeds whether the response header has no error, because the request concerns only the sender or because
     *     each result has its own error code
     */
    record Probe(boolean succeeds, Record... body) {}

    private static Probe succeeding(Record... body) {
        return new Probe(true, body);
    }

    private static Probe failing(Record... body) {
        return new Probe(false, body);
    }

    /** The switch is exhaustive on purpose: every new operation must be added here. */
    static Probe probe(OpCode op, String path) {
        String child = path + "/x";
        List<String> paths = List.of(path);
        return switch (op) {
            case CREATE, CREATE2 -> failing(new CreateRequest(child, DATA, Requests.OPEN, Requests.PERSISTENT));
            case CREATE_CONTAINER -> failing(new CreateRequest(child, DATA, Requests.OPEN, Requests.CONTAINER));
            case CREATE_TTL -> failing(new CreateTTLRequest(child, DATA, Requests.OPEN, Requests.TTL, 1_000));
            case DELETE -> failing(new DeleteRequest(path, -1));
            case SET_DATA -> failing(new SetDataRequest(path, new byte[0], -1));
            case SET_ACL -> failing(new SetACLRequest(path, Requests.OPEN, -1));
            case EXISTS -> failing(new ExistsRequest(path, true));
            case GET_DATA -> failing(new GetDataRequest(path, true));
            case GET_ACL -> failing(new GetACLRequest(path));
            case GET_CHILDREN -> failing(new GetChildrenRequest(path, true));
            case GET_CHILDREN2 -> failing(new GetChildren2Request(path, true));
            case GET_ALL_CHILDREN_NUMBER -> failing(new GetAllChildrenNumberRequest(path));
            case MULTI -> succeeding(new MultiOperationRecord(List.of(Op.setData(path, new byte[0], -1))));
            case MULTI_READ -> succeeding(new MultiOperationRecord(List.of(Op.getData(path), Op.getChildren(path))));
            case RECONFIG -> failing(new ReconfigRequest(null, "1", null, -1));
            case CHECK -> failing(new CheckVersionRequest(path, -1));
            case CHECK_WATCHES -> failing(new CheckWatchesRequest(path, 3));
            case REMOVE_WATCHES -> failing(new RemoveWatchesRequest(path, 3));
            case SET_WATCHES -> succeeding(new SetWatches(0, paths, paths, paths));
            case SET_WATCHES2 -> succeeding(new SetWatches2(0, paths, paths, paths, paths, paths));
            case ADD_WATCH -> succeeding(new AddWatchRequest(path, 1));
            case SYNC -> succeeding(new SyncRequest("/"));
            case GET_EPHEMERALS -> succeeding(new GetEphemeralsRequest("/"));
            case PING, WHO_AM_I, CLOSE_SESSION -> succeeding();
            case AUTH -> succeeding(new AuthPacket(0, "digest", DATA));
            case SASL -> succeeding(new GetSASLRequest(new byte[0]));
            case ACQUIRE -> failing(LockRecords.acquire(0, new LockRecords.NewEntry(path, 1, "_c_0-lock-")));
            case TAKE_PERMITS -> failing(LockRecords.takePermits(path + "/locks", "_c_0-lock-"));
            case REJOIN -> succeeding(LockRecords.rejoin("/locks/x"));
            case FOLLOW -> failing(LockRecords.follow(1, path, -1, "app"));
            case UNFOLLOW -> succeeding(LockRecords.unfollow(1));
            case TAKEN -> succeeding(LockRecords.taken(1, 5));
            case NOTED -> failing(LockRecords.noted(OpCode.SET_DATA, new SetDataRequest(path, new byte[0], -1)));
        };
    }

    @Test
    @Tag("access-28")
    void every_operation_is_denied_or_reveals_no_data() throws Exception {
        AtomicReference<DataTree> tree = new AtomicReference<>(DataTree.empty());
        try (TestNode node = TestNode.start(List.of(new ClientPortAuthorizer()))) {
            node.engine().subscribe(batch -> tree.set(batch.tree()));
            for (String top : ROOTS) {
                create(node, top, DATA);
                create(node, top + "/hidden", DATA);
            }
            for (String parent : List.of("", "/users", "/roles")) {
                create(node, "/latchkey/access" + parent, new byte[0]);
            }
            create(node, "/latchkey/access/roles/anonymous", json("{\"rules\": []}"));
            create(node, "/latchkey/access/users/root", json("{\"roles\": [\"admin\"]}"));
            for (String path : ROOTS) {
                for (OpCode op : OpCode.values()) {
                    try (RawClient client = new RawClient(node.port())) {
                        client.connectExtended(0, 0, new byte[16], ProtocolExtension.VERSION, 0);
                        expectNothing(client, op, probe(op, path));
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

    private static void expectNothing(RawClient client, OpCode op, Probe probe) throws IOException {
        client.send(op, probe.body());
        int last = client.send(OpCode.CLOSE_SESSION);
        List<RawClient.Reply> replies = new ArrayList<>();
        try {
            do {
                replies.add(client.read());
            } while (replies.getLast().xid() != last);
        } catch (EOFException e) {
            assertThat(replies).as("%s closes the connection", op).isNotEmpty();
        }
        assertThat(replies.get(0).err() == 0).as("%s succeeds", op).isEqualTo(probe.succeeds());
        for (RawClient.Reply reply : replies) {
            assertThat(new String(reply.body(), StandardCharsets.ISO_8859_1))
                    .as("%s", op)
                    .doesNotContain("hidden");
        }
    }
}
