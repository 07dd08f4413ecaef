package io.latchkey.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.client.internal.session.SslContextFactory;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.zk.authn.TlsHandshake;
import io.latchkey.zab.testing.Allocation;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A TLS port that checks CRLs, and clients with real certificates. */
@Tag("e2e")
class RevokedCertificatesTest {
    private static final Instant TOMORROW = Instant.now().plus(1, ChronoUnit.DAYS);

    @TempDir
    private static Path dir;

    private static final Vertx vertx = Vertx.vertx();
    private static TestCertificate server;
    private static TestCertificate robot;
    private static TestCertificate other;
    /** From another CA with the same subject as {@link #robot}. */
    private static TestCertificate sameSubject;

    @BeforeAll
    static void createCertificates() throws Exception {
        server = TestCertificate.create(dir, "server", "ip:127.0.0.1");
        robot = TestCertificate.create(dir, "robot", "dns:robot");
        other = TestCertificate.create(dir, "other", "dns:other");
        sameSubject = TestCertificate.create(Files.createDirectory(dir.resolve("elsewhere")), "robot", "dns:robot");
    }

    @AfterAll
    static void stop() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    /** Trusts both clients, each of which is its own CA. */
    private static ServerTls port(Path revoked) throws IOException {
        return port(revoked, true);
    }

    private static ServerTls port(Path revoked, boolean nativeTls) throws IOException {
        Path both = Files.writeString(
                dir.resolve("authorities.crt"),
                Files.readString(robot.certificate()) + Files.readString(other.certificate()));
        KeyStoreSource authorities = new KeyStoreSource(both, null, null);
        return ServerTls.load(new ServerTls.Config(
                server.inPem(),
                authorities,
                new RevocationCheck(revoked, false),
                ClientAuth.REQUIRED,
                CertificateNameMapping.COMMON_NAME,
                nativeTls ? NativeTls.TRUE : NativeTls.FALSE));
    }

    private static SSLContext client(TestCertificate with) throws Exception {
        return SslContextFactory.trusting(server.certificate(), with.inPem());
    }

    /** Starts a listener that sends each client the names in its certificate. */
    private static int listen(ServerTls tls) {
        NetServer listener = vertx.createNetServer(tls.configureServer(
                        new NetServerOptions().setHost("127.0.0.1").setPort(0)))
                .connectHandler(socket -> socket.end(io.vertx.core.buffer.Buffer.buffer(
                        tls.namesOf(socket.sslSession()).toString())));
        return listener.listen()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
    }

