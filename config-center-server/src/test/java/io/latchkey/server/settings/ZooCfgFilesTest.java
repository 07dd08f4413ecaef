package io.latchkey.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.setup.ServerConfig;
import io.latchkey.server.zk.ZkConfig;
import io.latchkey.server.zk.ZkFeatureFlags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Complete {@code zoo.cfg} files: the resulting configuration, and the errors for invalid ones. */
class ZooCfgFilesTest {
    /** Peer authentication settings, which a zoo.cfg cannot express. */
    private static final Map<String, String> AUTHENTICATED =
            Map.of("LATCHKEY_PEERS_CLUSTER", "blue", "LATCHKEY_PEERS_SECRET", "a secret of many characters");

    @TempDir
    Path dir;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(dir.resolve(name), text);
    }

    private ServerConfig zoo(String text) throws ConfigException, IOException {
        return ServerConfig.of(SettingsLoader.load(file("zoo.cfg", text), AUTHENTICATED, Map.of()));
    }

    private String problemsOfZoo(String text) throws IOException {
        Path file = file("zoo.cfg", text);
        try {
            ServerConfig.of(SettingsLoader.load(file, Map.of(), Map.of()));
        } catch (ConfigException e) {
            return e.getMessage();
        }
        throw new AssertionError("expected a rejection of: " + text);
    }

    @Test
    void standalone_zoo_cfg_is_mapped_to_settings() throws Exception {
        ServerConfig config = zoo("""
                # The number of milliseconds of each tick
                tickTime=1000
                initLimit=10
                syncLimit=5
                dataDir=/tmp/zookeeper
                clientPort=2182
                maxClientCnxns=0
                minSessionTimeout=-1
                maxSessionTimeout=60000
                4lw.commands.whitelist=srvr, mntr
                """);
        assertThat(config.id()).isEqualTo(1);
        assertThat(config.peers()).isNull();
        assertThat(config.dataDir()).isEqualTo(Path.of("/tmp/zookeeper"));
        ZkConfig clients = config.clients();
        assertThat(clients)
                .isEqualTo(new ZkConfig(
                        "0.0.0.0",
                        2182,
                        1,
                        1_000,
                        2_000,
                        60_000,
                        0,
                        1_048_575,
                        null,
                        Set.of("srvr", "mntr"),
                        clients.loops(),
                        clients.limits(),
                        ZkFeatureFlags.DEFAULT,
                        clients.settings()));
        assertThat(config.settings().get(Settings.ENGINE_INIT_LIMIT_MS)).isEqualTo(10_000);
        assertThat(config.settings().get(Settings.ENGINE_SYNC_LIMIT_MS)).isEqualTo(5_000);
        SettingsLoaderTest.assertDefaultHttp(config);
        assertThat(config.httpOptional()).isTrue();
    }

    @Test
    void three_server_zoo_cfg_takes_the_server_id_from_myid() throws Exception {
        Path data = Files.createDirectories(dir.resolve("data"));
        Files.writeString(data.resolve("myid"), "2\n");
        ServerConfig config = zoo("""
                tickTime=2000
                dataDir=%s
                dataLogDir=%s
                clientPort=2181
                clientPortAddress=127.0.0.1
                admin.enableServer=false
                server.1=a.example:2888:3888
                server.2=0.0.0.0:2889:3889:participant
                server.3=[::1]:2890:3890;[::1]:2183
                """.formatted(data, dir.resolve("log")));
        assertThat(config.id()).isEqualTo(2);
        assertThat(config.logDir()).isEqualTo(dir.resolve("log"));
        assertThat(config.settings().get(Settings.HTTP_ENABLED)).isFalse();
        assertThat(config.peers()).isNotNull();
        assertThat(config.peers().bindAddress()).isEqualTo("0.0.0.0");
        assertThat(config.peers().ensemble().servers())
                .containsEntry(1, new PeerAddress("a.example", 2888))
                .containsEntry(2, new PeerAddress("0.0.0.0", 2889))
                .containsEntry(3, new PeerAddress("::1", 2890));
    }

    @Test
    void dynamic_config_file_supplies_servers_and_client_port() throws Exception {
        Path data = Files.createDirectories(dir.resolve("data"));
        Files.writeString(data.resolve("myid"), "3");
        Path dynamic = file("zoo.cfg.dynamic.100000000", """
                server.1=a:2888:3888:participant;0.0.0.0:2181
                server.2=b:2888:3888:participant;2181
                server.3=c:2888:3888:participant;127.0.0.1:2191
                version=100000000
                """);
        Path cfg = file("zoo.cfg", "dataDir=%s\ndynamicConfigFile=%s\n".formatted(data, dynamic));
        ResolvedSettings settings = SettingsLoader.load(cfg, AUTHENTICATED, Map.of());
        ServerConfig config = ServerConfig.of(settings);
        assertThat(config.clients().port()).isEqualTo(2191);
        assertThat(config.clients().address()).isEqualTo("127.0.0.1");
        assertThat(config.servers()).hasSize(3);
        assertThat(settings.notices()).isEmpty();
    }

    @Test
    void zoo_cfg_supports_observers_and_weights() throws Exception {
        Path data = Files.createDirectories(dir.resolve("data"));
        Files.writeString(data.resolve("myid"), "4");
        ServerConfig config = zoo("""
                dataDir=%s
                peerType=observer
                server.1=a:2888:3888
                server.2=b:2888:3888
                server.3=c:2888:3888;2191
                server.4=d:2888:3888:observer;10.0.0.4:2181
                group.1=1:2:3
                weight.1=1
                weight.2=2
                weight.3=0
                """.formatted(data));
        assertThat(config.servers())
                .containsEntry(1, MemberSpec.parse("a:2888"))
                .containsEntry(2, MemberSpec.parse("b:2888 weight=2"))
                .containsEntry(3, MemberSpec.parse("c:2888 weight=0 clients=2191"))
                .containsEntry(4, MemberSpec.parse("d:2888 observer clients=10.0.0.4:2181"));
        assertThat(config.clients().port()).isEqualTo(2181);
        assertThat(config.clients().address()).isEqualTo("10.0.0.4");
    }

    @Test
    void unsupported_keys_are_listed_in_one_notice() throws Exception {
        Path cfg = file("zoo.cfg", """
                dataDir=/tmp/x
                autopurge.purgeInterval=1
                electionAlg=3
                """);
        assertThat(SettingsLoader.load(cfg, Map.of(), Map.of()).notices())
                .containsExactly("zoo.cfg: ignoring unsupported keys: autopurge.purgeInterval," + " electionAlg");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "clientPort=x # clientPort in zoo.cfg: \"x\" must be a whole number from 0 to 65535",
                "tickTime=x # tickTime in zoo.cfg: \"x\" must be a whole number",
                "server.1=a:2888 # server.1 in zoo.cfg: \"a:2888\": must be host:peerPort:electionPort",
                "server.x=a:2888:3888 # server.x in zoo.cfg: \"a:2888:3888\": the server ID must be from 1 to 254",
                "server.1=a:2888:3888:observer # must be a comma-separated list of servers",
                "server.1=a:2888:3888:judge # must be host:peerPort:electionPort[:participant|:observer]",
                "server.1=a:0:3888 # port 0 must be between 1 and 65535",
                "server.1=a:1:2|b:1:2 # multiple addresses per server are not supported",
                "server.0=a:1:2 # from 1 to 254, but is 0; renumber",
                "server.1001=a:1:2 # from 1 to 254, but is 1001; renumber",
                "server.10000000001=a:1:2 # but is 10000000001; renumber",
                "peerType=judge # must be participant or observer, but is \"judge\"",
                "server.1=a:1:2\\ngroup.1=1\\ngroup.2=2 # multiple server groups are not supported",
                "server.1=a:1:2\\ngroup.1=2:3 # group [2, 3] must contain all voters: [1]",
                "server.1=a:1:2\\nweight.2=3 # weight.2 refers to an unknown server",
                "server.1=a:1:2\\nweight.1=x # expected an integer weight, but found \"x\"",
                "dynamicConfigFile=/none/such # dynamicConfigFile in zoo.cfg: file not found: /none/such",
                "server.1=a:1:2\\nserver.2=b:1:2 # it must contain this server's ID, one of [1, 2]",
            })
    void invalid_zoo_cfg_is_rejected_with_a_specific_message(String line, String problem) throws Exception {
        String text = "dataDir=" + dir.resolve("none") + "\n" + line.replace("\\n", "\n") + "\n";
        assertThat(problemsOfZoo(text)).contains(problem);
    }

    @Test
    void client_port_0_is_unset_as_in_zookeeper() throws Exception {
        String unset = "dataDir=" + dir + "\nclientPort=0\n";
        Path tlsOnly = file("tls.cfg", unset + "secureClientPort=2281\n");
        assertThat(SettingsLoader.load(tlsOnly, Map.of(), Map.of()).find(Settings.CLIENT_PORT))
                .isNull();
        Path inServerLine = file("line.cfg", unset + "server.1=a:1:2;2182\n");
        assertThat(SettingsLoader.load(inServerLine, Map.of(), Map.of()).get(Settings.CLIENT_PORT))
                .isEqualTo(2182);
    }

    @Test
    void zoo_cfg_without_data_dir_is_rejected() throws Exception {
        assertThat(problemsOfZoo("clientPort=2181")).hasLineCount(1).contains("dataDir", "missing");
        Path wrongCase = file("zoo.cfg", "datadir=/data");
        assertThatThrownBy(() -> SettingsLoader.load(wrongCase, Map.of("LATCHKEY_ID", "1"), Map.of()))
                .hasMessage("zoo.cfg: dataDir is missing");
    }

    @Test
    void invalid_myid_is_reported_with_its_path() throws Exception {
        Files.writeString(dir.resolve("myid"), "two");
        assertThat(problemsOfZoo("dataDir=" + dir + "\nserver.1=a:1:2\nserver.2=b:1:2"))
                .isEqualTo(dir.resolve("myid") + ": \"two\" must be a whole number from 1 to 254");
    }

    @ParameterizedTest
    @ValueSource(strings = {"zoo.cfg", "zookeeper.properties", "anything"})
    void zoo_cfg_is_detected_by_its_keys_not_its_file_name(String name) throws Exception {
        for (String line : List.of("dataDir = /tmp/z", "dataDir: /tmp/z", "! comment\nsnapCount 9\ndataDir /tmp/z")) {
            Path file = file(name, "\n# comment: yes\n" + line + "\n");
            assertThat(SettingsLoader.load(file, Map.of(), Map.of()).get(Settings.DATA_DIR))
                    .as(line)
                    .isEqualTo(Path.of("/tmp/z"));
        }
        assertThat(SettingsLoader.load(file(name, "id: 1\n"), Map.of(), Map.of())
                        .zooKeeperFile())
                .isFalse();
    }
}
