package io.latchkey.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.setup.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Latchkey enforces the access restrictions in a {@code zoo.cfg}, or reports those that it does not enforce. */
class ZooCfgAccessTest {
    private static final String JAAS = """
            Server {
              org.apache.zookeeper.server.auth.DigestLoginModule required
              user_super="adminsecret"
              user_bob="b\u00f6bs secret";
            };
            QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_peer="x"; };
            """;

    @TempDir
    Path dir;

    private ResolvedSettings read(String lines) throws Exception {
        return read(lines, Map.of());
    }

    private ResolvedSettings read(String lines, Map<String, String> environment) throws Exception {
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\n" + lines + "\n");
        return SettingsLoader.load(file, environment, Map.of());
    }

    private Path jaas(String text) throws Exception {
        return Files.writeString(dir.resolve("jaas.conf"), text);
    }

    @ParameterizedTest
    @CsvSource({"yes, true", "true, false", "YES, false", "on, false", "no, false", "'', false"})
    void skip_acl_is_enabled_only_by_lowercase_yes(String word, boolean off) throws Exception {
        assertThat(read("skipACL=" + word).get(Settings.CLIENT_SKIP_ACL)).isEqualTo(off);
    }

    @ParameterizedTest
    @CsvSource({
        "true, , true",
        "TRUE, false, true",
        "false, true, true",
        ", true, true",
        "false, false, false",
        "yes, , false",
        ", , false"
    })
    void enforce_auth_or_require_sasl_makes_sign_in_required(String enforced, String requireSasl, boolean required)
            throws Exception {
        String lines = (enforced == null ? "" : "enforce.auth.enabled=" + enforced + "\nenforce.auth.schemes=sasl\n")
                + (requireSasl == null ? "" : "sessionRequireClientSASLAuth=" + requireSasl);
        ResolvedSettings settings = read(lines);
        assertThat(settings.get(Settings.CLIENT_SIGN_IN_REQUIRED)).isEqualTo(required);
        assertThat(settings.notices()).isEmpty();
    }

    @ParameterizedTest
    @Tag("access-31")
    @CsvSource({"none, none", "Want, want", "NEED, need", "'', need", ", need"})
    void tls_client_auth_is_case_insensitive_and_defaults_to_need(String word, String auth) throws Exception {
        assertThat(read("secureClientPort=2281\n" + (word == null ? "" : "ssl.clientAuth=" + word))
                        .get(Settings.CLIENT_TLS_CLIENT_AUTH))
                .isEqualTo(auth);
    }

    @ParameterizedTest
    @CsvSource({"false, ", "no, ", "true, super:D/InIHSb7yEEbrWz8b9l71RjZJU="})
    void disabled_digest_provider_disables_the_super_digest(String enabled, String superDigest) throws Exception {
        assertThat(read("DigestAuthenticationProvider.superDigest=super:D/InIHSb7yEEbrWz8b9l71RjZJU=\n"
                                + "DigestAuthenticationProvider.enabled=" + enabled)
                        .find(Settings.CLIENT_SUPER_DIGEST))
                .isEqualTo(superDigest);
    }

