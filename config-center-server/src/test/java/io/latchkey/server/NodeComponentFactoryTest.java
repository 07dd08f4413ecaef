package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.tree.DataTree;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disk usage scales with the disk's size, and operators' settings reach the engine. */
class NodeComponentFactoryTest {
    private static final DiskConfig DEFAULTS = DiskConfig.of(Path.of("data"));
    private static final long MIB = 1 << 20;

    @Test
    void small_volume_gets_smaller_segments_and_a_smaller_reserve() {
        long disk = 256 * MIB;
        long segment = NodeComponentFactory.segmentBytes(DEFAULTS, disk);
        long free = NodeComponentFactory.freeBytesMin(DEFAULTS, disk);
        assertThat(segment).isEqualTo(8 * MIB);
        assertThat(free).isBetween(25 * MIB, 26 * MIB);
    }

    @Test
    void large_volume_keeps_the_default_segment_size_and_reserve() {
        long disk = 100L << 30;
        assertThat(NodeComponentFactory.segmentBytes(DEFAULTS, disk)).isEqualTo(DEFAULTS.segmentBytes());
        assertThat(NodeComponentFactory.freeBytesMin(DEFAULTS, disk)).isEqualTo(256 * MIB);
    }

    /** In a {@code zoo.cfg} these are globalOutstandingLimit and znode.container.checkIntervalMs. */
    @Test
    void pending_write_limit_and_container_check_interval_reach_the_engine() throws Exception {
        Map<Setting<?>, String> set =
                Map.of(Settings.ENGINE_PENDING_MAX, "77", Settings.ENGINE_CONTAINER_CHECK_MS, "5000");
        EngineConfig engine = new NodeComponentFactory(
                        ServerConfig.of(SettingsLoader.load(null, Map.of(), set)), MemoryBudget.ofProcess())
                .engine();
        assertThat(engine.pendingMax()).isEqualTo(77);
        assertThat(engine.containerCheckTicks() * engine.tickMs()).isEqualTo(5_000);
    }

    /** Users copy these addresses into commands. */
    @Test
    void startup_summary_puts_ipv6_addresses_in_brackets() throws Exception {
        Map<Setting<?>, String> set = Map.of(Settings.CLIENT_ADDRESS, "::1", Settings.HTTP_ADDRESS, "::1");
        NodeComponentFactory factory = new NodeComponentFactory(
                ServerConfig.of(SettingsLoader.load(null, Map.of(), set)), MemoryBudget.ofProcess());
        assertThat(factory.summary(2181, 0, 8080, 0)).contains("clients at [::1]:2181", "http://[::1]:8080");
    }

    /** Curator and callers of reconfig connect to these addresses. */
    @Test
    void zookeeper_config_lists_the_client_addresses_from_zoo_cfg(@TempDir Path dir) throws Exception {
        Files.writeString(dir.resolve("myid"), "2");
        String servers = """
                server.1=127.0.0.1:2888:3888:participant;127.0.0.1:2181
                server.2=127.0.0.1:2889:3889:participant;127.0.0.1:2182
                server.3=127.0.0.1:2890:3890:participant;127.0.0.1:2183
                """;
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\n" + servers);
        Map<String, String> authenticated =
                Map.of("LATCHKEY_PEERS_CLUSTER", "blue", "LATCHKEY_PEERS_SECRET", "a secret of many characters");
        NodeComponentFactory factory = new NodeComponentFactory(
                ServerConfig.of(SettingsLoader.load(file, authenticated, Map.of())), MemoryBudget.ofProcess());
        assertThat(new String(factory.membership().zooKeeperText(DataTree.empty()), StandardCharsets.UTF_8))
                .startsWith(servers + "version=");
    }
}
