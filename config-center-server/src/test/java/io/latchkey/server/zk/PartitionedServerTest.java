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

/** What clients hear of a server that has not noticed yet that it does not reach its leader. */
class PartitionedServerTest {
    /** In the flags of an answer: no server has all that the client has seen. */
    private static final int BEHIND = 2;

    /** Syncs get no further than this. */
    private static final class CutOff extends DelegatingServer {
        final ConcurrentLinkedQueue<ReplyTo> syncs = new ConcurrentLinkedQueue<>();
        final ConcurrentLinkedQueue<Long> heardOf = new ConcurrentLinkedQueue<>();

        CutOff(ZabServer real) {
            super(real);
        }

        @Override
        public boolean sync(ReplyTo pending) {
            return syncs.add(pending);
        }

        @Override
        public void touch(long[] sessionIds) {
            for (long id : sessionIds) {
                heardOf.add(id);
            }
            super.touch(sessionIds);
        }
    }

    @Test
    @Tag("trap-12")
    void a_ping_is_answered_only_when_the_leader_has_heard_of_it() throws Exception {
        List<CutOff> made = new ArrayList<>();
        Function<ZabServer, CutOff> cutOff = CutOff::new;
        try (TestNode node = TestNode.start(engine -> {
                    CutOff server = cutOff.apply(engine);
                    made.add(server);
                    return server;
                });
                RawClient client = RawClient.opened(node.port())) {
            CutOff server = made.get(0);
            client.sendFrame(RawClient.request(1, OpCode.EXISTS.type(), new ExistsRequest("/none", false)));
            assertThat(client.read().xid())
                    .as("a read is answered by any server")
                    .isEqualTo(1);
            assertThat(server.syncs).isEmpty();
            server.heardOf.clear();
            client.sendFrame(RawClient.request(-2, OpCode.PING.type()));
            client.sendFrame(RawClient.request(2, OpCode.EXISTS.type(), new ExistsRequest("/none", false)));
            Waiting.until("the ping asks the leader", () -> !server.syncs.isEmpty());
            assertThat(server.heardOf).as("before the sync").isNotEmpty();
            assertThat(server.real().sync(server.syncs.remove())).isTrue();
            assertThat(client.read().xid()).isEqualTo(-2);
            assertThat(client.read().xid()).isEqualTo(2);
        }
    }

    @Test
    void a_read_that_waits_behind_a_ping_does_not_see_a_later_write() throws Exception {
        List<CutOff> made = new ArrayList<>();
        try (TestNode node = TestNode.start(engine -> {
                    CutOff server = new CutOff(engine);
                    made.add(server);
                    return server;
                });
                RawClient client = RawClient.opened(node.port());
                RawClient other = RawClient.opened(node.port())) {
            CutOff server = made.get(0);
            client.sendFrame(RawClient.request(-2, OpCode.PING.type()));
            client.sendFrame(RawClient.request(1, OpCode.EXISTS.type(), new ExistsRequest("/later", false)));
            client.sendFrame(RawClient.request(2, OpCode.CREATE.type(), create("/later")));
            Waiting.until("the ping asks the leader", () -> !server.syncs.isEmpty());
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
    void who_has_seen_more_is_told_of_a_loss_only_when_the_leader_has_answered() throws Exception {
        List<CutOff> made = new ArrayList<>();
        Function<ZabServer, CutOff> cutOff = CutOff::new;
        try (TestNode node = TestNode.start(engine -> {
                    CutOff server = cutOff.apply(engine);
                    made.add(server);
                    return server;
                });
                RawClient client = new RawClient(node.port())) {
            CutOff server = made.get(0);
            CompletableFuture<byte[]> answer = new CompletableFuture<>();
            Thread asking = new Thread(() -> {
                try {
                    answer.complete(client.connectExtended(Long.MAX_VALUE, 0, new byte[16], 4, 0));
                } catch (IOException e) {
                    answer.completeExceptionally(e);
                }
            });
            asking.start();
            Waiting.until("it asks the leader, or answers", () -> !server.syncs.isEmpty() || answer.isDone());
            assertThat(answer).isNotDone();
            assertThat(server.real().sync(server.syncs.remove())).isTrue();
            assertThat(Waiting.get(answer)).endsWith(0, 0, 0, BEHIND);
            asking.join();
        }
    }
}
