package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Servers join, leave and move in a running cluster. Each pair has one link, whichever side knows the other's address.
 */
@Tag("e2e")
class ChangingPeersTest extends PeerSocketTestBase {
    private static final PeerCredentials TRUST = new PeerCredentials("blue", "right", null, false);

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void unlisted_server_with_the_cluster_secret_is_linked(int joiner) throws Exception {
        RecordingListener two = new RecordingListener();
        RecordingListener three = new RecordingListener();
        start(config(2, TRUST, 2, 3), two);
        start(config(3, TRUST, 2, 3), three);
        two.expect("up 3");
        three.expect("up 2");
        RecordingListener newcomer = new RecordingListener();
        start(config(joiner, TRUST, joiner, 2, 3), newcomer);
        two.expect("up " + joiner);
        three.expect("up " + joiner);
        assertThat(List.of(newcomer.next().peer(), newcomer.next().peer())).containsExactlyInAnyOrder(2, 3);
    }

    /** A status source that always reports that the server is serving. */
    private static final class Serving implements PeerStatus {
        @Override
        public boolean isServing() {
            return true;
        }

        @Override
        public byte[] localStatus() {
            return new byte[0];
        }

        @Override
        public void onStatus(int peer, byte[] status) {}

        @Override
        public void onLinkDown(int peer) {}
    }

    @Test
    void server_that_lists_one_member_discovers_the_others() throws Exception {
        RecordingListener two = new RecordingListener();
        RecordingListener three = new RecordingListener();
        start(config(2, TRUST, 2, 3), two).startStatusExchange(new Serving());
        start(config(3, TRUST, 2, 3), three);
        two.expect("up 3");
        three.expect("up 2");
        RecordingListener newcomer = new RecordingListener();
        start(config(4, TRUST, 2, 4), newcomer);
        newcomer.expect("up 2");
        newcomer.expect("up 3");
        three.expect("up 4");
    }

    @Test
    void newly_added_peer_is_dialed() throws Exception {
        RecordingListener three = new RecordingListener();
        VertxPeerTransport third = start(config(3, TRUST, 3), three);
        RecordingListener one = new RecordingListener();
        start(config(1, TRUST, 1), one);
        three.expectNothing();
        third.peersChanged(addressStrings(1, 3));
        three.expect("up 1");
        one.expect("up 3");
    }

    @Test
    void peers_set_before_start_are_dialed() throws Exception {
        RecordingListener three = new RecordingListener();
        VertxPeerTransport third = open(config(3, TRUST, 3));
        third.peersChanged(addressStrings(1, 3));
        third.start(three);
        RecordingListener one = new RecordingListener();
        start(config(1, TRUST, 1), one);
        three.expect("up 1");
        one.expect("up 3");
    }

    /** Binds a port whose previous server may still be closing its connections. */
    private static ServerSocket listen(int port) throws TimeoutException {
        AtomicReference<@Nullable ServerSocket> socket = new AtomicReference<>();
        Waiting.until("port " + port + " is free", () -> {
            try {
                socket.set(new ServerSocket(port, 5, InetAddress.getLoopbackAddress()));
                return true;
            } catch (IOException e) {
                return false;
            }
        });
        return Objects.requireNonNull(socket.get());
    }

