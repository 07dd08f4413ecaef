package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.protocol.Xid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.Test;

/** A fan-out that needs several turns of the event loop reaches every client, and precedes the client's responses. */
class LargeFanOutTest {
    /** More than one turn serves. */
    private static final int RECIPIENTS = 300;

    private static TestNode start() {
        return TestNode.start(TestNode.config(Set.of(), 0, ZkLimits.DEFAULT, 1));
    }

    private static CreateRequest create(String path, byte[] data) {
        return new CreateRequest(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, 0);
    }

    @Test
    void watch_event_precedes_the_response_to_the_write() throws IOException {
        List<RawClient> clients = new ArrayList<>();
        try (TestNode node = start()) {
            for (int i = 0; i < RECIPIENTS; i++) {
                clients.add(RawClient.opened(node.port()));
                if (i == 0) {
                    clients.getFirst().call(OpCode.CREATE, create("/watched", new byte[0]));
                }
                clients.getLast()
                        .call(OpCode.ADD_WATCH, new AddWatchRequest("/watched", AddWatchMode.PERSISTENT.getMode()));
            }
            for (RawClient writer : clients.subList(0, 30)) {
                writer.send(OpCode.SET_DATA, new SetDataRequest("/watched", new byte[0], -1));
                for (RawClient client : clients) {
                    assertThat(client.read().xid()).isEqualTo(Xid.EVENT);
                }
                assertThat(writer.read().xid()).isPositive();
            }
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    @Test
    void pushes_precede_the_response_to_the_write() throws IOException {
        try (TestNode node = start();
                RawClient client = new RawClient(node.port())) {
            client.connectExtended(0, 0, new byte[16], ProtocolExtension.VERSION, 0);
            client.call(OpCode.CREATE, create("/config", null));
            client.call(OpCode.CREATE, create("/config/shop", null));
            for (int id = 1; id <= RECIPIENTS; id++) {
                client.call(OpCode.FOLLOW, LockRecords.follow(id, "/config/shop", -1, "shop"));
                PushTest.push(client);
            }

            client.send(OpCode.CREATE, create("/config/shop/key", new byte[1]));

            int fragments = 0;
            while (client.read().xid() == Xid.PUSH) {
                fragments++;
            }
            assertThat(fragments).isGreaterThanOrEqualTo(RECIPIENTS);
        }
    }
}
