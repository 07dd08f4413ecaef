package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.latchkey.client.testing.LogCapture;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Servers without a common peer protocol version get no link, and the operator learns how to upgrade them. */
class VersionMismatchTest extends PeerSocketTestBase {
    private static final ProtocolVersions UNSUPPORTED = new ProtocolVersions(2, 9);
    private static final String ADVICE = "the peer supports versions 2 to 9 of the peer protocol, but this server"
            + " supports version 10. A rolling upgrade between these builds is not possible: stop all servers, upgrade"
            + " them, and start them again";
    private static final int ATTEMPTS = 3;

    private final LogCapture log = new LogCapture(VertxPeerTransport.class);
    private final RecordingListener listener = new RecordingListener();

    @AfterEach
    void closeLog() {
        log.close();
    }

    private List<String> errors() {
        return log.events().stream()
                .filter(event -> event.getLevel().equals(Level.ERROR))
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }

    @Test
    void acceptor_logs_one_error_for_repeated_connections_and_accepts_the_upgraded_peer() throws Exception {
        start(1, PeerCredentials.NONE, listener);
        for (int i = 0; i < ATTEMPTS; i++) {
            try (FakePeer older = fakePeer(1)) {
                older.send(FakePeer.hello(UNSUPPORTED, 2, 1, false));
                assertThat(older.receive())
                        .isEqualTo(new HandshakeMessage.Rejected(RejectReason.VERSION, ProtocolVersions.SUPPORTED));
            }
        }
        try (FakePeer upgraded = fakePeer(1)) {
            upgraded.send(FakePeer.hello(new ProtocolVersions(2, 10), 2, 1, false));
            assertThat(((HandshakeMessage.Welcome) upgraded.receive()).version())
                    .isEqualTo(10);
            upgraded.send(new HandshakeMessage.Ready(PeerSecret.NO_PROOF));
            listener.expect("up 2");
        }
        assertThat(errors()).containsExactly("rejected a connection to the peer port from 127.0.0.1: " + ADVICE);
    }

    @Test
    void dialer_logs_one_error_and_raises_an_alert_until_the_peer_is_upgraded() throws Exception {
        try (ServerSocket peer = new ServerSocket(port(1), 5, InetAddress.getLoopbackAddress())) {
            VertxPeerTransport two = start(2, PeerCredentials.NONE, listener);
            for (int i = 0; i < ATTEMPTS; i++) {
                try (FakePeer older = new FakePeer(peer.accept())) {
                    assertThat(older.receive()).isInstanceOf(HandshakeMessage.Hello.class);
                    older.send(new HandshakeMessage.Rejected(RejectReason.VERSION, UNSUPPORTED));
                    older.expectClosed();
                }
            }
            String message = "cannot connect to server 1 at " + address(1) + ": " + ADVICE;
            assertThat(errors()).containsExactly(message);
            assertThat(two.alerts()).containsExactly(message);

            try (FakePeer upgraded = new FakePeer(peer.accept())) {
                assertThat(upgraded.receive()).isInstanceOf(HandshakeMessage.Hello.class);
                upgraded.send(new HandshakeMessage.Welcome(
                        10, 1, 2, new byte[HandshakeMessage.NONCE_BYTES], PeerSecret.NO_PROOF));
                listener.expect("up 1");
                assertThat(two.alerts()).isEmpty();
            }
        }
    }
}
