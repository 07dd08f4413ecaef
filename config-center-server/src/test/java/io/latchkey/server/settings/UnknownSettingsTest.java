package io.latchkey.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnknownSettingsTest {
    private static final String SECRET = "hunter2";

    private static ResolvedSettings load(Map<String, String> environment) throws ConfigException {
        return SettingsLoader.load(null, environment, Map.of());
    }

    private static void assertRejected(String variable, String... expected) {
        assertThatThrownBy(() -> load(Map.of(variable, SECRET)), variable)
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(variable, "is not a setting")
                .hasMessageContainingAll(expected)
                .hasMessageNotContaining(SECRET);
    }

    private static void assertHarmless(Map<String, String> environment) throws ConfigException {
        ResolvedSettings settings = load(environment);
        assertThat(settings.notices()).isEmpty();
        assertThat(Settings.ALL).allMatch(settings::isDefault);
    }

    @ParameterizedTest
    @CsvSource({
        "LATCHKEY_CLIENT_SIGNIN_REQUIRED, CLIENT_SIGN_IN_REQUIRED",
        "LATCHKEY_CLEINT_SIGN_IN_REQUIRED, CLIENT_SIGN_IN_REQUIRED",
        "LATCHKEY_CLIENT_REQUIRE_SIGN_IN, CLIENT_SIGN_IN_REQUIRED",
        "LATCHKEY_SIGN_IN_REQUIRED, CLIENT_SIGN_IN_REQUIRED",
        "LATCHKEY_SIGNIN_REQUIERD, CLIENT_SIGN_IN_REQUIRED",
        "LATCHKEY_HTTP_SIGN_IN_REQUIRED, CLIENT_SIGN_IN_REQUIRED",
        "LATCHKEY_ZK_SIGN_IN_REQUIRED, CLIENT_SIGN_IN_REQUIRED",
        "latchkey.client.signInRequired, CLIENT_SIGN_IN_REQUIRED",
        "LATCHKEYCLIENT__PORT_, CLIENT_PORT",
        "LATCH_KEY_CLIENT_PORT, CLIENT_PORT",
        "LATCHKEY_CLIENT_PROT, CLIENT_PORT",
        "LATCHKEY_PORT, HTTP_PORT",
        "LATCHKEY_PEER_SECRET, PEERS_SECRET",
        "LATCHKEY_HTTP_TLS_CERT, HTTP_TLS_CERTIFICATE",
        "LATCHKEY_DATA, DATA_DIR",
        "LATCHKEY_SERVER_ID, ID",
        "LATCHKEY_IDD, ID",
        "LATCHKEY_CLIENT_TIMES_TO_LIVE, CLIENT_TTL_ENABLED",
        "LATCHKEY_CLIENT_TLS_REVOKED, CLIENT_TLS_CRL",
        "LATCHKEY_CLIENT_TLS_REVOKED_STRICT, CLIENT_TLS_CRL_STRICT",
        "LATCHKEY_HTTP_TLS_REVOKED, HTTP_TLS_CRL",
        "LATCHKEY_PEERS_TLS_REVOKED, PEERS_TLS_CRL",
        "LATCHKEY_PEERSTLSREVOKED, PEERS_TLS_CRL",
        "LATCHKEY_TLS_REVOKED, PEERS_TLS_CRL",
        "LATCHKEY_HTTP_AUDIT_SYSLOG_AUTHORITY, HTTP_AUDIT_SYSLOG_CA",
        "LATCHKEY_HTTP_OTHER_CLUSTERS_AUTHORITY, HTTP_OTHER_CLUSTERS_CA"
    })
    void variable_that_resembles_a_setting_is_rejected_with_that_setting(String variable, String setting) {
        assertRejected(variable, "\"LATCHKEY_" + setting + "\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CLIENT_TLS", "HTTP_TLS", "PEERS_TLS", "HTTP_OIDC", "HTTP_WEBHOOK"})
    void unknown_word_in_a_group_is_rejected_with_the_settings_of_the_group(String group) {
        for (String suffix : List.of("", "_PASSWORD", "_PASSWORD_FILE")) {
            assertRejected("LATCHKEY_" + group + "_AUTHORITY" + suffix, "\"LATCHKEY_" + group + "_CA" + suffix + "\"");
        }
    }

    @Test
    void unknown_name_in_a_large_section_is_rejected_with_the_command_that_lists_it() {
        assertRejected("LATCHKEY_HTTP_BANANA", "latchkey server --help");
    }

    @Test
    void every_setting_is_rejected_with_a_missing_letter_or_in_lower_case() {
        List<String> known = Settings.ALL.stream().map(Setting::variable).toList();
        for (String variable : known) {
            List<String> typos = new ArrayList<>(List.of(variable.toLowerCase(Locale.ROOT)));
            for (int i = Settings.ENVIRONMENT_PREFIX.length(); i < variable.length(); i++) {
                typos.add(variable.substring(0, i) + variable.substring(i + 1));
            }
            typos.removeIf(typo -> known.contains(typo) || typo.length() == Settings.ENVIRONMENT_PREFIX.length() + 1);
            typos.forEach(typo -> assertRejected(typo, "\"" + variable + "\""));
        }
    }

    @Test
    void value_that_became_part_of_the_name_is_not_printed() {
        assertThatThrownBy(() -> load(Map.of("LATCHKEY_PEERS_SECRET: " + SECRET, "")))
                .hasMessageContaining("LATCHKEY_PEERS_SECRET")
                .hasMessageNotContaining(SECRET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "_HTTP", "_PEERS", "_CLIENT", "_CLIENT_TLS", "_HTTP_HEALTH", "_SERVERS", "2"})
    void variables_of_a_kubernetes_service_are_harmless(String suffix) throws Exception {
        String service = "LATCHKEY" + suffix;
        assertHarmless(Map.of(
                service + "_SERVICE_HOST", "10.0.0.1",
                service + "_SERVICE_PORT", "2181",
                service + "_SERVICE_PORT_CLIENT_TLS", "2281",
                service + "_PORT", "tcp://[fd00::1]:2181",
                service + "_PORT_2181_TCP", "tcp://10.0.0.1:2181",
                service + "_PORT_2181_TCP_PROTO", "tcp",
                service + "_PORT_2181_TCP_PORT", "2181",
                service + "_PORT_53_UDP_ADDR", "10.0.0.1"));
    }

    @Test
    void only_a_port_is_taken_for_a_kubernetes_variable() {
        assertThatThrownBy(() -> load(Map.of("LATCHKEY_HTTP_AUDIT_SYSLOG", "tcp://syslog.example:6514")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("LATCHKEY_HTTP_AUDIT_SYSLOG");
    }

    @Test
    void variables_of_the_clients_and_unrelated_ones_are_harmless() throws Exception {
        Map<String, String> environment = new HashMap<>(Map.of("CLIENT_PORT", "x", "_LATCHKEY_RUN_1", "x"));
        """
        ADMIN_KEY_FILE API CA CERT_PASSWORD_FILE DIR ENABLED JAVA_OPTS LABELS_DATA_DIR LOGIN_FILE PASSWORD_FILE SERVER
        SERVERS SESSION_TIMEOUT SNAPSHOT_DIR SNAPSHOTDIR TLS TLS_CA TLS_ENABLED TOKEN TOKEN_FILE USER
        HOME VERSION IMAGE UID PID BUILD_ID INSTALL_DIR BACKUP_DIR DATABASE_URL TEST_TIMINGS DOCS_BASE OPTS _
        """.lines()
                .flatMap(line -> List.of(line.split(" ")).stream())
                .forEach(name -> environment.put("LATCHKEY_" + name, "x"));

        assertHarmless(environment);
    }

    @Test
    void unknown_key_in_the_file_is_rejected_with_the_same_suggestion(@TempDir Path dir) throws Exception {
        Path file = Files.writeString(dir.resolve("latchkey.yaml"), "peers: {tlsRevoked: /crl}");

        assertThatThrownBy(() -> SettingsLoader.load(file, Map.of(), Map.of()))
                .hasMessageEndingWith("\"peers.tlsRevoked\" is not a setting; did you mean \"peers.tlsCrl\"?");
    }
}
