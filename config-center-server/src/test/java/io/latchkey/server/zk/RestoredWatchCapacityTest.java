package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.common.Reservation;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A lock waiter that also has other watches reconnects to a server whose memory for watches is exhausted. */
@Tag("e2e")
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

    @Test
    void curator_waiter_does_not_block_the_queue() throws Exception {
        try (TestNode node = TestNode.start(TestNode.shortSessionConfig());
                FaultProxy proxy = new FaultProxy(node.port());
                CuratorFramework holder = curator(node.connectString(), 40_000);
                CuratorFramework waiter = curator(proxy.address(), 6_000)) {
            MemoryAccount watches = node.server().memory.watches;
            InterProcessMutex held = new InterProcessMutex(holder, "/report");
            held.acquire();
            Thread waiting = new Thread(new FutureTask<>(() -> {
                new InterProcessMutex(waiter, "/report").acquire();
                return true;
            }));
            waiting.setDaemon(true);
            waiting.start();
            // While the thread awaits a response instead, a ZooKeeper method calls Object.wait.
            Waiting.until(
                    "the waiter watches the holder",
                    () -> Stream.of(waiting.getStackTrace())
                            .map(StackTraceElement::getMethodName)
                            .collect(Collectors.joining(" "))
                            .contains("wait internalLockLoop"));
            List<String> queued = holder.getChildren().forPath("/report");
            assertThat(queued).hasSize(2);

            watches.reserve(watches.limit());
            proxy.cut();
            Waiting.until("the server rejects the watches", () -> node.server().rejections() > 0);
            held.release();

            Waiting.until("the waiter's entry is removed", () -> {
                try {
                    return holder.getChildren().forPath("/report").stream().noneMatch(queued::contains);
                } catch (Exception e) {
                    throw new AssertionError(e);
                }
            });
            waiting.interrupt();
        }
    }

    private static CuratorFramework curator(String server, int sessionMs) {
        CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString(server)
                .sessionTimeoutMs(sessionMs)
                .connectionTimeoutMs(sessionMs)
                .dontUseContainerParents()
                .retryPolicy(new RetryForever(50))
                .ensembleTracker(false)
                .build();
        curator.start();
        return curator;
    }
}
