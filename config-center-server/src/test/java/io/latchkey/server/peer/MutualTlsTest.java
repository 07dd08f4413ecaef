package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.security.tls.TestRevocations;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Peer links over mutual TLS. */
@Tag("e2e")
class MutualTlsTest extends PeerSocketTestBase {
    private static final Predicate<String> REJECTED =
            line -> line.contains("does not trust the certificate presented to it");

    @TempDir
    private Path dir;

    @Test
    void server_with_a_trusted_certificate_is_linked_even_if_unlisted() throws Exception {
        PeerCredentials trust = trusting(identity("ours", "ip:127.0.0.1"), "ours");
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        start(config(1, trust, 1), one);
        VertxPeerTransport second = start(config(2, trust, 1, 2), two);
        long link = two.expect("up 1").link();
        one.expect("up 2");
        byte[] large = new byte[FRAME_MAX];
        second.send(1, link, List.of(bytes("under tls"), large));
        one.expect("frame 2 under tls");
        assertThat(one.next().frame()).isEqualTo(large);
    }

    @Test
    void certificate_from_another_ca_is_rejected_in_both_directions() throws Exception {
        PeerCredentials ours = trusting(identity("ours", "ip:127.0.0.1"), "ours");
        // Trusts the cluster's CA, but is not trusted by the cluster.
        PeerCredentials foreign = trusting(identity("foreign", "ip:127.0.0.1"), "ours");
        RecordingListener one = new RecordingListener();
        start(config(1, ours, 1, 2, 3), one);
        RecordingListener two = new RecordingListener();
        start(config(2, foreign, 1, 2), two);
        RecordingListener three = new RecordingListener();
        start(config(3, ours, 1, 2, 3), three);
        one.expect("up 3");
        three.expect("up 1");
        try (FakePeer plaintext = fakePeer(1)) {
            plaintext.send(FakePeer.hello(ProtocolVersions.SUPPORTED, 2, 1, false));
            assertThat(closedWithoutHandshake(plaintext)).isTrue();
        }
        one.expectNothing();
        two.expectNothing();
        three.expectNothing();
    }

