package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The heap of a server that runs with the shipped JVM options. */
@Tag("long")
class HeapShrinkingIT {
    private static final int ZNODES_MIN = 1_500;
    private static final int ZNODE_BYTES = 100 << 10;
    private static final int SMALL_HEAP_MIB = 128;
    private static final Pattern HEAP_AFTER_COLLECTION = Pattern.compile("M\\((\\d+)M\\)");

    @Test
    void heap_shrinks_without_a_full_collection_after_data_is_deleted(@TempDir Path dir) throws Exception {
        try (Cluster cluster = new Cluster(dir, 1);
                Program server = start(dir.resolve("output"), cluster.configFile(1))) {
            server.awaitOutput("is accepting clients");
            try (ZooKeeper client = StockClients.connect(cluster.server(1))) {
                // The log reports the heap size only at a collection, so write until one has seen a large heap.
                int znodes = 0;
                while (znodes < ZNODES_MIN || heapMib(server) <= SMALL_HEAP_MIB) {
                    client.create(
                            "/burst-" + znodes++,
                            new byte[ZNODE_BYTES],
                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT);
                }
                // Caches of the read path must not retain the full tree.
                assertThat(client.getData("/burst-0", false, null)).hasSize(ZNODE_BYTES);

                for (int i = 0; i < znodes; i++) {
                    client.delete("/burst-" + i, -1);
                }

                Waiting.until("the heap shrinks", server::lastOutput, () -> heapMib(server) < SMALL_HEAP_MIB);
            }
            assertThat(server.output()).doesNotContain("Pause Full");
        }
    }

    /** Disables the periodic collection, which would not run on a server with any traffic. */
    private static Program start(Path output, Path config) {
        List<String> command = List.of(
                Program.java(),
                "@" + Repository.DISTRIBUTION.resolve("conf/jvm.options"),
                "-Xmx1g",
                "-XX:G1PeriodicGCInterval=0",
                "-Xlog:gc",
                "-jar",
                Program.JAR.toString(),
                "server",
                "--config",
                config.toString());
        return Program.start(output, command, Map.of());
    }

    private static int heapMib(Program server) {
        return HEAP_AFTER_COLLECTION
                .matcher(server.output())
                .results()
                .map(match -> Integer.parseInt(match.group(1)))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }
}