    @Test
    void removed_server_keeps_its_link_briefly_and_is_not_redialed() throws Exception {
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        VertxPeerTransport first = start(config(1, TRUST, 1, 2), one);
        VertxPeerTransport second = start(config(2, TRUST, 1, 2), two);
        long link = two.expect("up 1").link();
        one.expect("up 2");
        second.peersChanged(addressStrings(2));
        second.send(1, link, List.of(bytes("farewell")));
        one.expect("frame 2 farewell");
        two.expect("down 1");
        one.expect("down 2");
        first.close();
        RecordingListener other = new RecordingListener();
        try (ServerSocket oldAddress = listen(port(1))) {
            second.peersChanged(addressStrings(2, 3));
            start(config(3, TRUST, 2, 3), other);
            two.expect("up 3");
            oldAddress.setSoTimeout(200);
            assertThatThrownBy(oldAddress::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void link_survives_the_replay_of_a_membership_without_its_server() throws Exception {
        RecordingListener three = new RecordingListener();
        VertxPeerTransport third = start(config(3, TRUST, 1, 2, 3), three);
        start(config(1, TRUST, 1), new RecordingListener());
        three.expect("up 1");
        start(config(2, TRUST, 2), new RecordingListener());
        three.expect("up 2");
        third.peersChanged(addressStrings(2, 3));
        third.peersChanged(addressStrings(1, 3));
        // The link to server 1 would have been closed first.
        three.expect("down 2");
    }

    @Test
    void existing_link_survives_the_addition_of_another_server() throws Exception {
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        VertxPeerTransport first = start(config(1, TRUST, 1, 2), one);
        VertxPeerTransport second = start(config(2, TRUST, 1, 2), two);
        long link = one.expect("up 2").link();
        two.expect("up 1");
        first.peersChanged(addressStrings(1, 2, 3));
        second.peersChanged(addressStrings(1, 2, 3));
        RecordingListener three = new RecordingListener();
        start(config(3, TRUST, 1, 2, 3), three);
        one.expect("up 3");
        two.expect("up 3");
        first.send(2, link, List.of(bytes("still here")));
        two.expect("frame 1 still here");
        one.expectNothing();
    }

    @Test
    void server_with_a_changed_address_is_dialed_at_the_new_one() throws Exception {
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        start(config(1, TRUST, 1), one);
        VertxPeerTransport second = open(config(2, TRUST, 2));
        second.start(two);
        second.peersChanged(Map.of(2, address(2).toString(), 1, address(4).toString()));
        second.peersChanged(addressStrings(1, 2));
        two.expect("up 1");
        one.expect("up 2");
    }

    @Test
    void on_simultaneous_dials_the_higher_id_rejects_the_incoming_connection() throws Exception {
        RecordingListener two = new RecordingListener();
        try (ServerSocket first = new ServerSocket(port(1), 5, InetAddress.getLoopbackAddress())) {
            start(config(2, PeerCredentials.NONE, 1, 2), two);
            try (FakePeer dialed = new FakePeer(first.accept());
                    FakePeer dialing = fakePeer(2)) {
                // Server 2's handshake with server 1 is in progress.
                assertThat(dialed.receive()).isInstanceOf(HandshakeMessage.Hello.class);
                dialing.send(FakePeer.hello(ProtocolVersions.SUPPORTED, 1, 2, false));
                assertThat(dialing.receive())
                        .isEqualTo(new HandshakeMessage.Rejected(RejectReason.LINKED, ProtocolVersions.SUPPORTED));
                dialed.send(new HandshakeMessage.Welcome(
                        ProtocolVersions.SUPPORTED.max(), 1, 2, new byte[HandshakeMessage.NONCE_BYTES], new byte[0]));
                assertThat(dialed.receive()).isInstanceOf(HandshakeMessage.Ready.class);
                two.expect("up 1");
                try (FakePeer again = fakePeer(2)) {
                    again.send(FakePeer.hello(ProtocolVersions.SUPPORTED, 1, 2, false));
                    assertThat(again.receive())
                            .isEqualTo(new HandshakeMessage.Rejected(RejectReason.LINKED, ProtocolVersions.SUPPORTED));
                }
            }
        }
        two.expect("down 1");
    }

    @Test
    void on_simultaneous_dials_the_lower_id_abandons_its_own_connection() throws Exception {
        RecordingListener one = new RecordingListener();
        try (ServerSocket second = new ServerSocket(port(2), 5, InetAddress.getLoopbackAddress())) {
            start(config(1, PeerCredentials.NONE, 1, 2), one);
            try (FakePeer dialed = new FakePeer(second.accept());
                    FakePeer dialing = fakePeer(1)) {
                assertThat(dialed.receive()).isInstanceOf(HandshakeMessage.Hello.class);
                dialing.handshake(2, 1);
                one.expect("up 2");
                dialed.expectClosed();
            }
        }
        one.expect("down 2");
    }

    @Test
    void peer_at_a_remote_address_is_not_linked_without_authentication() throws Exception {
        RecordingListener two = new RecordingListener();
        VertxPeerTransport second = start(config(2, PeerCredentials.NONE, 2), two);
        second.peersChanged(Map.of(1, "192.0.2.1:2888", 2, address(2).toString(), 3, "no address"));
        RecordingListener one = new RecordingListener();
        start(config(1, PeerCredentials.NONE, 1, 2), one);
        try (FakePeer unknownPeer = fakePeer(2)) {
            unknownPeer.send(FakePeer.hello(ProtocolVersions.SUPPORTED, 1, 2, false));
            assertThat(unknownPeer.receive())
                    .isEqualTo(new HandshakeMessage.Rejected(RejectReason.IDS, ProtocolVersions.SUPPORTED));
        }
        two.expectNothing();
    }
}
