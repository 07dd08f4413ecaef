package io.latchkey.cli.init;

import static io.latchkey.cli.CliRun.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.settings.ResolvedSettings;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitCommandTest {
    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1");

    @TempDir
    Path dir;

    @Test
    void every_host_gets_its_id_all_peers_and_no_plaintext_port() throws Exception {
        succeed("A.example 192.0.2.7 [2001:DB8:0::1]:2999:2282:8443");

        List<String> hosts = List.of("a.example", "192.0.2.7", "2001_db8__1_2999");
        for (String host : hosts) {
            ResolvedSettings settings = settings(host);
            assertThat(settings.get(Settings.ID)).isEqualTo(hosts.indexOf(host) + 1);
            assertThat(peers(host)).containsExactly("a.example:2888", "192.0.2.7:2888", "[2001:db8::1]:2999");
            assertThat(settings.find(Settings.CLIENT_PORT)).isNull();
            assertThat(settings.get(Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE).toString())
                    .endsWith(Path.of("/etc/latchkey/admin.password").toString());
            assertThat(file(host + "/admin.password")).hasSameTextualContentAs(file("admin.password"));
            assertThat(file(host + "/ca.key")).doesNotExist();
        }
        assertThat(settings(hosts.get(2)).get(Settings.HTTP_PORT)).isEqualTo(8443);
        assertNames("a.example", "a.example");
        assertNames("192.0.2.7", "192.0.2.7");
        assertNames(hosts.get(2), "2001:db8:0:0:0:0:0:1");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void only_the_owner_can_read_secrets() throws IOException {
        succeed("a.example");
        succeed("--add b.example");
        succeed("--renew a.example");

        try (Stream<Path> tree = Files.walk(file(""))) {
            List<Path> secrets = tree.filter(path -> !path.toString().matches(".*\\.(crt|yaml)"))
                    .toList();
            assertThat(secrets).contains(file("ca.key"), file("renewal_1/a.example/server.key"));
            for (Path secret : secrets) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(secret)))
                        .as(secret.toString())
                        .endsWith("------");
            }
        }
    }

    @Test
    void servers_on_loopback_have_valid_settings_in_place() {
        Path awkward = dir.resolve("it's #1, [here]");
        CliRun run = CliRun.of("init", "--dir", awkward.toString(), "localhost", "localhost:2889:2282:8081", "::1");

        assertThat(run.exitCode()).as(run.err()).isZero();
        for (String host : List.of("localhost", "localhost_2889", "__1")) {
            CliRun check = CliRun.of(
                    "config",
                    "--config",
                    awkward.resolve(host + "/latchkey.yaml").toString());
            assertThat(check.exitCode()).as(check.err()).isZero();
        }
    }

    @Test
    void install_directory_holds_the_files_and_the_data() throws Exception {
        succeed("a.example --install-dir /srv/latchkey");

        assertThat(file("a.example/latchkey.yaml"))
                .content()
                .contains("dir: /srv/latchkey/data", "tlsKey: /srv/latchkey/server.key")
                .doesNotContain("/etc/", "/var/");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.example a_b.example              | DNS name
            ../a                               | DNS name
            *.example                          | DNS name
            a.example.                         | DNS name
            10.1                               | DNS name
            10.0.0.256                         | DNS name
            10.0.0.01                          | DNS name
            fe80::1%eth0                       | DNS name
            a.example --name a/b               | DNS name
            0.0.0.0                            | clients can connect to
            ::                                 | clients can connect to
            a.example:2888                     | HOST:PEER_PORT:CLIENT_PORT:HTTP_PORT
            [2001:db8::1]:2888                 | HOST:PEER_PORT:CLIENT_PORT:HTTP_PORT
            https://a.example                  | HOST:PEER_PORT:CLIENT_PORT:HTTP_PORT
            a.example:1:2:65536                | between 1 and 65535
            a.example:1:2:2                    | a.example:2 is used twice
            a.example b.example A.EXAMPLE      | a.example:2888 is used twice
            2001:db8::1 2001:db8:0:0:0:0:0:1   | is used twice
            localhost b.example                | loopback
            a.example --install-dir conf       | absolute path
            a.example --add --renew            | cannot be combined
            """)
    void invalid_arguments_write_nothing(String arguments, String message) {
        assertFails(init(arguments), ExitCode.USAGE, message);
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void existing_files_are_never_replaced() throws IOException {
        Files.createDirectory(file(""));
        succeed("a.example");
        Files.createDirectory(file("z.example"));
        Map<Path, String> before = contents();

        assertFails(init("b.example"), ExitCode.CONFLICT, "already exists", "--add");
        assertFails(init("--add a.example"), ExitCode.CONFLICT, "already server 1", "--renew");
        assertFails(init("--add b.example z.example"), ExitCode.CONFLICT, "z.example already exists");
        assertFails(init("--renew a.example b.example"), ExitCode.NOT_FOUND, "--add");

        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void failure_while_writing_leaves_nothing() {
        assertFails(init("a.example ca.key"), ExitCode.CONFLICT, "ca.key");
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void added_host_lists_the_cluster_and_reuses_no_id() throws Exception {
        succeed("a.example b.example c.example");
        Files.move(file("c.example"), dir.resolve("retired"));
        Files.delete(file("admin.password"));

        assertThat(succeed("--add d.example")).contains("latchkey members add 4=d.example:2888");

        assertThat(settings("d.example").get(Settings.ID)).isEqualTo(4);
        assertThat(peers("d.example")).contains("a.example:2888", "b.example:2888", "d.example:2888");
        assertThat(settings("d.example").find(Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE))
                .isNull();
        assertNames("d.example", "d.example");
    }

    @Test
    void renewal_has_a_new_key_and_keeps_all_earlier_names() throws Exception {
        succeed("a.example --name lb.example");
        succeed("--renew a.example --name 192.0.2.7");
        succeed("--renew a.example");

        assertNames("renewal_2/a.example", "a.example", "lb.example", "192.0.2.7");
        assertThat(certificate(file("renewal_2/a.example/server.crt")).getPublicKey())
                .isNotEqualTo(certificate(file("a.example/server.crt")).getPublicKey());
    }

    @Test
    void renewal_uses_the_ca_whose_key_is_present() throws Exception {
        succeed("a.example");
        Path next = dir.resolve("next");
        assertThat(CliRun.of("init", "--dir", next.toString(), "localhost").exitCode())
                .isZero();
        Files.copy(next.resolve("ca.key"), file("ca.key"), StandardCopyOption.REPLACE_EXISTING);
        assertFails(init("--renew a.example"), ExitCode.FAILED, "ca.crt");

        Files.writeString(file("ca.crt"), Files.readString(next.resolve("ca.crt")), StandardOpenOption.APPEND);
        succeed("--renew a.example");

        verify(certificate(file("renewal_1/a.example/server.crt")), next.resolve("ca.crt"));
    }

    @Test
    void own_ca_signs_the_certificates_and_its_key_reaches_no_host() throws Exception {
        Path own = dir.resolve("own");
        assertThat(CliRun.of("init", "--dir", own.toString(), "localhost").exitCode())
                .isZero();
        String both = Files.readString(own.resolve("ca.crt")) + Files.readString(own.resolve("ca.key"));
        Files.createDirectory(file(""));
        Files.writeString(file("ca.crt"), both);
        Files.writeString(file("ca.key"), both);

        succeed("a.example");

        verify(certificate(file("a.example/server.crt")), own.resolve("ca.crt"));
        assertThat(file("a.example/ca.crt")).hasSameTextualContentAs(own.resolve("ca.crt"));
    }

    private CliRun init(String arguments) {
        return CliRun.of(Stream.concat(Stream.of("init", "--dir", file("").toString()), Stream.of(arguments.split(" ")))
                .toArray(String[]::new));
    }

    private String succeed(String arguments) {
        CliRun run = init(arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private Path file(String name) {
        return dir.resolve("cluster").resolve(name);
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> tree = Files.walk(dir)) {
            for (Path path : tree.toList()) {
                contents.put(path, Files.isDirectory(path) ? "" : Files.readString(path));
            }
        }
        return contents;
    }

    private ResolvedSettings settings(String host) throws Exception {
        return SettingsLoader.load(file(host + "/latchkey.yaml"), Map.of(), Map.of());
    }

    private List<String> peers(String host) throws Exception {
        return settings(host).get(Settings.PEERS_SERVERS).values().stream()
                .map(member -> member.peers().toString())
                .toList();
    }

    private void assertNames(String host, String... names) throws Exception {
        X509Certificate certificate = certificate(file(host + "/server.crt"));
        verify(certificate, file("ca.crt"));
        assertThat(certificate.getSubjectAlternativeNames())
                .map(entry -> entry.get(1).toString())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(Stream.of(names), LOOPBACK.stream()).toList());
    }

    private static void verify(X509Certificate certificate, Path ca) throws Exception {
        PKIXParameters trust = new PKIXParameters(Set.of(new TrustAnchor(certificate(ca), null)));
        trust.setRevocationEnabled(false);
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)), trust);
    }

    private static X509Certificate certificate(Path file) throws Exception {
        try (InputStream in = Files.newInputStream(file)) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }
}
