package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that sends malformed data is disconnected, and other clients are unaffected. */
@Tag("e2e")
class BadInputIT {
    @TempDir
    static Path dir;

    private static Cluster cluster;
    private ZooKeeper otherClient;
    private long session;

    @BeforeAll
    static void start() {
        cluster = Cluster.started(dir, 1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void connect() throws Exception {
        otherClient = StockClients.connect(cluster.server(1));
        session = otherClient.getSessionId();
    }

    @AfterEach
    void assertOtherClientUnaffected() throws Exception {
        String path = otherClient.create("/honest-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        assertThat(otherClient.exists(path, false)).isNotNull();
        assertThat(otherClient.getSessionId()).isEqualTo(session);
        assertThat(otherClient.getState()).isEqualTo(ZooKeeper.States.CONNECTED);
        otherClient.close();
    }

    private static Socket open() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.clientPort(1));
        socket.setSoTimeout((int) Waiting.DEADLINE.toMillis());
        return socket;
    }

    private static byte[] length(int length) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(length).array();
    }

    /** Sends the bytes and reads until the server closes or resets the connection. */
    private static void assertDisconnected(byte[]... parts) throws IOException {
        try (Socket socket = open()) {
            for (byte[] part : parts) {
                socket.getOutputStream().write(part);
            }
            socket.getOutputStream().flush();
            while (socket.getInputStream().read() >= 0) {
                continue; // the server may respond before it closes
            }
        } catch (java.net.SocketTimeoutException e) {
            throw new AssertionError("the server did not close a connection that sent invalid data", e);
        } catch (IOException e) {
            return; // a reset also counts as a disconnect
        }
    }

    @Test
    void invalid_frame_lengths_close_the_connection() throws IOException {
        assertDisconnected(length(-1));
        assertDisconnected(length(Integer.MIN_VALUE));
        assertDisconnected(length(Integer.MAX_VALUE));
        assertDisconnected(length(1_048_576 + 1));
        assertDisconnected(length(3), new byte[3]);
    }

    @Test
    void random_bytes_close_the_connection() throws IOException {
        Random random = new Random(7);
        for (int i = 0; i < 50; i++) {
            byte[] bytes = new byte[1 + random.nextInt(300)];
            random.nextBytes(bytes);
            assertDisconnected(length(bytes.length), bytes);
        }
    }

    @Test
    void oversized_value_fails_only_for_its_sender() throws Exception {
        ZooKeeper offender = StockClients.connect(cluster.server(1));
        assertThatThrownBy(() ->
                        offender.create("/huge", new byte[10_000_000], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                .isInstanceOf(KeeperException.class);
        offender.close();
        assertThat(otherClient.exists("/huge", false)).isNull();
    }

    @Test
    void three_hundred_stalled_handshakes_do_not_block_other_clients() throws Exception {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < 300; i++) {
                Socket socket = open();
                sockets.add(socket);
                if (i % 3 == 1) {
                    socket.getOutputStream().write(length(44)); // only the start of a handshake
                } else if (i % 3 == 2) {
                    new DataOutputStream(socket.getOutputStream()).writeShort(0);
                }
            }
            for (int i = 0; i < 200; i++) {
                otherClient.create(
                        "/among-them-" + i,
                        "x".getBytes(StandardCharsets.UTF_8),
                        Ids.OPEN_ACL_UNSAFE,
                        CreateMode.EPHEMERAL);
            }
            ZooKeeper newcomer = StockClients.connect(cluster.server(1));
            assertThat(newcomer.getData("/among-them-199", false, null))
                    .isEqualTo("x".getBytes(StandardCharsets.UTF_8));
            newcomer.close();
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void invalid_paths_are_rejected() throws Exception {
        for (String path : List.of("/..", "/.", "//b", "b", "/b\u0000")) {
            assertThat(RawClient.create(cluster.clientPort(1), path)).as(path).isEqualTo(-8);
        }
        // ZooKeeper checks that the parent exists before it validates the name
        assertThat(RawClient.create(cluster.clientPort(1), "/a/../b")).isIn(-8, -101);
        assertThat(RawClient.create(cluster.clientPort(1), "/b/")).isIn(-8, -101);
    }
}
