package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A peer that cannot prove its membership gets no link, so none of its frames reach the engine. */
class UnauthenticatedPeersTest extends PeerSocketTestBase {
    private static final PeerCredentials CREDENTIALS = new PeerCredentials("blue", "right", null, false);

    private static HandshakeMessage.Hello hello(String cluster, boolean secret) {
        return new HandshakeMessage.Hello(
                ProtocolVersions.SUPPORTED, 2, 1, secret, new byte[HandshakeMessage.NONCE_BYTES], cluster);
    }

    private static HandshakeMessage.Hello helloUpTo(int version) {
        ProtocolVersions versions = new ProtocolVersions(ProtocolVersions.SUPPORTED.min(), version);
        return new HandshakeMessage.Hello(versions, 2, 1, true, new byte[HandshakeMessage.NONCE_BYTES], "blue");
    }

    @Test
    void wrong_or_missing_secret_is_rejected() throws Exception {
        RecordingListener one = new RecordingListener();
        start(1, CREDENTIALS, one);
        try (FakePeer wrong = fakePeer(1)) {
            HandshakeMessage.Hello hello = hello("blue", true);
            wrong.send(hello);
            HandshakeMessage.Welcome welcome = (HandshakeMessage.Welcome) wrong.receive();
            PeerSecret guess = new PeerSecret("wrong", hello, welcome);
            assertThat(PeerHandshake.proves(guess, welcome)).isFalse();
            assertThat(PeerHandshake.proves(new PeerSecret("right", hello, welcome), welcome))
                    .isTrue();
            // Neither a guess nor a reflection of the acceptor's proof is accepted.
            wrong.send(new HandshakeMessage.Ready(welcome.proof()));
            expectRejected(wrong, RejectReason.PROOF);
        }
        assertRejected(hello("blue", false), RejectReason.SECRET);
        one.expectNothing();
    }

    @Test
    void dialer_rejects_an_acceptor_without_a_valid_proof() throws Exception {
        RecordingListener two = new RecordingListener();
        try (ServerSocket fakeAcceptor = new ServerSocket(port(1), 5, InetAddress.getLoopbackAddress())) {
            start(2, CREDENTIALS, two);
            for (byte[] proof : List.of(new byte[0], new byte[PeerSecret.PROOF_BYTES])) {
                try (FakePeer fake = new FakePeer(fakeAcceptor.accept())) {
                    assertThat(fake.receive()).isInstanceOf(HandshakeMessage.Hello.class);
                    fake.send(new HandshakeMessage.Welcome(
                            ProtocolVersions.SUPPORTED.max(), 1, 2, new byte[HandshakeMessage.NONCE_BYTES], proof));
                    fake.expectClosed();
                }
            }
        }
        two.expectNothing();
    }

    @Test
    void frames_sent_before_authentication_are_not_delivered() throws Exception {
        RecordingListener one = new RecordingListener();
        start(1, CREDENTIALS, one);
        // An engine frame: version, kind, checksum and body.
        byte[] vote = {1, 1, 0, 0, 0, 0, 127, 127, 127, 127, 127, 127, 127, 127};
        try (FakePeer noHello = fakePeer(1)) {
            noHello.send(vote);
            noHello.expectClosed();
        }
        try (FakePeer noProof = fakePeer(1)) {
            noProof.send(hello("blue", true));
            noProof.send(vote);
            assertThat(noProof.in.readAllBytes())
                    .as("at most a welcome frame before the close")
                    .hasSizeLessThan(200);
        }
        try (FakePeer wrongProof = fakePeer(1)) {
            wrongProof.send(hello("blue", true));
            assertThat(wrongProof.receive()).isInstanceOf(HandshakeMessage.Welcome.class);
            wrongProof.send(new HandshakeMessage.Ready(new byte[PeerSecret.PROOF_BYTES]));
            wrongProof.send(vote);
            expectRejected(wrongProof, RejectReason.PROOF);
            wrongProof.expectClosed();
        }
        try (FakePeer oversized = fakePeer(1)) {
            oversized.out.writeInt(HandshakeCodec.MESSAGE_BYTES_MAX + 1);
            oversized.expectClosed();
        }
        one.expectNothing();
    }

    @Test
    void replayed_handshake_or_frame_is_rejected() throws Exception {
        RecordingListener one = new RecordingListener();
        start(1, CREDENTIALS, one);
        HandshakeMessage.Hello hello = hello("blue", true);
        HandshakeMessage.Ready ready;
        byte[] signed;
        try (FakePeer recorded = fakePeer(1)) {
            recorded.send(hello);
            PeerSecret secret = new PeerSecret("right", hello, (HandshakeMessage.Welcome) recorded.receive());
            ready = new HandshakeMessage.Ready(secret.dialerProof());
            recorded.send(ready);
            one.expect("up 2");
            FrameEncoder encoder = new FrameEncoder(secret.fromDialer());
            ByteBuf stream = Unpooled.buffer();
            encoder.append(stream, bytes("a vote"), false);
            encoder.finish(stream);
            signed = ByteBufUtil.getBytes(stream.skipBytes(FrameDecoder.HEADER_BYTES));
            recorded.send(signed);
            one.expect("frame 2 a vote");
            // Replaying a frame on the same link also fails.
            recorded.send(signed);
            one.expect("down 2");
        }
        try (FakePeer replay = fakePeer(1)) {
            replay.send(hello);
            assertThat(replay.receive()).isInstanceOf(HandshakeMessage.Welcome.class);
            replay.send(ready);
            replay.send(signed);
            expectRejected(replay, RejectReason.PROOF);
        }
        one.expectNothing();
    }