    private static String namesSeenByServer(int port, SSLContext client) throws IOException {
        try (Socket socket = client.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reloaded_crl_rejects_only_revoked_certificates_and_invalid_crls_are_ignored(
            boolean nativeTls, @TempDir Path lists) throws Exception {
        Path robotCrl = Files.write(lists.resolve("robot.crl"), TestRevocations.of(robot, TOMORROW));
        TestRevocations.write(lists.resolve("other.pem"), TestRevocations.of(other, TOMORROW, robot));
        ServerTls tls = port(lists, nativeTls);
        int port = listen(tls);
        SSLContext known = client(robot);
        assertThat(namesSeenByServer(port, known))
                .as("only the issuing CA can revoke a certificate")
                .isEqualTo("[robot]");

        Files.write(robotCrl, TestRevocations.of(robot, TOMORROW, robot));
        tls.refresh();
        assertThatThrownBy(() -> namesSeenByServer(port, client(robot))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> namesSeenByServer(port, known))
                .as("the earlier session is not resumed")
                .isInstanceOf(IOException.class);
        assertThat(namesSeenByServer(port, client(other))).isEqualTo("[other]");
        assertThat(tls.alert()).isNull();

        Files.writeString(robotCrl, "half of a list");
        tls.refresh();
        assertThatThrownBy(() -> namesSeenByServer(port, client(robot)))
                .as("the previous CRL stays in use")
                .isInstanceOf(IOException.class);
        assertThat(tls.alert()).contains("cannot load", robotCrl.toString());
        Files.write(robotCrl, TestRevocations.of(sameSubject, TOMORROW));
        tls.refresh();
        assertThatThrownBy(() -> namesSeenByServer(port, client(robot)))
                .as("a forged CRL is also ignored")
                .isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void crl_update_closes_the_client_port_connections_of_revoked_certificates(boolean nativeTls, @TempDir Path lists)
            throws Exception {
        Path crl = Files.write(lists.resolve("robot.crl"), TestRevocations.of(robot, TOMORROW));
        ServerTls tls = port(lists, nativeTls);
        NetServer echo = vertx.createNetServer()
                .connectHandler(socket -> TlsHandshake.begin(
                        ((NetSocketInternal) socket).channelHandlerContext(),
                        tls,
                        HandshakeQueue.of(vertx),
                        (int) Waiting.BOUND.toMillis(),
                        _ -> socket.handler(socket::write),
                        _ -> {}));
        int port = Waiting.get(echo.listen(0, "127.0.0.1").toCompletionStage()).actualPort();
        try (Socket revoked = client(robot).getSocketFactory().createSocket("127.0.0.1", port);
                Socket valid = client(other).getSocketFactory().createSocket("127.0.0.1", port)) {
            assertThat(List.of(revoked, valid)).allMatch(RevokedCertificatesTest::echoes);

            Files.write(crl, TestRevocations.of(robot, TOMORROW, robot));
            tls.refresh();

            assertThat(echoes(valid)).isTrue();
            Waiting.until("the connection is closed", () -> !echoes(revoked));
        }
    }

    private static boolean echoes(Socket socket) {
        try {
            socket.getOutputStream().write(1);
            return socket.getInputStream().read() == 1;
        } catch (IOException closed) {
            return false;
        }
    }

    @Test
    void expired_crl_still_applies_and_raises_an_alert() throws Exception {
        Instant yesterday = Instant.now().minus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
        Path old = TestRevocations.write(dir.resolve("old.pem"), TestRevocations.of(robot, yesterday, robot));
        ServerTls tls = port(old);
        int port = listen(tls);
        assertThat(tls.alert()).isEqualTo("the CRL of CN=robot in " + old + " was due for an update at " + yesterday);
        assertThat(namesSeenByServer(port, client(other))).isEqualTo("[other]");
        assertThatThrownBy(() -> namesSeenByServer(port, client(robot))).isInstanceOf(IOException.class);
    }

    @Test
    void missing_current_crl_is_rejected_only_if_one_is_required() throws Exception {
        X509Certificate[] chain = {robot.x509()};
        X509Certificate[] trusted = {other.x509()};
        Instant now = Instant.now();
        CertificateTrustStore.RevocationLists none = lists(TestRevocations.of(other, TOMORROW));
        none.check(chain, trusted);
        assertThatThrownBy(() -> none.requireCurrent(chain, trusted, now))
                .isInstanceOf(CertificateException.class)
                .hasMessageContainingAll("current CRL", "CN=robot");
        none.requireCurrent(chain, chain, now); // the certificate itself is a trust anchor
        CertificateTrustStore.RevocationLists current = lists(TestRevocations.of(robot, TOMORROW));
        current.requireCurrent(chain, trusted, now);
        assertThatThrownBy(() -> current.requireCurrent(chain, trusted, TOMORROW.plusSeconds(1)))
                .hasMessageContaining("no current CRL");
    }

    @Test
    void crl_of_a_removed_ca_does_not_affect_its_successor_with_the_same_subject(@TempDir Path files) throws Exception {
        Path authorities = Files.writeString(
                files.resolve("ca.crt"),
                Files.readString(sameSubject.certificate()) + Files.readString(robot.certificate()));
        Path lists = Files.createDirectory(files.resolve("crl"));
        Files.write(lists.resolve("removed.crl"), TestRevocations.of(sameSubject, TOMORROW, robot));
        Path current = Files.write(lists.resolve("successor.crl"), TestRevocations.of(robot, TOMORROW));
        KeyStoreSource source = new KeyStoreSource(authorities);
        RevocationCheck check = new RevocationCheck(lists, false);
        CertificateTrustStore running = CertificateTrustStore.of(source, check);
        X509Certificate[] chain = {robot.x509()};

        Files.writeString(authorities, Files.readString(robot.certificate()));
        running.refresh();

        running.checkRevoked(chain);
        CertificateTrustStore restarted = CertificateTrustStore.of(source, check);
        restarted.checkRevoked(chain);
        Files.write(current, TestRevocations.of(robot, TOMORROW, robot));
        restarted.refreshCrls();
        assertThatThrownBy(() -> restarted.checkRevoked(chain)).hasMessageContaining("is revoked");
    }

    @Test
    void crl_of_a_removed_ca_is_not_a_current_crl_of_its_successor() throws Exception {
        Map<Path, byte[]> files = Map.of(
                Path.of("removed.crl"), TestRevocations.of(sameSubject, TOMORROW.plus(1, ChronoUnit.DAYS)),
                Path.of("successor.crl"), TestRevocations.of(robot, TOMORROW));
        X509Certificate[] chain = {robot.x509()};
        X509Certificate[] trusted = {other.x509()};
        CertificateTrustStore.RevocationLists lists = CertificateTrustStore.RevocationLists.of(dir, files, trusted);

        assertThatThrownBy(() -> lists.requireCurrent(chain, trusted, TOMORROW.plusSeconds(1)))
                .isInstanceOf(CertificateException.class)
                .hasMessageContaining("no current CRL");
    }

    @Test
    void crl_of_a_trusted_ca_does_not_cover_another_ca_with_the_same_subject() throws Exception {
        X509Certificate[] chain = {robot.x509()};
        X509Certificate[] trusted = {sameSubject.x509()};
        CertificateTrustStore.RevocationLists lists = lists(TestRevocations.of(sameSubject, TOMORROW));

        assertThatThrownBy(() -> lists.requireCurrent(chain, trusted, Instant.now()))
                .isInstanceOf(CertificateException.class)
                .hasMessageContaining("no current CRL");
    }

    @Test
    void repeated_check_verifies_no_signature_while_two_cas_have_the_same_subject() throws Exception {
        X509Certificate[] chain = {robot.x509()};
        X509Certificate[] trusted = {sameSubject.x509(), robot.x509()};
        CertificateTrustStore.RevocationLists lists = lists(TestRevocations.of(robot, TOMORROW));
        lists.check(chain, trusted);

        long bytes = Allocation.of(() -> {
            for (int i = 0; i < 100; i++) {
                lists.check(chain, trusted);
            }
            return null;
        });

        assertThat(bytes / 100).isLessThan(4_000); // A signature verification allocates about 50 kB.
    }

    @Test
    void certificate_of_an_open_connection_stays_revoked_after_its_ca_is_removed(@TempDir Path files) throws Exception {
        Path authorities = Files.writeString(
                files.resolve("ca.crt"),
                Files.readString(robot.certificate()) + Files.readString(sameSubject.certificate()));
        Path lists = Files.createDirectory(files.resolve("crl"));
        Path removed = Files.write(lists.resolve("removed.crl"), TestRevocations.of(robot, TOMORROW, robot));
        Files.write(lists.resolve("successor.crl"), TestRevocations.of(sameSubject, TOMORROW));
        CertificateTrustStore trust =
                CertificateTrustStore.of(new KeyStoreSource(authorities), new RevocationCheck(lists, false));

        Files.writeString(authorities, Files.readString(sameSubject.certificate()));
        Files.delete(removed);
        trust.refresh();
        trust.refreshCrls();

        assertThatThrownBy(() -> trust.checkRevoked(new X509Certificate[] {robot.x509()}))
                .hasMessageContaining("is revoked");
    }

    @Test
    void last_crl_of_an_intermediate_ca_applies_after_its_root_is_removed(@TempDir Path files) throws Exception {
        Path authorities = Files.copy(server.certificate(), files.resolve("ca.crt"));
        Path crl = Files.write(files.resolve("crl"), TestRevocations.of(robot, TOMORROW, robot));
        CertificateTrustStore trust =
                CertificateTrustStore.of(new KeyStoreSource(authorities), new RevocationCheck(crl, false));
        X509Certificate[] chain = {robot.x509()}; // Like an intermediate CA, the CRL's signer is only in the chain.

        Files.writeString(authorities, Files.readString(other.certificate()));
        Files.write(crl, TestRevocations.of(other, TOMORROW));
        trust.refresh();
        trust.refreshCrls();
        assertThatThrownBy(() -> trust.checkRevoked(chain)).hasMessageContaining("is revoked");

        Files.write(crl, TestRevocations.of(robot, TOMORROW)); // A loaded CRL can lift a hold.
        trust.refreshCrls();
        trust.checkRevoked(chain);
    }

    @Test
    void crl_is_not_retained_if_no_ca_is_removed(@TempDir Path files) throws Exception {
        Path authorities = Files.copy(server.certificate(), files.resolve("ca.crt"));
        Path crl = Files.write(files.resolve("crl"), TestRevocations.of(robot, TOMORROW, robot));
        CertificateTrustStore trust =
                CertificateTrustStore.of(new KeyStoreSource(authorities), new RevocationCheck(crl, false));

        Files.writeString(authorities, Files.readString(authorities) + "\n");
        Files.write(crl, TestRevocations.of(server, TOMORROW));
        assertThat(trust.refresh()).isTrue();
        trust.refreshCrls();

        trust.checkRevoked(new X509Certificate[] {robot.x509()});
    }

    private static CertificateTrustStore.RevocationLists lists(byte[] list) throws Exception {
        Path file = Path.of("some.crl");
        return CertificateTrustStore.RevocationLists.of(file, Map.of(file, list), new X509Certificate[0]);
    }

    @Test
    void missing_invalid_or_forged_crl_fails_at_startup() throws Exception {
        assertThatThrownBy(() -> port(dir.resolve("absent.crl")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("absent.crl");
        assertThatThrownBy(() -> port(Files.createDirectory(dir.resolve("empty"))))
                .hasMessageContaining("contains no CRL file");
        assertThatThrownBy(() -> port(robot.certificate())).hasMessageContaining(robot.certificate() + ": ");
        assertThatThrownBy(() -> port(Files.createFile(dir.resolve("nothing.crl"))))
                .hasMessageContainingAll("nothing.crl", "PEM");
        Path forged = Files.write(dir.resolve("forged.crl"), TestRevocations.of(sameSubject, TOMORROW));
        assertThatThrownBy(() -> port(forged)).hasMessageContaining("not signed");
    }
}
