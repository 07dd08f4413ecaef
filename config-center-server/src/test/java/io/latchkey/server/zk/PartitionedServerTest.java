package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients of a server that has not yet detected that it is partitioned from its leader. */
class PartitionedServerTest {
    /** The connect response flag that means that the client has seen a later zxid than any server has. */
    private static final int BEHIND = 2;

    /** Holds back syncs and renewals, as a partition does. */
    private static final class PartitionedServer extends DelegatingServer {
        final ConcurrentLinkedQueue<ReplyTo> syncs = new ConcurrentLinkedQueue<>();
        final ConcurrentLinkedQueue<Long> renewedSessions = new ConcurrentLinkedQueue<>();

        PartitionedServer(ZabServer real) {
            super(real);
        }

        @Override
        public boolean sync(ReplyTo pending) {
            return syncs.add(pending);
        }

        @Override
        public boolean renew(long sessionId, ReplyTo pending) {
            renewedSessions.add(sessionId);
            return syncs.add(pending);
        }
    }

    @Test
    @Tag("trap-12")
    void ping_response_waits_until_the_leader_has_received_the_heartbeat() throws Exception {
        List<PartitionedServer> servers = new ArrayList<>();
        Function<ZabServer, PartitionedServer> partition = PartitionedServer::new;
        try (TestNode node = TestNode.start(engine -> {
                    PartitionedServer server = partition.apply(engine);
                    servers.add(server);
                    return server;
                });
                RawClient client = RawClient.opened(node.port())) {
            PartitionedServer server = servers.get(0);
            client.sendFrame(RawClient.request(1, OpCode.EXISTS.type(), new ExistsRequest("/none", false)));
            assertThat(client.read().xid()).as("any server responds to a read").isEqualTo(1);
            assertThat(server.syncs).isEmpty();
            client.sendFrame(RawClient.request(-2, OpCode.PING.type()));
            client.sendFrame(RawClient.request(2, OpCode.EXISTS.type(), new ExistsRequest("/none", false)));
            Waiting.until("the ping triggers a sync with the leader", () -> !server.syncs.isEmpty());
            assertThat(server.renewedSessions).hasSize(1);
            assertThat(server.real().sync(server.syncs.remove())).isTrue();
            assertThat(client.read().xid()).isEqualTo(-2);
            assertThat(client.read().xid()).isEqualTo(2);
        }
    }

    @Test
    void a_read_that_waits_behind_a_ping_does_not_see_a_later_write() throws Exception {
        List<PartitionedServer> servers = new ArrayList<>();
        try (TestNode node = TestNode.start(engine -> {
                    PartitionedServer server = new PartitionedServer(engine);
                    servers.add(server);
                    return server;
                });
                RawClient client = RawClient.opened(node.port());
                RawClient other = RawClient.opened(node.port())) {
            PartitionedServer server = servers.get(0);
            client.sendFrame(RawClient.request(-2, OpCode.PING.type()));
            client.sendFrame(RawClient.request(1, OpCode.EXISTS.type(), new ExistsRequest("/later", false)));
            client.sendFrame(RawClient.request(2, OpCode.CREATE.type(), create("/later")));
            Waiting.until("the ping triggers a sync with the leader", () -> !server.syncs.isEmpty());
            for (int xid = 1; xid <= 3; xid++) { // Lets the pipelined write commit, if it has been submitted.
                other.sendFrame(RawClient.request(xid, OpCode.CREATE.type(), create("/other" + xid)));
                assertThat(other.read().err()).isZero();
            }

            assertThat(server.real().sync(server.syncs.remove())).isTrue();

            assertThat(client.read().xid()).isEqualTo(-2);
            assertThat(client.read().err()).as("the read").isEqualTo(ErrorCode.NO_NODE.code());
            assertThat(client.read().err()).as("the write").isZero();
        }
    }

    private static CreateRequest create(String path) {
        return new CreateRequest(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, 0);
    }

    @Test
    void client_that_is_ahead_is_notified_of_data_loss_only_after_a_leader_sync() throws Exception {
        List<PartitionedServer> servers = new ArrayList<>();
        Function<ZabServer, PartitionedServer> partition = PartitionedServer::new;
        try (TestNode node = TestNode.start(engine -> {
                    PartitionedServer server = partition.apply(engine);
                    servers.add(server);
                    return server;
                });
                RawClient client = new RawClient(node.port())) {
            PartitionedServer server = servers.get(0);
            CompletableFuture<byte[]> response = new CompletableFuture<>();
            Thread connecting = new Thread(() -> {
                try {
                    response.complete(client.connectExtended(Long.MAX_VALUE, 0, new byte[16], 4, 0));
                } catch (IOException e) {
                    response.completeExceptionally(e);
                }
            });
            connecting.start();
            Waiting.until(
                    "the server syncs with the leader or responds", () -> !server.syncs.isEmpty() || response.isDone());
            assertThat(response).isNotDone();
            assertThat(server.real().sync(server.syncs.remove())).isTrue();
            assertThat(Waiting.get(response)).endsWith(0, 0, 0, BEHIND);
            connecting.join();
        }
    }
}
