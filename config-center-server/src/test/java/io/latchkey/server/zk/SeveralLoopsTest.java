package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.OpCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Each event loop has its own view of the tree, but clients on different loops still get ordering guarantees. */
class SeveralLoopsTest {
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(TestNode.config(Set.of(), 0, ZkLimits.DEFAULT, 3));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static CreateRequest create(String path, int flags) {
        return new CreateRequest(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, flags);
    }

    @Test
    void watch_event_precedes_a_reply_that_shows_the_new_data() throws IOException {
        try (RawClient writer = RawClient.opened(node.port());
                RawClient reader = RawClient.opened(node.port())) {
            writer.call(OpCode.CREATE, create("/shows", 0));
            reader.call(OpCode.SYNC, new SyncRequest("/"));
            for (int i = 1; i <= 200; i++) {
                reader.call(OpCode.GET_DATA, new GetDataRequest("/shows", true));
                writer.call(OpCode.SET_DATA, new SetDataRequest("/shows", new byte[] {1}, -1));
                reader.send(OpCode.GET_DATA, new GetDataRequest("/shows", false));
                RawClient.Reply first = reader.read();
                if (first.xid() > 0) {
                    // The reader's loop had not received the write yet, so its reply must not show it.
                    RawClient.Reply event = reader.read();
                    assertThat(event.xid()).isEqualTo(-1);
                    assertThat(first.zxid()).isLessThan(event.zxid());
                } else {
                    assertThat(reader.read().zxid()).isGreaterThanOrEqualTo(first.zxid());
                }
            }
        }
    }

    @Test
    void read_after_sync_sees_a_write_from_another_event_loop() throws IOException {
        try (RawClient writer = RawClient.opened(node.port());
                RawClient reader = RawClient.opened(node.port())) {
            for (int i = 0; i < 100; i++) {
                writer.call(OpCode.CREATE, create("/synced-" + i, 1));
                reader.send(OpCode.SYNC, new SyncRequest("/nowhere"));
                reader.send(OpCode.EXISTS, new ExistsRequest("/synced-" + i, false));
                assertThat(reader.read().err()).isZero();
                assertThat(reader.read().err()).isZero();
            }
        }
    }

    @Test
    void session_that_moves_between_event_loops_reads_its_own_writes() throws IOException {
        RawClient current = new RawClient(node.port());
        ConnectResponse session = current.connect(0, new byte[16], 30_000);
        List<RawClient> old = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            long zxid = current.call(OpCode.CREATE, create("/wander-" + i, 1)).zxid();
            RawClient next = new RawClient(node.port());
            ConnectResponse again = next.connect(session.getSessionId(), session.getPasswd(), 30_000);
            assertThat(again.getSessionId()).isEqualTo(session.getSessionId());
            RawClient.Reply read = next.call(OpCode.EXISTS, new ExistsRequest("/wander-" + i, false));
            assertThat(read.err()).isZero();
            assertThat(read.zxid()).isGreaterThan(zxid);
            old.add(current);
            current = next;
        }
        for (RawClient client : old) {
            client.expectClosed();
            client.close();
        }
        assertThat(current.call(OpCode.CLOSE_SESSION).err()).isZero();
        current.close();
    }

    @Test
    void requests_on_the_old_connection_are_not_applied_after_the_session_moves() throws IOException {
        try (RawClient first = new RawClient(node.port());
                RawClient second = new RawClient(node.port())) {
            ConnectResponse session = first.connect(0, new byte[16], 30_000);
            for (int i = 0; i < 500; i++) {
                first.send(OpCode.CREATE, create("/late-" + i, 1));
            }
            second.connect(session.getSessionId(), session.getPasswd(), 30_000);
            int sizeAfterMove = second.call(OpCode.GET_EPHEMERALS, new SyncRequest("/late-"))
                    .body()
                    .length;
            second.call(OpCode.SYNC, new SyncRequest("/"));
            assertThat(second.call(OpCode.GET_EPHEMERALS, new SyncRequest("/late-"))
                            .body()
                            .length)
                    .as("nothing has been added after the session moved")
                    .isEqualTo(sizeAfterMove);
        }
    }
}
