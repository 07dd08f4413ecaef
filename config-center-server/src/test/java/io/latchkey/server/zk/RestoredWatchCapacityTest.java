package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.common.Reservation;
import java.io.IOException;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.junit.jupiter.api.Test;

/** A lock waiter that also has other watches reconnects to a server whose memory for watches is exhausted. */
class RestoredWatchCapacityTest {
    private static final SetWatches WATCHES =
            new SetWatches(Long.MAX_VALUE, List.of("/"), List.of("/absent"), List.of());

    private static ConnectResponse waiter(TestNode node, int timeoutMs) throws IOException {
        try (RawClient client = new RawClient(node.port())) {
            ConnectResponse session = client.connect(0, new byte[16], timeoutMs);
            client.call(
                    OpCode.CREATE,
                    new CreateRequest("/lock-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL.toFlag()));
            return session;
        }
    }

    private static int resume(TestNode node, ConnectResponse session) throws IOException {
        try (RawClient client = new RawClient(node.port())) {
            ConnectResponse resumed = client.connect(session.getSessionId(), session.getPasswd(), session.getTimeOut());
            return resumed.getTimeOut() <= 0
                    ? ErrorCode.SESSION_EXPIRED.code()
                    : client.call(OpCode.SET_WATCHES, WATCHES).err();
        }
    }

    @Test
    void session_resumes_only_once_its_watches_fit_in_the_reserve() throws IOException {
        try (TestNode node = TestNode.start()) {
            MemoryAccount watches = node.server().memory.watches;
            ConnectResponse session = waiter(node, TestNode.LONG_SESSION_MS);
            watches.reserve(watches.limit() - watches.limit() / 16);
            Reservation reserve = watches.reserve(watches.limit() / 16);

            assertThat(resume(node, session)).isEqualTo(ErrorCode.THROTTLED.code());
            assertThatThrownBy(() -> resume(node, session)).isInstanceOf(IOException.class);
            reserve.close();
            assertThat(resume(node, session)).isZero();
        }
    }

    @Test
    void session_expires_although_its_client_keeps_reconnecting() throws Exception {
        try (TestNode node = TestNode.start(TestNode.shortSessionConfig())) {
            MemoryAccount watches = node.server().memory.watches;
            watches.reserve(watches.limit());
            ConnectResponse session = waiter(node, 2_000);

            Waiting.until("the session expires", () -> {
                try {
                    return resume(node, session) == ErrorCode.SESSION_EXPIRED.code();
                } catch (IOException e) {
                    return false; // The server has closed the connection instead of resuming the session.
                }
            });
        }
    }
}
