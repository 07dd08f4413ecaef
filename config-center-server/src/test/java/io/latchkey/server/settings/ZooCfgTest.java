package io.latchkey.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An existing {@code zoo.cfg} configures a server that behaves as ZooKeeper would. */
class ZooCfgTest {
    private static final String DIGEST = "super:D/InIHSb7yEEbrWz8b9l71RjZJU=";

    @TempDir
    Path dir;

    private ResolvedSettings read(String lines) throws Exception {
        return read(lines, Map.of());
    }

    private ResolvedSettings read(String lines, Map<String, String> environment) throws Exception {
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\n" + lines + "\n");
        return SettingsLoader.load(file, environment, Map.of());
    }

    @Test
    void tick_time_defaults_to_zookeepers_3000_ms() throws Exception {
        ResolvedSettings settings = read("initLimit=10");
        assertThat(settings.get(Settings.CLIENT_TICK_TIME_MS)).isEqualTo(3_000);
        assertThat(settings.get(Settings.ENGINE_INIT_LIMIT_MS)).isEqualTo(30_000);
        assertThat(read("tickTime=2000").get(Settings.CLIENT_TICK_TIME_MS)).isEqualTo(2_000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "mntr, ruok # mntr ruok srvr",
                "mntr,ruok, # mntr ruok srvr",
                "mntr,\u00A0ruok # mntr ruok srvr",
                " mntr ,, conf, telnet close # conf mntr srvr",
                "* # * srvr",
                "'' # srvr",
            })
    void four_letter_whitelist_is_parsed_leniently_and_always_includes_srvr(String whitelist, String words)
            throws Exception {
        assertThat(read("4lw.commands.whitelist=" + whitelist).get(Settings.CLIENT_FOUR_LETTER_WORDS))
                .isEqualTo(Set.of(words.split(" ")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssl.crl", "ssl.ocsp"})
    void revocation_setting_enables_strict_crl_checks(String key) throws Exception {
        ResolvedSettings with = read(key + "=true", Map.of("LATCHKEY_CLIENT_TLS_CRL", "clients.crl"));
        assertThat(with.notices()).isEmpty();
        assertThat(with.get(Settings.CLIENT_TLS_REVOKED_STRICT)).isTrue();
        assertThat(read(key + "=false").notices()).isEmpty();
    }

    @Test
    void super_digest_is_applied_and_never_printed() throws Exception {
        ResolvedSettings settings = read("DigestAuthenticationProvider.superDigest=" + DIGEST);
        assertThat(settings.get(Settings.CLIENT_SUPER_DIGEST)).isEqualTo(DIGEST);
        assertThat(settings.notices()).isEmpty();
        assertThat(EffectiveYaml.print(settings)).doesNotContain(DIGEST);
    }

    @Test
    void feature_switches_and_limits_are_mapped_to_settings() throws Exception {
        ResolvedSettings settings = read("""
                skipACL=yes
                reconfigEnabled=false
                extendedTypesEnabled=false
                enforceQuota=true
                readonlymode.enabled=true
                globalOutstandingLimit=500
                znode.container.checkIntervalMs=5000
                connection_throttle_tokens=20
                connection_throttle_fill_time=100
                connection_throttle_fill_count=3
                """);
        assertThat(settings.get(Settings.CLIENT_SKIP_ACL)).isTrue();
        assertThat(settings.get(Settings.CLIENT_RECONFIG)).isFalse();
        assertThat(settings.get(Settings.CLIENT_TIMES_TO_LIVE)).isFalse();
        assertThat(settings.get(Settings.CLIENT_ENFORCE_QUOTA)).isTrue();
        assertThat(settings.get(Settings.CLIENT_READ_ONLY_MODE)).isTrue();
        assertThat(settings.get(Settings.ENGINE_PENDING_MAX)).isEqualTo(500);
        assertThat(settings.get(Settings.ENGINE_CONTAINER_CHECK_MS)).isEqualTo(5_000);
        assertThat(settings.get(Settings.CLIENT_NEW_PER_SECOND_MAX)).isEqualTo(30);
    }

    @ParameterizedTest
    @CsvSource({
        "znode.container.checkIntervalMs=0, engine.containerCheckMs, 1",
        "snapCount=0, engine.snapshotTxns, 1",
        "snapCount=99999999999999999999, engine.snapshotTxns, 2147483647",
        "maxClientCnxns=-1, client.maxPerAddress, 0",
        "tickTime=1, client.tickTimeMs, 10",
        "maxSessionTimeout=2000000000, client.maxSessionTimeoutMs, 86400000",
        "initLimit=1000000, engine.initLimitMs, 86400000",
    })
    void out_of_range_number_is_clamped_with_a_notice(String line, String setting, String nearest) throws Exception {
        ResolvedSettings settings = read(line);
        Setting<?> known = Objects.requireNonNull(Settings.byName(setting));
        assertThat(Objects.requireNonNull(settings.given(known)).text()).isEqualTo(nearest);
        assertThat(settings.notices())
                .singleElement()
                .asString()
                .startsWith(line.replaceAll("=.*", ""))
                .contains("the range of " + setting, "using " + nearest);
    }

    @ParameterizedTest
    @ValueSource(strings = {"clientPort=70000", "secureClientPort=-1", "snapCount=many"})
    void invalid_port_or_non_numeric_value_is_rejected_instead_of_clamped(String line) {
        assertThatThrownBy(() -> read(line)).isInstanceOf(ConfigException.class).hasMessageContaining("must be");
    }

    @Test
    void omitted_keys_keep_latchkeys_defaults() throws Exception {
        ResolvedSettings settings = read("clientPort=2181");
        assertThat(settings.get(Settings.CLIENT_RECONFIG)).isTrue();
        assertThat(settings.get(Settings.CLIENT_TIMES_TO_LIVE)).isTrue();
        assertThat(settings.get(Settings.CLIENT_NEW_PER_SECOND_MAX)).isZero();
    }

    @Test
    void wildcard_admin_server_address_stays_on_loopback_with_a_notice() throws Exception {
        ResolvedSettings open = read("admin.serverAddress=0.0.0.0");
        assertThat(open.get(Settings.HTTP_ADDRESS)).isEqualTo("127.0.0.1");
        assertThat(open.notices())
                .containsExactly(
                        "admin.serverAddress in zoo.cfg: the HTTP API and admin UI listen on 127.0.0.1 instead of"
                                + " 0.0.0.0; to allow remote access, create a user, enable TLS and set"
                                + " LATCHKEY_HTTP_ADDRESS=0.0.0.0");
        ResolvedSettings local = read("admin.serverAddress=localhost");
        assertThat(local.get(Settings.HTTP_ADDRESS)).isEqualTo("localhost");
        assertThat(local.notices()).isEmpty();
    }

    @Test
    void kubernetes_service_link_variables_are_ignored() throws Exception {
        Map<String, String> environment = Map.of(
                "LATCHKEY_CLIENT_PORT", "tcp://10.0.0.1:2181",
                "LATCHKEY_CLIENT_PORT_2181_TCP", "tcp://10.0.0.1:2181",
                "LATCHKEY_CLIENT_SERVICE_HOST", "10.0.0.1");
        ResolvedSettings settings = SettingsLoader.load(null, environment, Map.of());
        assertThat(settings.get(Settings.CLIENT_PORT)).isEqualTo(2181);
        assertThat(settings.notices()).isEmpty();
    }
}