    @Test
    void both_sides_detect_a_lowered_version() throws Exception {
        RecordingListener one = new RecordingListener();
        start(1, CREDENTIALS, one);
        HandshakeMessage.Hello sent = helloUpTo(ProtocolVersions.SUPPORTED.max() + 1);
        try (FakePeer relay = fakePeer(1)) {
            relay.send(helloUpTo(ProtocolVersions.SUPPORTED.max()));
            HandshakeMessage.Welcome welcome = (HandshakeMessage.Welcome) relay.receive();
            PeerSecret dialer = new PeerSecret("right", sent, welcome);
            assertThat(PeerHandshake.proves(dialer, welcome)).isFalse();
            relay.send(new HandshakeMessage.Ready(dialer.dialerProof()));
            expectRejected(relay, RejectReason.PROOF);
        }
        try (FakePeer relay = fakePeer(1)) {
            relay.send(sent);
            HandshakeMessage.Welcome welcome = (HandshakeMessage.Welcome) relay.receive();
            HandshakeMessage.Welcome lowered = new HandshakeMessage.Welcome(
                    welcome.version() - 1, welcome.from(), welcome.to(), welcome.nonce(), welcome.proof());
            assertThat(PeerHandshake.proves(new PeerSecret("right", sent, lowered), lowered))
                    .isFalse();
        }
        one.expectNothing();
    }

    @Test
    void other_cluster_name_is_rejected_even_with_the_same_secret() throws Exception {
        RecordingListener one = new RecordingListener();
        start(1, CREDENTIALS, one);
        assertRejected(hello("green", true), RejectReason.CLUSTER);
        assertRejected(hello("", true), RejectReason.CLUSTER);
        // Two clusters that are connected by a configuration mistake.
        RecordingListener two = new RecordingListener();
        start(2, new PeerCredentials("green", "right", null, false), two);
        try (FakePeer green = fakePeer(2)) {
            green.send(new HandshakeMessage.Hello(
                    ProtocolVersions.SUPPORTED, 3, 2, true, new byte[HandshakeMessage.NONCE_BYTES], "green"));
            assertThat(green.receive()).isInstanceOf(HandshakeMessage.Welcome.class);
        }
        one.expectNothing();
        two.expectNothing();
    }

    @Test
    void invalid_or_unknown_server_ids_are_rejected() throws Exception {
        RecordingListener two = new RecordingListener();
        start(2, PeerCredentials.NONE, two);
        assertRejected(2, FakePeer.hello(ProtocolVersions.SUPPORTED, 3, 1, false), RejectReason.IDS);
        assertRejected(2, FakePeer.hello(ProtocolVersions.SUPPORTED, 2, 2, false), RejectReason.IDS);
        assertRejected(2, FakePeer.hello(ProtocolVersions.SUPPORTED, 0, 2, false), RejectReason.IDS);
        assertRejected(2, FakePeer.hello(ProtocolVersions.SUPPORTED, 255, 2, false), RejectReason.IDS);
        // Without authentication, only listed servers are accepted.
        assertRejected(2, FakePeer.hello(ProtocolVersions.SUPPORTED, 4, 2, false), RejectReason.IDS);
        two.expectNothing();
    }

    @Test
    void highest_common_protocol_version_is_negotiated() throws Exception {
        start(1, PeerCredentials.NONE, new RecordingListener());
        int newest = ProtocolVersions.SUPPORTED.max();
        assertRejected(
                1, FakePeer.hello(new ProtocolVersions(newest + 1, newest + 3), 2, 1, false), RejectReason.VERSION);
        assertRejected(1, FakePeer.hello(new ProtocolVersions(1, 1), 2, 1, false), RejectReason.VERSION);
        try (FakePeer newer = fakePeer(1)) {
            newer.send(FakePeer.hello(new ProtocolVersions(newest, newest + 3), 2, 1, false));
            assertThat(((HandshakeMessage.Welcome) newer.receive()).version()).isEqualTo(newest);
        }
        assertThat(new ProtocolVersions(2, 4).newestInCommonWith(new ProtocolVersions(3, 9)))
                .isEqualTo(4);
        assertThat(new ProtocolVersions(3, 9).newestInCommonWith(new ProtocolVersions(2, 4)))
                .isEqualTo(4);
        assertThat(new ProtocolVersions(1, 2).newestInCommonWith(new ProtocolVersions(3, 9)))
                .isZero();
    }

    private void assertRejected(HandshakeMessage.Hello hello, RejectReason reason)
            throws IOException, ProtocolException {
        assertRejected(1, hello, reason);
    }

    private void assertRejected(int to, HandshakeMessage.Hello hello, RejectReason reason)
            throws IOException, ProtocolException {
        try (FakePeer fake = fakePeer(to)) {
            fake.send(hello);
            expectRejected(fake, reason);
            fake.expectClosed();
        }
    }

    private static void expectRejected(FakePeer fake, RejectReason reason) throws IOException, ProtocolException {
        assertThat(fake.receive()).isEqualTo(new HandshakeMessage.Rejected(reason, ProtocolVersions.SUPPORTED));
    }
}
