package io.latchkey.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.http.support.CompatConfig;
import io.latchkey.server.http.support.RemoteClusters;
import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.peer.PeerCredentials;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.setup.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid and invalid settings from YAML files, environment variables and flags. */
class SettingsLoaderTest {
    @TempDir
    Path dir;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(dir.resolve(name), text);
    }

    private static ServerConfig load(@Nullable Path file, Map<String, String> env, Map<Setting<?>, String> flags)
            throws ConfigException {
        return ServerConfig.of(SettingsLoader.load(file, env, flags));
    }

    private ServerConfig yaml(String text) throws ConfigException, IOException {
        return load(file("latchkey.yaml", text), Map.of(), Map.of());
    }

    private String problemsOfYaml(String text) throws IOException {
        Path file = file("latchkey.yaml", text);
        try {
            load(file, Map.of(), Map.of());
        } catch (ConfigException e) {
            return e.getMessage();
        }
        throw new AssertionError("expected a rejection of: " + text);
    }

    private static Map<Integer, MemberSpec> serversOf(String text) throws Exception {
        return Objects.requireNonNull(SettingsLoader.load(null, Map.of("LATCHKEY_PEERS_SERVERS", text), Map.of())
                .find(Settings.PEERS_SERVERS));
    }

    /** As for a pod that is given the initial servers and its own name. */
    @Test
    void duplicate_server_entry_is_accepted_only_if_identical() throws Exception {
        assertThat(serversOf("1=a:2888,2=b:2888,2=b:2888")).isEqualTo(serversOf("1=a:2888,2=b:2888"));
        assertThatThrownBy(() -> serversOf("1=a:2888,2=b:2888,2=c:2888")).hasMessageContaining("unique IDs");
    }

    @Test
    void default_is_a_single_server_on_loopback() throws Exception {
        ServerConfig config = load(null, Map.of(), Map.of());
        assertThat(config.id()).isEqualTo(1);
        assertThat(config.peers()).isNull();
        assertThat(config.dataDir()).isEqualTo(Path.of("data").toAbsolutePath());
        assertThat(config.logDir()).isEqualTo(config.dataDir());
        assertThat(config.clients().address()).isEqualTo("127.0.0.1");
        assertThat(config.clients().port()).isEqualTo(2181);
        assertThat(config.clients().minSessionTimeoutMs()).isEqualTo(4_000);
        assertThat(config.clients().maxSessionTimeoutMs()).isEqualTo(40_000);
        assertThat(config.clients().fourLetterWords()).containsExactly("srvr");
        assertDefaultHttp(config);
        assertThat(config.httpOptional()).isFalse();
    }

    static void assertDefaultHttp(ServerConfig config) {
        assertThat(config.http().address()).isEqualTo("127.0.0.1");
        assertThat(config.http().port()).isEqualTo(8080);
        assertThat(config.http().adminKey()).isNull();
        assertThat(config.http().compat()).isEqualTo(CompatConfig.NONE);
        assertThat(config.http().remoteClusters()).isEqualTo(RemoteClusters.NONE);
        assertThat(config.settings().get(Settings.HTTP_ENABLED)).isTrue();
        assertThat(config.settings().get(Settings.HTTP_ADMIN_KEY_REQUIRED)).isTrue();
        assertThat(config.settings().find(Settings.HTTP_HEALTH_PORT)).isNull();
    }

    @Test
    void precedence_is_flag_then_environment_then_file_then_default() throws Exception {
        Path file = file("a.yaml", "client: {port: 1}\nhttp: {port: 2}\nid: 3\n");
        Map<String, String> env = Map.of("LATCHKEY_HTTP_PORT", "20", "LATCHKEY_ID", "30", "HTTP_PORT", "9");
        Map<Setting<?>, String> flags = Map.of(Settings.ID, "40");
        ServerConfig config = load(file, env, flags);
        assertThat(config.clients().port()).isEqualTo(1);
        assertThat(config.http().port()).isEqualTo(20);
        assertThat(config.id()).isEqualTo(40);
        assertThat(config.clients().tickMs()).isEqualTo(2_000);
    }

    @ParameterizedTest
    @CsvSource({
        "id, --id, LATCHKEY_ID",
        "client.maxPerAddress, --client-max-per-address, LATCHKEY_CLIENT_MAX_PER_ADDRESS",
        "engine.tickMs, --engine-tick-ms, LATCHKEY_ENGINE_TICK_MS",
        "data.logDir, --data-log-dir, LATCHKEY_DATA_LOG_DIR"
    })
    void flag_and_variable_names_are_derived_from_the_setting_name(String name, String flag, String variable) {
        Setting<?> setting = Objects.requireNonNull(Settings.byName(name));
        assertThat(setting.flag()).isEqualTo(flag);
        assertThat(setting.variable()).isEqualTo(variable);
    }

    @Test
    void yaml_lists_the_servers_as_a_map() throws Exception {
        ServerConfig config = yaml("""
                id: 2
                client:
                  address: 0.0.0.0
                  fourLetterWords: [srvr, ruok]
                peers:
                  servers:
                    1: a.example:2888
                    2: 0.0.0.0:2888
                    3: "[::1]:2890"
                  cluster: blue
                  secret: a secret of many characters
                """);
        assertThat(config.peers()).isNotNull();
        assertThat(config.peers().ensemble().servers())
                .containsEntry(1, new PeerAddress("a.example", 2888))
                .containsEntry(3, new PeerAddress("::1", 2890));
        assertThat(config.peers().bindAddress()).isEqualTo("0.0.0.0");
        assertThat(config.peers().credentials())
                .isEqualTo(new PeerCredentials("blue", "a secret of many characters", null, false));
        assertThat(config.clients().fourLetterWords()).containsExactlyInAnyOrder("srvr", "ruok");
    }

    @Test
    void all_problems_are_reported_together_with_line_numbers() throws Exception {
        assertThat(problemsOfYaml("""
                id: 300
                clinet:
                  port: 1
                client:
                  prot: 2181
                  port: many
                http:
                  port: 1
                  port: 2
                """).lines())
                .containsExactly(
                        "latchkey.yaml, line 2: \"clinet\" is not a setting; did you mean \"client\"?",
                        "latchkey.yaml, line 5: \"client.prot\" is not a setting; did you mean \"client.port\"?",
                        "latchkey.yaml, line 9: duplicate key \"http.port\"",
                        "id in latchkey.yaml, line 1: \"300\" must be a whole number from 1 to 254",
                        "client.port in latchkey.yaml, line 6: \"many\" must be a whole number from 0 to 65535, or none");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "client: 5 | line 1: \"client\" must be a section",
                "- a | the configuration must be a mapping",
                "id: [1] | line 1: id must be a whole number from 1 to 254",
                "id: {a: 1} | line 1: id must be a whole number",
                "id: 'x | invalid YAML",
                "id: 1 : 2 | invalid YAML",
                "engine: {tickMs: 5s} | \"5s\" must be a whole number from 1 to 1000, without a unit",
                "http: {enabled: perhaps} | http.enabled in latchkey.yaml, line 1: \"perhaps\" must be true or false",
                "engine: {shortEpochs: 255} | engine.shortEpochs in latchkey.yaml, line 1: \"255\" must be true or false",
                "peers: {servers: {1: a}} | ; server 1 has the invalid address \"a\"",
                "peers: {servers: 'a:1,b:1'} | for example 1=host1:2888,2=host2:2888; \"a:1\" must start with a server ID",
                "peers: {servers: {300: 'a:1'}} | ; ID 300 is not between 1 and 254",
                "peers: {servers: {1: 'a:0'}} | must be a comma-separated list of servers",
                "peers: {servers: '1=a:1,1=b:1'} | ; duplicate server ID 1",
                "peers: {servers: {1: 'a:1 observer'}} | ; all servers are observers",
                "peers: {servers: {1: 'a:1 weight=x'}} | must be a comma-separated list of servers",
                "client: {superDigest: 'super:secret'} | the value must be user:digest, where the digest is 28 to 88 characters",
                "peers: {servers: '1=::1:2888'} | must be a comma-separated list of servers",
                "peers: {secret: short} | the value must be a string of 16 to 1024 characters",
                "{id: 4, peers: {servers: {1: 'a:1', 2: 'b:1'}}} | server ID 4 is not listed in peers.servers in latchkey.yaml, line 1, which contains [1, 2]",
                "{id: 1, peers: {servers: {1: 'a:1', 2: '0.0.0.0:1'}}} | server 2 has the wildcard address 0.0.0.0:1",
                "{client: {port: 8080}} | both use port 8080",
                "{client: {port: 99}, peers: {servers: {1: 'a:99', 2: 'b:1'}}} | both use port 99",
                "http: {address: 0.0.0.0} | \"0.0.0.0\" is reachable from other hosts, which requires TLS and a user",
                "client: {minSessionTimeoutMs: 50000} | 50000 ms, must not exceed the maximum, 40000 ms",
                "peers: {frameBytesMax: 20000000, unsentBytesMax: 10000000, servers: {1: 'a:1', 2: 'b:1'}} | must be at least peers.frameBytesMax",
                "client: {fourLetterWords: [toolong]} | must be a list of four-letter commands",
                "client: {fourLetterWords: [[a]]} | expected a single value",
                "http: {otherClusters: {staging: 'latchkey.example:8080'}} | must be an http:// or https:// URL",
                "http: {otherClusters: {'a/b': 'https://a.example'}} | must start with a name of 1 to 40 letters",
                "http: {otherClusters: {staging: 'http://a.example'}} | would be sent to staging in plaintext; use https://",
            })
    void invalid_yaml_is_rejected_with_a_specific_message(String text, String problem) throws Exception {
        assertThat(problemsOfYaml(text)).contains(problem);
    }

    @Test
    @Tag("access-53")
    void peer_secret_is_omitted_from_errors_and_printed_settings() throws Exception {
        String secret = "hush".repeat(1_000);
        assertThat(problemsOfYaml("peers: {secret: " + secret + "}")).doesNotContain("hush");
        Map<String, String> env = Map.of(
                "LATCHKEY_PEERS_SECRET", "hush hush hush hush",
                "LATCHKEY_PEERS_CLUSTER", "blue",
                "LATCHKEY_PEERS_SERVERS", "1=a:1,2=b:1");
        ResolvedSettings settings = SettingsLoader.load(null, env, Map.of());
        assertThat(EffectiveYaml.print(settings))
                .doesNotContain("hush")
                .contains("secret is set (hidden)  # environment: LATCHKEY_PEERS_SECRET in the environment");
        assertThat(ServerConfig.of(settings).toString()).doesNotContain("hush");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http: {adminKey:hunter2-hunter2-hunter2}",
                "http: {adminKey=hunter2-hunter2-hunter2}",
                "http:\n  adminKey: *hunter2-hunter2-hunter2",
                "http:\n  adminKey: hunter2: hunter2",
                "http:\n  adminKey: 'hunter2",
                "http:\n  adminKey:\n    hunter2: hunter2",
                "http:\n  adminKey: [hunter2]",
                "http:\n  port: 1\n  adminKey:hunter2",
            })
    void yaml_error_does_not_quote_a_secret(String text) throws Exception {
        assertThat(problemsOfYaml(text)).contains("latchkey.yaml").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://ann:hunter2@proxy.example:3128", "ann:hunter2@proxy.example:3128"})
    void proxy_url_error_does_not_quote_the_password(String url) throws Exception {
        assertThat(problemsOfYaml("http: {webhookProxy: '" + url + "'}"))
                .contains("...@proxy.example:3128")
                .doesNotContain("hunter2");
    }

    @Test
    void secret_passed_as_a_flag_causes_a_notice_with_alternatives() throws Exception {
        Map<Setting<?>, String> flags = Map.of(
                Settings.HTTP_ADMIN_KEY,
                "hush hush hush hush",
                Settings.CLIENT_SUPER_DIGEST,
                "super:D/InIHSb7yEEbrWz8b9l71RjZJU=");
        assertThat(SettingsLoader.load(null, Map.of(), flags).notices())
                .containsExactly(
                        "--client-super-digest is visible to all users of this machine in the process list; use"
                                + " LATCHKEY_CLIENT_SUPER_DIGEST instead",
                        "--http-admin-key is visible to all users of this machine in the process list; use"
                                + " --http-admin-key-file FILE or LATCHKEY_HTTP_ADMIN_KEY instead");
        assertThat(SettingsLoader.load(null, Map.of("LATCHKEY_HTTP_ADMIN_KEY", "hush hush hush hush"), Map.of())
                        .notices())
                .isEmpty();
    }

    @Test
    void peer_secret_can_be_read_from_a_file() throws Exception {
        Path secret = file("secret", "from a file, long enough\n");
        ServerConfig config = yaml("peers: {servers: {1: 'localhost:1', 2: '[::1]:1'}, secretFile: '" + secret + "'}");
        assertThat(config.peers()).isNotNull();
        assertThat(config.peers().credentials().secret()).isEqualTo("from a file, long enough");
        assertThat(problemsOfYaml("peers: {servers: {1: 'a:1', 2: 'b:1'}, secretFile: /none/such}"))
                .contains("peers.secretFile", "line 1", "/none/such");
    }

    @Test
    void admin_key_is_read_inline_or_from_a_file_and_never_printed() throws Exception {
        assertThat(yaml("id: 1").http().adminKey()).isNull();
        assertThat(yaml("http: {adminKey: hush hush hush hush}").http().adminKey())
                .matches(loaded -> loaded.matches("hush hush hush hush"));
        Path key = file("key", "hush hush, from a file\n");
        ResolvedSettings settings =
                SettingsLoader.load(null, Map.of("LATCHKEY_HTTP_ADMIN_KEY_FILE", key.toString()), Map.of());
        ServerConfig config = ServerConfig.of(settings);
        assertThat(config.http().adminKey()).matches(loaded -> loaded.matches("hush hush, from a file"));
        assertThat(config.toString() + EffectiveYaml.print(settings)).doesNotContain("hush");
        assertThat(EffectiveYaml.print(
                        SettingsLoader.load(null, Map.of(), Map.of(Settings.HTTP_ADMIN_KEY, "hush hush hush hush"))))
                .contains("adminKey is set (hidden)  # flag: --http-admin-key")
                .doesNotContain("hush");
    }

    @Test
    void byte_order_mark_is_stripped_from_key_and_password_files() throws Exception {
        Path secret = file("marked", "\uFEFFhush hush hush hush\r\n");
        assertThat(yaml("http: {adminKeyFile: " + secret + "}").http().adminKey())
                .matches(loaded -> loaded.matches("hush hush hush hush"));
        ServerTls.Config tls = yaml("http: {tlsCertificate: " + file("store", "any") + ", tlsPasswordFile: " + secret
                        + "}")
                .protection()
                .http();
        assertThat(tls).isNotNull();
        assertThat(tls.certificate().password()).isEqualTo("hush hush hush hush");
    }

    @Test
    void peer_secret_keeps_its_byte_order_mark_for_rolling_upgrades() throws Exception {
        Path secret = file("marked", "\uFEFFhush hush hush hush\r\n");
        ServerConfig config = yaml("peers: {servers: {1: 'localhost:1', 2: '[::1]:1'}, secretFile: " + secret + "}");
        assertThat(config.peers()).isNotNull();
        assertThat(config.peers().credentials().secret()).isEqualTo("\uFEFFhush hush hush hush");
    }

    @Test
    @Tag("access-55")
    void invalid_admin_key_is_reported_without_quoting_it() throws Exception {
        Path file = file("key", "hush hush hush hush\n");
        assertThat(problemsOfYaml("http: {adminKey: hush hush hush hush, adminKeyFile: " + file + "}"))
                .contains("http.adminKey and http.adminKeyFile are mutually exclusive");
        assertThat(problemsOfYaml("http: {adminKey: hush hush hush hush, adminKeyRequired: false}"))
                .contains("must not be false while an admin key is configured");
        assertThat(problemsOfYaml("http: {adminKey: hush}"))
                .contains("must be a string of 16 to 1024 characters")
                .doesNotContain("hush");
        assertThat(problemsOfYaml("http: {adminKeyFile: /none/such}"))
                .contains("http.adminKeyFile in latchkey.yaml, line 1: cannot read /none/such");
        assertThat(problemsOfYaml("http: {adminKeyFile: " + file("short", "\n") + "}"))
                .contains("short must have at least 16 characters");
        for (String key : List.of("hush hush hush hüsh", "hush hush hush\nhush")) {
            assertThat(problemsOfYaml("http: {adminKeyFile: " + file("odd", key) + "}"))
                    .contains("all ASCII")
                    .doesNotContain("hush");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "servers: {1: 'localhost:1', 2: 'b:2888'} | peers.servers in latchkey.yaml, line 1: server 2 is at b:2888 and",
                "servers: {1: 'a:1', 2: 'b:1'}, cluster: blue | server 1 is at a:1 and",
                "servers: {1: 'a:1', 2: 'b:1'}, secret: a secret of many characters | server 1 is at a:1 and",
                "servers: {1: 'localhost:1', 2: '127.0.0.1:2'}, address: '::' | binds to \"::\"",
            })
    void non_loopback_peers_require_authentication_unless_insecure(String peers, String problem) throws Exception {
        assertThat(problemsOfYaml("peers: {" + peers + "}"))
                .contains(problem)
                .contains("set peers.cluster and either peers.secretFile or peers.tlsCertificate, peers.tlsKey and"
                        + " peers.tlsCa. To disable this check, set peers.insecure to true");
        assertThat(yaml("peers: {" + peers + ", insecure: true}").peers()).isNotNull();
    }

    @Test
    void single_server_opens_its_peer_port_only_on_loopback_or_with_authentication() throws Exception {
        assertThat(yaml("peers: {servers: {1: 'a:1'}}").peers()).isNull();
        assertThat(yaml("peers: {servers: {1: 'localhost:1'}}").peers()).isNotNull();
        assertThat(yaml("peers: {servers: {1: 'a:1'}, cluster: blue, secret: a secret of many characters}")
                        .peers())
                .isNotNull();
    }

    @Test
    void peer_tls_requires_certificate_key_and_ca() throws Exception {
        Path pem = file("a.pem", "certificate");
        String servers = "peers: {servers: {1: 'a:1', 2: 'b:1'}, cluster: blue, ";
        ServerConfig config = yaml(servers + "tlsCertificate: %1$s, tlsKey: %1$s, tlsCa: %1$s}".formatted(pem));
        assertThat(config.peers()).isNotNull();
        assertThat(config.peers().credentials())
                .isEqualTo(new PeerCredentials("blue", null, new PeerCredentials.Tls(pem, pem, pem), false));
        assertThat(problemsOfYaml(servers + "tlsCertificate: " + pem + "}")).contains("peer TLS requires");
        assertThat(problemsOfYaml(servers + "tlsKey: /none/such}")).contains("peers.tlsKey", "line 1", "/none/such");
    }

    @Test
    void invalid_environment_variable_is_reported_by_name() {
        assertThatThrownBy(() -> load(null, Map.of("LATCHKEY_CLIENT_PORT", "10.0.0.1:2181"), Map.of()))
                .hasMessage("LATCHKEY_CLIENT_PORT in the environment: \"10.0.0.1:2181\" must be a whole number"
                        + " from 0 to 65535, or none");
    }

    /** A hosts file can map any of these names. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "lk_1",
                "lk-1.corp.",
                "xn--fiqs8s.example",
                "a+b",
                "10.0.0.1",
                "::1",
                "[::1]",
                "::ffff:10.0.0.1",
                "fe80::1%eth0",
                "fe80::1%eth0:1"
            })
    void any_valid_host_name_or_ip_address_is_accepted(String host) throws Exception {
        String plain = PeerAddress.withoutBrackets(host);
        assertThat(load(null, Map.of("LATCHKEY_CLIENT_ADDRESS", host), Map.of())
                        .clients()
                        .address())
                .isEqualTo(plain);
        String entry = (plain.contains(":") ? "[" + plain + "]" : plain) + ":2888";
        assertThat(serversOf("1=" + entry + ",2=other:2888").get(1).peers()).isEqualTo(new PeerAddress(plain, 2888));
    }

    @ParameterizedTest
    @ValueSource(strings = {"lk1:2181:", "http://lk1", "lk1/", "\"lk1\"", "'lk1'"})
    void host_with_a_port_scheme_path_or_quotes_is_rejected(String host) {
        assertThatThrownBy(() -> load(null, Map.of("LATCHKEY_CLIENT_ADDRESS", host), Map.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("LATCHKEY_CLIENT_ADDRESS", "host name");
        assertThatThrownBy(() -> serversOf("1=" + host + ":2888,2=other:2888"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("LATCHKEY_PEERS_SERVERS", "comma-separated");
    }

    @ParameterizedTest
    @ValueSource(strings = {"~/latchkey", "$HOME/latchkey", "${DATA}", "\"/var/lib/latchkey\"", "'/data'"})
    void unexpanded_shell_syntax_in_a_path_causes_a_notice(String path) throws Exception {
        assertThat(SettingsLoader.load(null, Map.of("LATCHKEY_DATA_DIR", path), Map.of())
                        .notices())
                .singleElement()
                .asString()
                .startsWith("LATCHKEY_DATA_DIR in the environment: " + path + " is used literally, as /");
        assertThat(SettingsLoader.load(null, Map.of("LATCHKEY_DATA_DIR", "/data/a~b"), Map.of())
                        .notices())
                .isEmpty();
    }

    /** The second entry would be parsed as the first server's client address, leaving a single server. */
    @Test
    void semicolon_separated_server_list_is_rejected() {
        assertThatThrownBy(() -> serversOf("1=a:2888;2=b:2888")).hasMessageContaining("comma-separated");
    }

    /** A typical copy-and-paste mistake. It is only a notice, because the other servers may still form a quorum. */
    @Test
    void two_servers_with_the_same_address_cause_a_notice() throws Exception {
        Map<String, String> list = Map.of("LATCHKEY_PEERS_SERVERS", "1=a:2888,2=b:2888,3=b:2888");
        assertThat(SettingsLoader.load(null, list, Map.of()).notices())
                .containsExactly("LATCHKEY_PEERS_SERVERS in the environment: servers 2 and 3 have the same address,"
                        + " b:2888");
    }

    /** An unfilled server list must not result in a single-server cluster. */
    @Test
    void empty_variable_is_rejected_unless_empty_is_a_valid_value() throws Exception {
        assertThatThrownBy(() -> serversOf(" "))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("LATCHKEY_PEERS_SERVERS", "empty");
        assertThat(load(null, Map.of("LATCHKEY_CLIENT_FOUR_LETTER_WORDS", ""), Map.of())
                        .clients()
                        .fourLetterWords())
                .isEmpty();
    }

    @Test
    void unreadable_settings_file_is_reported_with_the_reason() throws Exception {
        assertThatThrownBy(() -> load(dir.resolve("none.yaml"), Map.of(), Map.of()))
                .hasMessage("file not found: " + dir.resolve("none.yaml"));
        Path binary = Files.write(dir.resolve("b.yaml"), new byte[] {(byte) 0xff, (byte) 0xfd});
        assertThatThrownBy(() -> load(binary, Map.of(), Map.of())).hasMessageContaining("is not valid UTF-8");
        assertThatThrownBy(() -> load(dir, Map.of(), Map.of())).hasMessageContaining("cannot read");
    }

    @Test
    void yaml_supports_observers_and_weights() throws Exception {
        ServerConfig config = yaml("""
                peers:
                  servers:
                    1: localhost:2888 weight=2
                    2: localhost:2889
                    3: localhost:2890 observer clients=2183
                """);
        assertThat(config.servers().get(1).weight()).isEqualTo(2);
        assertThat(config.servers().get(3).observer()).isTrue();
        assertThat(config.servers().get(3).toMember(3).address()).isEqualTo("localhost:2890:3890;2183");
    }

    @Test
    void printed_effective_config_loads_to_the_same_settings() throws Exception {
        Path data = Files.createDirectories(dir.resolve("data \"quoted\""));
        Files.writeString(data.resolve("myid"), "1");
        Path cfg = file(
                "zoo.cfg",
                "dataDir=" + data + "\nserver.1=a:1:2\nserver.2=[::1]:1:2\nadmin.serverPort=8081\n"
                        + "4lw.commands.whitelist=*\nsnapCount=7\n");
        ResolvedSettings settings =
                SettingsLoader.load(cfg, Map.of(), Map.of(Settings.CLIENT_PORT, "5", Settings.PEERS_INSECURE, "true"));
        String printed = EffectiveYaml.print(settings);
        assertThat(printed)
                .contains("  port: 5  # flag: --client-port\n")
                .contains("  snapshotTxns: 7  # file: snapCount in zoo.cfg\n")
                .contains("  tickMs: 20  # default\n");
        ServerConfig again = yaml(printed);
        assertThat(again.servers()).isEqualTo(ServerConfig.of(settings).servers());
        for (Setting<?> setting : Settings.ALL) {
            assertThat(again.settings().find(setting)).as(setting.name()).isEqualTo(settings.find(setting));
        }
    }
}
