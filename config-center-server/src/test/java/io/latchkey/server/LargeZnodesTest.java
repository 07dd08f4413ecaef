package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Large requests and long paths, through forwarding, the journal, snapshots and restarts. */
@Tag("e2e")
class LargeZnodesTest {
    private static final int REQUEST_BYTES = 16 << 20;
    private static final String LONG_PATH = "/" + "n".repeat(100_000);

    @TempDir
    Path dir;

    private final byte[] large = new byte[REQUEST_BYTES - 1_000];

    private void start(EmbeddedNodes nodes, int id, String data, int requestBytes) throws Exception {
        Map<Setting<?>, String> settings = new HashMap<>();
        settings.put(Settings.CLIENT_FRAME_BYTES_MAX, Integer.toString(requestBytes));
        settings.put(Settings.PEERS_FRAME_BYTES_MAX, "4194304");
        settings.put(Settings.ENGINE_SNAPSHOT_BYTES, "25000000");
        settings.put(Settings.ENGINE_SNAPSHOTS_KEPT, "1");
        nodes.start(id, dir.resolve(data), settings);
    }

    /** Reads with a plain socket, because the ZooKeeper client's response limit is fixed for the whole JVM. */
    private static byte[] readLarge(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            OutputStream out = socket.getOutputStream();
            ByteBuffer connect =
                    ByteBuffer.allocate(48).putInt(44).putInt(0).putLong(0).putInt(40_000);
            out.write(connect.putLong(0).putInt(16).array());
            in.skipNBytes(in.readInt());
            ByteBuffer getData = ByteBuffer.allocate(23).putInt(19).putInt(1).putInt(4);
            out.write(getData.putInt(6)
                    .put("/large".getBytes(StandardCharsets.UTF_8))
                    .array());
            in.skipNBytes(16); // The length, xid and zxid.
            assertThat(in.readInt()).as("error code").isZero();
            return in.readNBytes(in.readInt());
        }
    }

    private void assertStored(EmbeddedNodes nodes, int id) throws Exception {
        try (ZooKeeper client = nodes.connect(id)) {
            assertThat(Arrays.equals(readLarge(nodes.clientPort(id)), large))
                    .as("data on server " + id)
                    .isTrue();
            assertThat(client.exists(LONG_PATH, false)).isNotNull();
        }
    }

    @Test
    void large_znodes_survive_restarts_and_disk_loss() throws Exception {
        new Random(1).nextBytes(large);
        try (EmbeddedNodes nodes = EmbeddedNodes.three().withoutPeerSecret()) {
            for (int id = 1; id <= 3; id++) {
                start(nodes, id, Integer.toString(id), REQUEST_BYTES);
            }
            nodes.awaitAll();
            nodes.stop(3);
            nodes.awaitLeader();
            start(nodes, 3, "3", 1 << 20); // A follower replicates regardless of its own limit.
            nodes.awaitAll();
            try (ZooKeeper first = nodes.connect(1);
                    ZooKeeper second = nodes.connect(2)) {
                CompletableFuture<WatchedEvent> created = new CompletableFuture<>();
                second.exists(LONG_PATH, created::complete);
                EmbeddedNodes.create(first, LONG_PATH);
                assertThat(Waiting.get(created).getPath()).isEqualTo(LONG_PATH);

                first.create("/large", large, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                for (ZooKeeper client : new ZooKeeper[] {second, first}) {
                    large[0]++;
                    client.setData("/large", large, -1);
                }
            }
            assertStored(nodes, 3);

            for (int id = 1; id <= 3; id++) {
                nodes.stop(id);
            }
            start(nodes, 1, "1", REQUEST_BYTES);
            start(nodes, 2, "2", REQUEST_BYTES);
            start(nodes, 3, "3-empty", 1 << 20);
            nodes.awaitAll();
            for (int id = 1; id <= 3; id++) {
                assertStored(nodes, id);
            }
        }
    }
}
