package io.latchkey.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whom ZooKeeper keeps out because of its {@code zoo.cfg}, this server keeps out too, or says that it doesn't. */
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
    void acls_are_off_with_one_word_alone(String word, boolean off) throws Exception {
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
    void either_of_two_keys_makes_clients_sign_in(String enforced, String bySasl, boolean required) throws Exception {
        String lines = (enforced == null ? "" : "enforce.auth.enabled=" + enforced + "\nenforce.auth.schemes=sasl\n")
                + (bySasl == null ? "" : "sessionRequireClientSASLAuth=" + bySasl);
        ResolvedSettings settings = read(lines);
        assertThat(settings.get(Settings.CLIENT_SIGN_IN_REQUIRED)).isEqualTo(required);
        assertThat(settings.notices()).isEmpty();
    }

    @ParameterizedTest
    @Tag("access-31")
    @CsvSource({"none, none", "Want, want", "NEED, need", "'', need", ", need"})
    void by_tls_clients_need_a_certificate_unless_the_file_says_otherwise(String word, String auth) throws Exception {
        assertThat(read("secureClientPort=2281\n" + (word == null ? "" : "ssl.clientAuth=" + word))
                        .get(Settings.CLIENT_TLS_CLIENT_AUTH))
                .isEqualTo(auth);
    }

    @ParameterizedTest
    @CsvSource({"false, ", "no, ", "true, super:D/InIHSb7yEEbrWz8b9l71RjZJU="})
    void without_the_scheme_digest_there_is_no_super_user_by_it(String enabled, String superDigest) throws Exception {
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
    void with_a_port_for_tls_alone_there_is_no_other() throws Exception {
        ResolvedSettings settings = read("secureClientPort=2281");
        assertThat(settings.find(Settings.CLIENT_PORT)).isNull();
        assertThat(EffectiveYaml.print(settings)).contains("  port: none  # file: clientPort");
        assertThat(read("secureClientPort=2281\nclientPort=2182").find(Settings.CLIENT_PORT))
                .isEqualTo(2182);
        assertThat(read("secureClientPort=2281\nserver.1=a.example:2888:3888;2183")
                        .find(Settings.CLIENT_PORT))
                .as("as the line of the server says")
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
    void the_line_of_a_server_may_name_its_port_for_tls(String line, Integer port, int tlsPort, String address)
            throws Exception {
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
                "admin.needClientAuth=true # any local user can access the HTTP API",
                "admin.forceHttps=true # plaintext on loopback until LATCHKEY_HTTP_TLS_CERTIFICATE",
                "ssl.clientHostnameVerification=true # host names are not verified",
                "DigestAuthenticationProvider.digestAlg=MD5 # MD5 is not supported",
                "authProvider.1=com.example.OurProvider # com.example.OurProvider is not supported",
                "enforce.auth.enabled=true\\nenforce.auth.schemes=digest # an unknown digest",
                "client.portUnification=true # TLS clients must connect to secureClientPort",
                "ssl.quorum.clientAuth=need # No encryption or authentication is enabled by ssl.quorum.clientAuth",
                "quorum.auth.enableSasl=true # No encryption or authentication is enabled by quorum.auth.enableSasl",
            })
    void who_is_not_kept_out_here_is_named(String lines, String notice) throws Exception {
        assertThat(read(lines.replace("\\n", "\n")).notices())
                .singleElement()
                .asString()
                .contains("zoo.cfg", notice);
    }

    @ParameterizedTest
    @CsvSource({
        "admin.needClientAuth=false",
        "'admin.needClientAuth=true\nadmin.enableServer=false'",
        "DigestAuthenticationProvider.enabled=true",
        "DigestAuthenticationProvider.digestAlg=SHA1",
        "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
        "authProvider.x509=org.apache.zookeeper.server.auth.X509AuthenticationProvider"
    })
    void what_is_so_anyway_needs_no_word(String line) throws Exception {
        assertThat(read(line).notices()).isEmpty();
    }

    @Test
    void who_signs_in_by_sasl_is_found_where_people_say_so() throws Exception {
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
    void who_names_such_a_file_himself_is_told_of_its_faults_at_the_start() throws Exception {
        Path yaml = Files.writeString(dir.resolve("latchkey.yaml"), "client: {jaasFile: '" + jaas(JAAS) + "'}");
        ServerConfig config = ServerConfig.of(SettingsLoader.load(yaml, Map.of(), Map.of()));
        assertThat(config.protection().sasl().secret("bob")).isNotNull();
        assertThat(config.protection().sasl().secret("peer")).isNull();
        assertThat(config.toString())
                .doesNotContain(String.valueOf(config.protection().sasl().secret("bob")));
        jaas("Client {};");
        assertThatThrownBy(() -> ServerConfig.of(SettingsLoader.load(yaml, Map.of(), Map.of())))
                .hasMessageStartingWith("client.jaasFile in latchkey.yaml, line 1: ");
    }

    @Test
    void a_section_with_another_name_is_taken_from_there() throws Exception {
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
    void a_file_without_users_is_named_and_not_repeated(String text, String why) throws Exception {
        ResolvedSettings settings = read("java.security.auth.login.config=" + jaas(text));
        assertThat(settings.find(Settings.CLIENT_JAAS_FILE)).isNull();
        assertThat(settings.notices())
                .singleElement()
                .asString()
                .contains("SASL authentication is disabled", why)
                .doesNotContain("hunter2");
    }

    @Test
    void what_else_zookeeper_is_told_elsewhere_is_named_without_its_value() throws Exception {
        Files.writeString(
                dir.resolve("java.env"),
                "SERVER_JVMFLAGS='-Dzookeeper.sessionRequireClientSASLAuth=true -Dzookeeper.skipACL=hunter2'");
        assertThat(read("skipACL=no").notices())
                .containsExactly("ZooKeeper options in " + dir.resolve("java.env") + " are not read; move"
                        + " these keys to zoo.cfg to apply them: sessionRequireClientSASLAuth");
    }
}