    @Test
    void a_server_whose_certificate_is_revoked_gets_no_link() throws Exception {
        TestCertificate ours = TestCertificate.create(dir, "ours", "ip:127.0.0.1");
        TestCertificate lost = TestCertificate.create(dir, "lost", "ip:127.0.0.1");
        Path both = Files.writeString(
                dir.resolve("both.crt"), Files.readString(ours.certificate()) + Files.readString(lost.certificate()));
        Instant tomorrow = Instant.now().plus(1, ChronoUnit.DAYS);
        Path revoked = TestRevocations.write(dir.resolve("lost.crl"), TestRevocations.of(lost, tomorrow, lost));
        PeerCredentials.Tls withCrl = new PeerCredentials.Tls(ours.certificate(), ours.key(), both, revoked);
        PeerCredentials.Tls revokedTls = new PeerCredentials.Tls(lost.certificate(), lost.key(), both);
        RecordingListener one = new RecordingListener();
        start(config(1, new PeerCredentials("blue", null, withCrl, false), 1, 2, 3), one);
        RecordingListener two = new RecordingListener();
        start(config(2, new PeerCredentials("blue", null, revokedTls, false), 1, 2), two);
        RecordingListener three = new RecordingListener();
        start(config(3, new PeerCredentials("blue", null, withCrl, false), 1, 2, 3), three);
        one.expect("up 3");
        three.expect("up 1");
        one.expectNothing();
        two.expectNothing();
        three.expectNothing();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2}) // The acceptor and the dialer.
    void crl_update_closes_the_link_to_a_revoked_server(int id) throws Exception {
        TestCertificate ours = TestCertificate.create(dir, "ours", "ip:127.0.0.1");
        TestCertificate lost = TestCertificate.create(dir, "lost", "ip:127.0.0.1");
        Path both = Files.writeString(
                dir.resolve("both.crt"), Files.readString(ours.certificate()) + Files.readString(lost.certificate()));
        Instant tomorrow = Instant.now().plus(1, ChronoUnit.DAYS);
        Path crl = TestRevocations.write(dir.resolve("lost.crl"), TestRevocations.of(lost, tomorrow));
        PeerCredentials.Tls withCrl = new PeerCredentials.Tls(ours.certificate(), ours.key(), both, crl);
        PeerCredentials.Tls lostTls = new PeerCredentials.Tls(lost.certificate(), lost.key(), both);
        RecordingListener links = new RecordingListener();
        VertxPeerTransport server = start(config(id, new PeerCredentials("blue", null, withCrl, false), 1, 2), links);
        start(config(3 - id, new PeerCredentials("blue", null, lostTls, false), 1, 2), new RecordingListener());
        links.expect("up " + (3 - id));

        TestRevocations.write(crl, TestRevocations.of(lost, tomorrow, lost));
        Objects.requireNonNull(server.tls()).refresh();

        links.expect("down " + (3 - id));
    }

    /** Without reloading, three healthy servers would lose their quorum once the old certificates expire. */
    @Test
    void renewed_certificate_and_ca_apply_to_new_links() throws Exception {
        TestCertificate before = TestCertificate.create(dir, "before", "ip:127.0.0.1");
        TestCertificate renewed = TestCertificate.create(dir, "renewed", "ip:127.0.0.1");
        Path certificate = Files.copy(before.certificate(), dir.resolve("peer.crt"));
        Path key = Files.copy(before.key(), dir.resolve("peer.key"));
        Path ca = Files.copy(before.certificate(), dir.resolve("authority.crt"));
        PeerCredentials files = new PeerCredentials("blue", null, new PeerCredentials.Tls(certificate, key, ca), false);
        RecordingListener one = new RecordingListener();
        VertxPeerTransport acceptor = start(config(1, files, 1, 2, 3), one);
        RecordingListener three = new RecordingListener();
        VertxPeerTransport dialer = start(config(3, files, 1, 2, 3), three);
        one.expect("up 3");
        three.expect("up 1");

        Files.copy(renewed.certificate(), certificate, StandardCopyOption.REPLACE_EXISTING);
        Files.copy(renewed.key(), key, StandardCopyOption.REPLACE_EXISTING);
        Files.copy(renewed.certificate(), ca, StandardCopyOption.REPLACE_EXISTING);
        Objects.requireNonNull(acceptor.tls()).refresh();
        Objects.requireNonNull(dialer.tls()).refresh();
        RecordingListener two = new RecordingListener();
        start(config(2, trusting("renewed", "renewed"), 1, 2, 3), two);
        one.expect("up 2"); // dialed by 2
        three.expect("up 2"); // dials 2
    }

    /** BoringSSL cannot verify the Ed25519 key of server 1, so only the JDK can link the servers. */
    @Test
    void servers_with_different_key_types_are_linked() throws Exception {
        X509Bundle ca = new CertificateBuilder()
                .ecp256()
                .subject("CN=ca")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        Files.writeString(dir.resolve("ca.crt"), ca.getCertificatePEM());
        for (Algorithm key : List.of(Algorithm.ed25519, Algorithm.ecp256)) {
            X509Bundle issued = new CertificateBuilder()
                    .algorithm(key)
                    .subject("CN=" + key)
                    .addSanIpAddress("127.0.0.1")
                    .buildIssuedBy(ca);
            Files.writeString(dir.resolve(key + ".crt"), issued.getCertificatePEM());
            Files.writeString(dir.resolve(key + ".key"), issued.getPrivateKeyPEM());
        }
        RecordingListener one = new RecordingListener();
        start(config(1, trusting("ed25519", "ca"), 1, 2), one);
        RecordingListener two = new RecordingListener();
        start(config(2, trusting("ecp256", "ca"), 1, 2), two);
        one.expect("up 2");
        two.expect("up 1");
    }

    @Test
    void certificate_rejection_is_logged_with_the_peer_and_the_certificate_file() throws Exception {
        TestCertificate ours = TestCertificate.create(dir, "ours", "ip:127.0.0.1");
        TestCertificate theirs = TestCertificate.create(dir, "theirs", "ip:127.0.0.1");
        Path both = Files.writeString(
                dir.resolve("both.crt"), Files.readString(ours.certificate()) + Files.readString(theirs.certificate()));
        PeerCredentials.Tls trusting = new PeerCredentials.Tls(ours.certificate(), ours.key(), both);
        try (LogCapture log = new LogCapture(VertxPeerTransport.class)) {
            start(config(1, trusting("theirs", "theirs"), 1, 2), new RecordingListener());
            start(config(2, new PeerCredentials("blue", null, trusting, false), 1, 2), new RecordingListener());
            Predicate<String> dialed = line -> line.contains("server 1 at " + address(1));
            Waiting.until(
                    "the rejection is logged", () -> log.messages().stream().anyMatch(REJECTED.and(dialed)));
            assertThat(log.messages().stream().filter(REJECTED))
                    .allSatisfy(
                            line -> assertThat(line).contains(ours.certificate().toString(), "which expires at 20"));
        }
    }

    @Test
    void certificate_for_another_host_is_rejected() throws Exception {
        PeerCredentials elsewhere = trusting(identity("elsewhere", "dns:elsewhere.example"), "elsewhere");
        RecordingListener one = new RecordingListener();
        start(config(1, elsewhere, 1, 2), one);
        RecordingListener two = new RecordingListener();
        start(config(2, elsewhere, 1, 2), two);
        try (FakePeer plaintext = fakePeer(1)) {
            plaintext.send(FakePeer.hello(ProtocolVersions.SUPPORTED, 2, 1, false));
            assertThat(closedWithoutHandshake(plaintext)).isTrue();
        }
        one.expectNothing();
        two.expectNothing();
    }

    /** TLS may send an alert before it closes the connection, but never a peer handshake message. */
    private static boolean closedWithoutHandshake(FakePeer fake) throws IOException {
        byte[] all = fake.in.readAllBytes();
        return !new String(all, StandardCharsets.ISO_8859_1).contains("LKPR");
    }

    private String identity(String name, String subjectAltName) throws Exception {
        TestCertificate.create(dir, name, subjectAltName);
        return name;
    }

    private PeerCredentials trusting(String self, String ca) {
        return new PeerCredentials(
                "blue",
                null,
                new PeerCredentials.Tls(
                        dir.resolve(self + ".crt"), dir.resolve(self + ".key"), dir.resolve(ca + ".crt")),
                false);
    }
}
