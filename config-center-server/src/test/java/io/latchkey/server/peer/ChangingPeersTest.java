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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that join, leave and move while others go on: each pair has one link, whoever knows the other's address. */
class ChangingPeersTest extends PeerSocketTestBase {
    private static final PeerCredentials TRUST = new PeerCredentials("blue", "right", null, false);

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void a_server_that_nobody_knows_of_is_linked_when_it_can_prove_that_it_belongs(int joiner) throws Exception {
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

    /** Members that serve, as far as anybody here can tell. */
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
    void a_server_that_lists_one_member_gets_to_know_the_others() throws Exception {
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
    void a_server_that_is_added_is_dialed() throws Exception {
        RecordingListener three = new RecordingListener();
        VertxPeerTransport third = start(config(3, TRUST, 3), three);
        RecordingListener one = new RecordingListener();
        start(config(1, TRUST, 1), one);
        three.expectNothing();
        third.peersChanged(texts(1, 3));
        three.expect("up 1");
        one.expect("up 3");
    }

    @Test
    void a_server_that_was_told_of_its_peers_before_it_started_dials_those() throws Exception {
        RecordingListener three = new RecordingListener();
        VertxPeerTransport third = open(config(3, TRUST, 3));
        third.peersChanged(texts(1, 3));
        third.start(three);
        RecordingListener one = new RecordingListener();
        start(config(1, TRUST, 1), one);
        three.expect("up 1");
        one.expect("up 3");
    }

    /** Where a server has listened that may still be closing its connections. */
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
    void a_server_that_is_removed_keeps_its_link_for_a_while_and_is_not_dialed_again() throws Exception {
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        VertxPeerTransport first = start(config(1, TRUST, 1, 2), one);
        VertxPeerTransport second = start(config(2, TRUST, 1, 2), two);
        long link = two.expect("up 1").link();
        one.expect("up 2");
        second.peersChanged(texts(2));
        second.send(1, link, List.of(bytes("farewell")));
        one.expect("frame 2 farewell");
        two.expect("down 1");
        one.expect("down 2");
        first.close();
        RecordingListener other = new RecordingListener();
        try (ServerSocket place = listen(port(1))) {
            second.peersChanged(texts(2, 3));
            start(config(3, TRUST, 2, 3), other);
            two.expect("up 3");
            place.setSoTimeout(200);
            assertThatThrownBy(place::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void a_link_survives_a_change_that_does_not_concern_it() throws Exception {
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        VertxPeerTransport first = start(config(1, TRUST, 1, 2), one);
        VertxPeerTransport second = start(config(2, TRUST, 1, 2), two);
        long link = one.expect("up 2").link();
        two.expect("up 1");
        first.peersChanged(texts(1, 2, 3));
        second.peersChanged(texts(1, 2, 3));
        RecordingListener three = new RecordingListener();
        start(config(3, TRUST, 1, 2, 3), three);
        one.expect("up 3");
        two.expect("up 3");
        first.send(2, link, List.of(bytes("still here")));
        two.expect("frame 1 still here");
        one.expectNothing();
    }

    @Test
    void a_server_that_moved_is_found_at_its_new_address() throws Exception {
        RecordingListener one = new RecordingListener();
        RecordingListener two = new RecordingListener();
        start(config(1, TRUST, 1), one);
        VertxPeerTransport second = open(config(2, TRUST, 2));
        second.start(two);
        second.peersChanged(Map.of(2, address(2).toString(), 1, address(4).toString()));
        second.peersChanged(texts(1, 2));
        two.expect("up 1");
        one.expect("up 2");
    }

    @Test
    void of_two_that_dial_each_other_the_higher_id_turns_the_other_away() throws Exception {
        RecordingListener two = new RecordingListener();
        try (ServerSocket first = new ServerSocket(port(1), 5, InetAddress.getLoopbackAddress())) {
            start(config(2, PeerCredentials.NONE, 1, 2), two);
            try (FakePeer dialed = new FakePeer(first.accept());
                    FakePeer dialing = impostor(2)) {
                // server 2 is in the middle of greeting server 1
                assertThat(dialed.hear()).isInstanceOf(HandshakeMessage.Hello.class);
                dialing.say(FakePeer.hello(ProtocolVersions.SUPPORTED, 1, 2, false));
                assertThat(dialing.hear())
                        .isEqualTo(new HandshakeMessage.Rejected(RejectReason.LINKED, ProtocolVersions.SUPPORTED));
                dialed.say(new HandshakeMessage.Welcome(
                        ProtocolVersions.SUPPORTED.max(), 1, 2, new byte[HandshakeMessage.NONCE_BYTES], new byte[0]));
                assertThat(dialed.hear()).isInstanceOf(HandshakeMessage.Ready.class);
                two.expect("up 1");
                try (FakePeer again = impostor(2)) {
                    again.say(FakePeer.hello(ProtocolVersions.SUPPORTED, 1, 2, false));
                    assertThat(again.hear())
                            .isEqualTo(new HandshakeMessage.Rejected(RejectReason.LINKED, ProtocolVersions.SUPPORTED));
                }
            }
        }
        two.expect("down 1");
    }

    @Test
    void of_two_that_dial_each_other_the_lower_id_gives_its_own_attempt_up() throws Exception {
        RecordingListener one = new RecordingListener();
        try (ServerSocket second = new ServerSocket(port(2), 5, InetAddress.getLoopbackAddress())) {
            start(config(1, PeerCredentials.NONE, 1, 2), one);
            try (FakePeer dialed = new FakePeer(second.accept());
                    FakePeer dialing = impostor(1)) {
                assertThat(dialed.hear()).isInstanceOf(HandshakeMessage.Hello.class);
                dialing.enter(2, 1);
                one.expect("up 2");
                dialed.expectClosed();
            }
        }
        one.expect("down 2");
    }

    @Test
    void another_machine_is_not_dialed_where_nobody_has_to_prove_anything() throws Exception {
        RecordingListener two = new RecordingListener();
        VertxPeerTransport second = start(config(2, PeerCredentials.NONE, 2), two);
        second.peersChanged(Map.of(1, "192.0.2.1:2888", 2, address(2).toString(), 3, "no address"));
        RecordingListener one = new RecordingListener();
        start(config(1, PeerCredentials.NONE, 1, 2), one);
        try (FakePeer stranger = impostor(2)) {
            stranger.say(FakePeer.hello(ProtocolVersions.SUPPORTED, 1, 2, false));
            assertThat(stranger.hear())
                    .isEqualTo(new HandshakeMessage.Rejected(RejectReason.IDS, ProtocolVersions.SUPPORTED));
        }
        two.expectNothing();
    }
}
