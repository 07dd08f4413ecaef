package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.protocol.Xid;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.proto.SyncRequest;
import org.junit.jupiter.api.Test;

/** A subscription arrives while an earlier request is in flight, as it does after a failover. */
class QueuedSubscriptionTest {
    /** The missed changes are computed on a worker, which only sometimes finishes during the request. */
    @Test
    void subscription_receives_one_response() throws IOException {
        try (TestNode node = TestNode.start();
                RawClient client = new RawClient(node.port())) {
            client.connectExtended(0, 0, new byte[16], ProtocolExtension.VERSION, 0);
            long held = client.call(OpCode.SYNC, new SyncRequest("/")).zxid();
            client.call(OpCode.FOLLOW, LockRecords.follow(1, "/config/shop", -1, "shop"));
            String cursor = PushTest.push(client).cursor();
            for (int round = 0; round < 1_000; round++) {
                ByteArrayOutputStream pipelined = new ByteArrayOutputStream();
                for (byte[] request : List.of(
                        RawClient.request(1, OpCode.SYNC.type(), new SyncRequest("/")),
                        RawClient.request(
                                2, OpCode.FOLLOW.type(), LockRecords.follow(1, "/config/shop", held, "shop", cursor)),
                        RawClient.request(3, OpCode.SYNC.type(), new SyncRequest("/")))) {
                    new DataOutputStream(pipelined).writeInt(request.length);
                    pipelined.writeBytes(request);
                }
                client.sendBytes(pipelined.toByteArray());

                List<Integer> responses = new ArrayList<>();
                while (responses.size() < 3) {
                    int xid = client.read().xid();
                    if (xid != Xid.PUSH) {
                        responses.add(xid);
                    }
                }
                assertThat(responses).containsExactly(1, 2, 3);
            }
        }
    }
}