    @Test
    void authentication_schemes_are_configured_as_in_zookeeper() throws Exception {
        ResolvedSettings settings = read("""
                DigestAuthenticationProvider.digestAlg=sha256
                DigestAuthenticationProvider.superDigest=super:wjySwxg860UATFtciuZ1lpzrCHrPeov6SPu/ZD56uig=
                authProvider.1=org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider
                ensembleAuthName=east, west
                """);
        assertThat(settings.get(Settings.CLIENT_DIGEST_ALGORITHM)).isEqualTo("SHA-256");
        assertThat(settings.find(Settings.CLIENT_ENSEMBLE_NAMES)).isEqualTo("east, west");
        assertThat(settings.notices()).isEmpty();
        assertThat(read("DigestAuthenticationProvider.enabled=false").get(Settings.CLIENT_DIGEST_ENABLED))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"10485760, 10485760", "0x9fffff, 10485759", "50000000, 16777216", "10m, 1048575"})
    void jute_maxbuffer_sets_the_request_size_limit(String given, int bytes) throws Exception {
        String flag = "-Xmx1g -Djute.maxbuffer=" + given;
        for (ResolvedSettings settings : List.of(
                read("jute.maxbuffer=" + given),
                read("", Map.of("SERVER_JVMFLAGS", flag)),
                SettingsLoader.load(null, Map.of("LATCHKEY_JAVA_OPTS", flag), Map.of()))) {
            assertThat(settings.get(Settings.CLIENT_FRAME_BYTES_MAX)).isEqualTo(bytes);
        }
    }

    @Test
    void secure_client_port_alone_disables_the_plaintext_port() throws Exception {
        ResolvedSettings settings = read("secureClientPort=2281");
        assertThat(settings.find(Settings.CLIENT_PORT)).isNull();
        assertThat(EffectiveYaml.print(settings)).contains("  port: none  # file: clientPort");
        assertThat(read("secureClientPort=2281\nclientPort=2182").find(Settings.CLIENT_PORT))
                .isEqualTo(2182);
        assertThat(read("secureClientPort=2281\nserver.1=a.example:2888:3888;2183")
                        .find(Settings.CLIENT_PORT))
                .as("the port from the server line")
                .isEqualTo(2183);
        assertThat(read("secureClientPort=2281", Map.of("LATCHKEY_CLIENT_PORT", "2184"))
                        .find(Settings.CLIENT_PORT))
                .isEqualTo(2184);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "a.example:2888:3888;2181;2281 # 2181 # 2281 #",
                "a.example:2888:3888:participant;10.0.0.1:2181;10.0.0.2:2281 # 2181 # 2281 # 10.0.0.2",
                "a.example:2888:3888;;2281 # # 2281 #",
            })
    void server_line_can_specify_the_tls_port(String line, Integer port, int tlsPort, String address) throws Exception {
        ResolvedSettings settings = read("server.1=" + line);
        assertThat(settings.find(Settings.CLIENT_PORT)).isEqualTo(port);
        assertThat(settings.find(Settings.CLIENT_TLS_PORT)).isEqualTo(tlsPort);
        assertThat(settings.find(Settings.CLIENT_TLS_ADDRESS)).isEqualTo(address);
        assertThat(settings.get(Settings.CLIENT_TLS_CLIENT_AUTH)).isEqualTo("need");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "DigestAuthenticationProvider.digestAlg=MD5 # MD5 is not supported",
                "enforce.auth.enabled=true\\nenforce.auth.schemes=digest # an unknown digest",
                "client.portUnification=true # TLS clients must connect to secureClientPort",
            })
    void unenforced_security_setting_causes_a_notice(String lines, String notice) throws Exception {
        assertThat(read(lines.replace("\\n", "\n")).notices())
                .singleElement()
                .asString()
                .contains("zoo.cfg", notice);
    }

    @ParameterizedTest
    @CsvSource({
        "DigestAuthenticationProvider.enabled=true",
        "DigestAuthenticationProvider.digestAlg=SHA1",
        "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
        "authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider"
    })
    void setting_that_matches_latchkeys_behavior_causes_no_notice(String line) throws Exception {
        assertThat(read(line).notices()).isEmpty();
    }

    @Test
    void jaas_file_is_found_in_zoo_cfg_jvm_flags_or_java_env() throws Exception {
        String flag = "-Djava.security.auth.login.config=" + jaas(JAAS);
        ResolvedSettings inFile = read("java.security.auth.login.config=" + dir.resolve("jaas.conf"));
        ResolvedSettings inVariable = read("", Map.of("SERVER_JVMFLAGS", "-Xmx1g " + flag + " -Da=b"));
        Files.writeString(dir.resolve("java.env"), "# old: -Dzookeeper.x=1\nexport SERVER_JVMFLAGS=\"" + flag + "\"\n");
        for (ResolvedSettings settings : new ResolvedSettings[] {inFile, inVariable, read("")}) {
            assertThat(settings.find(Settings.CLIENT_JAAS_FILE)).isEqualTo(dir.resolve("jaas.conf"));
            assertThat(settings.notices()).isEmpty();
        }
        assertThat(JaasFile.users(dir.resolve("jaas.conf"), "Server"))
                .containsExactlyInAnyOrderEntriesOf(Map.of("super", "adminsecret", "bob", "b\u00f6bs secret"));
    }

    @Test
    void explicit_jaas_file_is_loaded_and_validated_at_startup() throws Exception {
        Path yaml = Files.writeString(dir.resolve("latchkey.yaml"), "client: {jaasFile: '" + jaas(JAAS) + "'}");
        ServerConfig config = ServerConfig.of(SettingsLoader.load(yaml, Map.of(), Map.of()));
        assertThat(config.protection().sasl().secret("bob")).isNotNull();
        assertThat(config.protection().sasl().secret("peer")).isNull();
        assertThat(config.toString())
                .doesNotContain(String.valueOf(config.protection().sasl().secret("bob")));
        jaas("Client {};");
        assertThatThrownBy(() -> ServerConfig.of(SettingsLoader.load(yaml, Map.of(), Map.of())))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("client.jaasFile", "line 1");
    }

    @Test
    void sasl_serverconfig_selects_the_jaas_section() throws Exception {
        jaas(JAAS);
        ResolvedSettings settings = read(
                "java.security.auth.login.config=" + dir.resolve("jaas.conf") + "\nsasl.serverconfig=QuorumServer");
        assertThat(settings.get(Settings.CLIENT_JAAS_SECTION)).isEqualTo("QuorumServer");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "Server { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true; }; # Kerberos is not supported",
                "Client { x.Y required username=\"a\"; }; # has no section Server",
                "Server { x.Y required user_a=\"hunter2 hunter2; }; # is not a valid JAAS file",
                "Server { x.Y hunter2 user_a=\"b\"; }; # is not a valid JAAS file: syntax error near line ",
            })
    void unusable_jaas_file_disables_sasl_with_a_notice_that_omits_secrets(String text, String reason)
            throws Exception {
        ResolvedSettings settings = read("java.security.auth.login.config=" + jaas(text));
        assertThat(settings.find(Settings.CLIENT_JAAS_FILE)).isNull();
        assertThat(settings.notices())
                .singleElement()
                .asString()
                .contains("SASL authentication is disabled", reason)
                .doesNotContain("hunter2");
    }

    @Test
    void zookeeper_options_in_java_env_cause_a_notice_without_their_values() throws Exception {
        Files.writeString(
                dir.resolve("java.env"), "SERVER_JVMFLAGS='-Dzookeeper.enforceQuota=true -Dzookeeper.skipACL=hunter2'");
        assertThat(read("skipACL=no").notices())
                .containsExactly("ZooKeeper options in " + dir.resolve("java.env") + " are not read; move"
                        + " these keys to zoo.cfg to apply them: enforceQuota");
    }
}
