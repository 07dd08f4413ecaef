package io.latchkey.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormerSettingNamesTest {
    @TempDir
    Path dir;

    private ResolvedSettings load(String yaml, Map<String, String> environment) throws Exception {
        return SettingsLoader.load(Files.writeString(dir.resolve("latchkey.yaml"), yaml), environment, Map.of());
    }

    @Test
    void former_names_apply_in_the_file_and_the_environment() throws Exception {
        ResolvedSettings settings = load(
                "client: {timesToLive: false, tlsRevoked: /crl}", Map.of("LATCHKEY_PEERS_TLS_AUTHORITY", "/ca.crt"));

        assertThat(settings.get(Settings.CLIENT_TIMES_TO_LIVE)).isFalse();
        assertThat(settings.find(Settings.CLIENT_TLS_REVOKED)).isEqualTo(Path.of("/crl"));
        assertThat(settings.find(Settings.PEERS_TLS_AUTHORITY.file())).isEqualTo(Path.of("/ca.crt"));
        assertThat(settings.notices()).isEmpty();
    }

    @Test
    void former_variable_overrides_the_current_name_in_the_file() throws Exception {
        ResolvedSettings settings =
                load("client: {ttlEnabled: true}", Map.of("LATCHKEY_CLIENT_TIMES_TO_LIVE", "false"));

        assertThat(settings.get(Settings.CLIENT_TIMES_TO_LIVE)).isFalse();
    }

    @Test
    void both_names_with_different_values_in_one_source_are_rejected() {
        assertThatThrownBy(() -> load("peers: {tlsCa: /a, tlsAuthority: /b}", Map.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("peers.tlsCa", "peers.tlsAuthority");
        assertThatThrownBy(() ->
                        load("id: 1", Map.of("LATCHKEY_PEERS_TLS_CA", "/a", "LATCHKEY_PEERS_TLS_AUTHORITY", "/b")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("LATCHKEY_PEERS_TLS_CA", "LATCHKEY_PEERS_TLS_AUTHORITY");
    }
}
