package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.security.tls.TestRevocations;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links under mutual TLS. */
class MutualTlsTest extends PeerSocketTestBase {
    private static final Predicate<String> REFUSED =
            line -> line.contains("does not trust the certificate presented to it");

    @TempDir
    private Path dir;

    @Test
    void servers_with_certificates_of_the_authority_are_linked_known_or_not() throws Exception {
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
    void a_certificate_of_another_authority_gets_no_link_and_gives_none() throws Exception {
        PeerCredentials ours = trusting(identity("ours", "ip:127.0.0.1"), "ours");
        // believes us, but is not believed
        PeerCredentials foreign = trusting(identity("foreign", "ip:127.0.0.1"), "ours");
        RecordingListener one = new RecordingListener();
        start(config(1, ours, 1, 2, 3), one);
        RecordingListener two = new RecordingListener();
        start(config(2, foreign, 1, 2), two);
        RecordingListener three = new RecordingListener();
        start(config(3, ours, 1, 2, 3), three);
        one.expect("up 3");
        three.expect("up 1");
        try (FakePeer inClear = impostor(1)) {
            inClear.say(FakePeer.hello(ProtocolVersions.SUPPORTED, 2, 1, false));
            assertThat(closedWithoutGreeting(inClear)).isTrue();
        }
        one.expectNothing();
        two.expectNothing();
        three.expectNothing();
    }

    @Test
    void a_server_whose_certificate_is_revoked_gets_no_link() throws Exception {
        TestCertificate ours = TestCertificate.make(dir, "ours", "ip:127.0.0.1");
        TestCertificate lost = TestCertificate.make(dir, "lost", "ip:127.0.0.1");
        Path both = Files.writeString(
                dir.resolve("both.crt"), Files.readString(ours.certificate()) + Files.readString(lost.certificate()));
        Instant tomorrow = Instant.now().plus(1, ChronoUnit.DAYS);
        Path revoked = TestRevocations.write(dir.resolve("lost.crl"), TestRevocations.of(lost, tomorrow, lost));
        PeerCredentials.Tls wary = new PeerCredentials.Tls(ours.certificate(), ours.key(), both, revoked);
        PeerCredentials.Tls thief = new PeerCredentials.Tls(lost.certificate(), lost.key(), both);
        RecordingListener one = new RecordingListener();
        start(config(1, new PeerCredentials("blue", null, wary, false), 1, 2, 3), one);
        RecordingListener two = new RecordingListener();
        start(config(2, new PeerCredentials("blue", null, thief, false), 1, 2), two);
        RecordingListener three = new RecordingListener();
        start(config(3, new PeerCredentials("blue", null, wary, false), 1, 2, 3), three);
        one.expect("up 3");
        three.expect("up 1");
        one.expectNothing();
        two.expectNothing();
        three.expectNothing();
    }

    /** Three healthy servers would have no quorum once the certificates from before have ended. */
    @Test
    void renewed_certificates_and_authorities_count_from_the_next_link_on() throws Exception {
        TestCertificate before = TestCertificate.make(dir, "before", "ip:127.0.0.1");
        TestCertificate renewed = TestCertificate.make(dir, "renewed", "ip:127.0.0.1");
        Path certificate = Files.copy(before.certificate(), dir.resolve("peer.crt"));
        Path key = Files.copy(before.key(), dir.resolve("peer.key"));
        Path authority = Files.copy(before.certificate(), dir.resolve("authority.crt"));
        PeerCredentials files =
                new PeerCredentials("blue", null, new PeerCredentials.Tls(certificate, key, authority), false);
        RecordingListener one = new RecordingListener();
        VertxPeerTransport acceptor = start(config(1, files, 1, 2, 3), one);
        RecordingListener three = new RecordingListener();
        VertxPeerTransport dialer = start(config(3, files, 1, 2, 3), three);
        one.expect("up 3");
        three.expect("up 1");

        Files.copy(renewed.certificate(), certificate, StandardCopyOption.REPLACE_EXISTING);
        Files.copy(renewed.key(), key, StandardCopyOption.REPLACE_EXISTING);
        Files.copy(renewed.certificate(), authority, StandardCopyOption.REPLACE_EXISTING);
        Objects.requireNonNull(acceptor.tls()).refresh();
        Objects.requireNonNull(dialer.tls()).refresh();
        RecordingListener two = new RecordingListener();
        start(config(2, trusting("renewed", "renewed"), 1, 2, 3), two);
        one.expect("up 2"); // dialed by 2
        three.expect("up 2"); // dials 2
    }

    @Test
    void the_log_names_the_server_that_refuses_a_certificate_and_the_file_that_has_it() throws Exception {
        TestCertificate ours = TestCertificate.make(dir, "ours", "ip:127.0.0.1");
        TestCertificate theirs = TestCertificate.make(dir, "theirs", "ip:127.0.0.1");
        Path both = Files.writeString(
                dir.resolve("both.crt"), Files.readString(ours.certificate()) + Files.readString(theirs.certificate()));
        PeerCredentials.Tls trusting = new PeerCredentials.Tls(ours.certificate(), ours.key(), both);
        try (LogCapture log = new LogCapture(VertxPeerTransport.class)) {
            start(config(1, trusting("theirs", "theirs"), 1, 2), new RecordingListener());
            start(config(2, new PeerCredentials("blue", null, trusting, false), 1, 2), new RecordingListener());
            Predicate<String> dialed = line -> line.contains("server 1 at " + address(1));
            Waiting.until("the refusal is logged", () -> log.messages().stream().anyMatch(REFUSED.and(dialed)));
            assertThat(log.messages().stream().filter(REFUSED))
                    .allSatisfy(
                            line -> assertThat(line).contains(ours.certificate().toString(), "which expires at 20"));
        }
    }

    @Test
    void a_certificate_that_names_another_host_is_not_believed() throws Exception {
        PeerCredentials elsewhere = trusting(identity("elsewhere", "dns:elsewhere.example"), "elsewhere");
        RecordingListener one = new RecordingListener();
        start(config(1, elsewhere, 1, 2), one);
        RecordingListener two = new RecordingListener();
        start(config(2, elsewhere, 1, 2), two);
        try (FakePeer inClear = impostor(1)) {
            inClear.say(FakePeer.hello(ProtocolVersions.SUPPORTED, 2, 1, false));
            assertThat(closedWithoutGreeting(inClear)).isTrue();
        }
        one.expectNothing();
        two.expectNothing();
    }

    /** TLS may send an alert before it closes; nothing of it is a greeting. */
    private static boolean closedWithoutGreeting(FakePeer impostor) throws IOException {
        byte[] all = impostor.in.readAllBytes();
        return !new String(all, StandardCharsets.ISO_8859_1).contains("LKPR");
    }

    private String identity(String name, String place) throws Exception {
        TestCertificate.make(dir, name, place);
        return name;
    }

    private PeerCredentials trusting(String self, String authority) {
        return new PeerCredentials(
                "blue",
                null,
                new PeerCredentials.Tls(
                        dir.resolve(self + ".crt"), dir.resolve(self + ".key"), dir.resolve(authority + ".crt")),
                false);
    }
}
