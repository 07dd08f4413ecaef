package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whoever cannot prove that they belong to the ensemble gets no link, so that nothing they say reaches the engine. */
class UnauthenticatedPeersTest extends PeerSocketTestBase {
    private static final PeerCredentials RIGHT = new PeerCredentials("blue", "right", null, false);

    private static HandshakeMessage.Hello hello(String cluster, boolean secret) {
        return new HandshakeMessage.Hello(
                ProtocolVersions.SUPPORTED, 2, 1, secret, new byte[HandshakeMessage.NONCE_BYTES], cluster);
    }

    @Test
    void a_wrong_secret_or_none_gets_no_link() throws Exception {
        RecordingListener one = new RecordingListener();
        start(1, RIGHT, one);
        try (FakePeer wrong = impostor(1)) {
            HandshakeMessage.Hello hello = hello("blue", true);
            wrong.say(hello);
            HandshakeMessage.Welcome welcome = (HandshakeMessage.Welcome) wrong.hear();
            PeerSecret guess = new PeerSecret("wrong", hello, welcome);
            assertThat(PeerHandshake.proves(guess, welcome)).isFalse();
            assertThat(PeerHandshake.proves(new PeerSecret("right", hello, welcome), welcome))
                    .isTrue();
            // neither a guess nor the acceptor's own proof sent back is taken
            wrong.say(new HandshakeMessage.Ready(welcome.proof()));
            expectRefused(wrong, RejectReason.PROOF);
        }
        assertRefused(hello("blue", false), RejectReason.SECRET);
        one.expectNothing();
    }

    @Test
    void the_dialer_asks_for_a_proof_too() throws Exception {
        RecordingListener two = new RecordingListener();
        try (ServerSocket pretender = new ServerSocket(port(1), 5, InetAddress.getLoopbackAddress())) {
            start(2, RIGHT, two);
            for (byte[] proof : List.of(new byte[0], new byte[PeerSecret.PROOF_BYTES])) {
                try (FakePeer impostor = new FakePeer(pretender.accept())) {
                    assertThat(impostor.hear()).isInstanceOf(HandshakeMessage.Hello.class);
                    impostor.say(new HandshakeMessage.Welcome(
                            ProtocolVersions.SUPPORTED.max(), 1, 2, new byte[HandshakeMessage.NONCE_BYTES], proof));
                    impostor.expectClosed();
                }
            }
        }
        two.expectNothing();
    }

    @Test
    void what_is_said_before_the_proof_is_not_listened_to() throws Exception {
        RecordingListener one = new RecordingListener();
        start(1, RIGHT, one);
        // a frame of the engine's form: version, kind, checksum, body
        byte[] vote = {1, 1, 0, 0, 0, 0, 127, 127, 127, 127, 127, 127, 127, 127};
        try (FakePeer rude = impostor(1)) {
            rude.say(vote);
            rude.expectClosed();
        }
        try (FakePeer hasty = impostor(1)) {
            hasty.say(hello("blue", true));
            hasty.say(vote);
            assertThat(hasty.in.readAllBytes())
                    .as("at most a welcome, then the end")
                    .hasSizeLessThan(200);
        }
        try (FakePeer liar = impostor(1)) {
            liar.say(hello("blue", true));
            assertThat(liar.hear()).isInstanceOf(HandshakeMessage.Welcome.class);
            liar.say(new HandshakeMessage.Ready(new byte[PeerSecret.PROOF_BYTES]));
            liar.say(vote);
            expectRefused(liar, RejectReason.PROOF);
            liar.expectClosed();
        }
        try (FakePeer bloated = impostor(1)) {
            bloated.out.writeInt(HandshakeCodec.MESSAGE_BYTES_MAX + 1);
            bloated.expectClosed();
        }
        one.expectNothing();
    }

    @Test
    void a_recorded_handshake_opens_nothing_the_second_time() throws Exception {
        RecordingListener one = new RecordingListener();
        start(1, RIGHT, one);
        HandshakeMessage.Hello hello = hello("blue", true);
        HandshakeMessage.Ready ready;
        byte[] sealed;
        try (FakePeer recorded = impostor(1)) {
            recorded.say(hello);
            PeerSecret secret = new PeerSecret("right", hello, (HandshakeMessage.Welcome) recorded.hear());
            ready = new HandshakeMessage.Ready(secret.dialerProof());
            recorded.say(ready);
            one.expect("up 2");
            byte[] vote = bytes("a vote");
            byte[] seal = secret.fromDialer().sign(vote, false);
            sealed = ByteBuffer.allocate(vote.length + seal.length)
                    .put(vote)
                    .put(seal)
                    .array();
            recorded.say(sealed);
            one.expect("frame 2 a vote");
            // nor the same frame again on the same link
            recorded.say(sealed);
            one.expect("down 2");
        }
        try (FakePeer replay = impostor(1)) {
            replay.say(hello);
            assertThat(replay.hear()).isInstanceOf(HandshakeMessage.Welcome.class);
            replay.say(ready);
            replay.say(sealed);
            expectRefused(replay, RejectReason.PROOF);
        }
        one.expectNothing();
    }

    @Test
    void another_cluster_is_refused_even_with_the_same_secret() throws Exception {
        RecordingListener one = new RecordingListener();
        start(1, RIGHT, one);
        assertRefused(hello("green", true), RejectReason.CLUSTER);
        assertRefused(hello("", true), RejectReason.CLUSTER);
        // two that were wired together by mistake
        RecordingListener two = new RecordingListener();
        start(2, new PeerCredentials("green", "right", null, false), two);
        try (FakePeer green = impostor(2)) {
            green.say(new HandshakeMessage.Hello(
                    ProtocolVersions.SUPPORTED, 3, 2, true, new byte[HandshakeMessage.NONCE_BYTES], "green"));
            assertThat(green.hear()).isInstanceOf(HandshakeMessage.Welcome.class);
        }
        one.expectNothing();
        two.expectNothing();
    }

    @Test
    void ids_that_cannot_be_right_are_refused() throws Exception {
        RecordingListener two = new RecordingListener();
        start(2, PeerCredentials.NONE, two);
        assertRefused(2, FakePeer.hello(ProtocolVersions.SUPPORTED, 3, 1, false), RejectReason.IDS);
        assertRefused(2, FakePeer.hello(ProtocolVersions.SUPPORTED, 2, 2, false), RejectReason.IDS);
        assertRefused(2, FakePeer.hello(ProtocolVersions.SUPPORTED, 0, 2, false), RejectReason.IDS);
        assertRefused(2, FakePeer.hello(ProtocolVersions.SUPPORTED, 255, 2, false), RejectReason.IDS);
        // where nobody has to prove anything, only those that are known come in
        assertRefused(2, FakePeer.hello(ProtocolVersions.SUPPORTED, 4, 2, false), RejectReason.IDS);
        two.expectNothing();
    }

    @Test
    void the_newest_version_that_both_speak_is_chosen() throws Exception {
        start(1, PeerCredentials.NONE, new RecordingListener());
        int newest = ProtocolVersions.SUPPORTED.max();
        assertRefused(
                1, FakePeer.hello(new ProtocolVersions(newest + 1, newest + 3), 2, 1, false), RejectReason.VERSION);
        assertRefused(1, FakePeer.hello(new ProtocolVersions(1, 1), 2, 1, false), RejectReason.VERSION);
        try (FakePeer newer = impostor(1)) {
            newer.say(FakePeer.hello(new ProtocolVersions(newest, newest + 3), 2, 1, false));
            assertThat(((HandshakeMessage.Welcome) newer.hear()).version()).isEqualTo(newest);
        }
        assertThat(new ProtocolVersions(2, 4).newestInCommonWith(new ProtocolVersions(3, 9)))
                .isEqualTo(4);
        assertThat(new ProtocolVersions(3, 9).newestInCommonWith(new ProtocolVersions(2, 4)))
                .isEqualTo(4);
        assertThat(new ProtocolVersions(1, 2).newestInCommonWith(new ProtocolVersions(3, 9)))
                .isZero();
    }

    private void assertRefused(HandshakeMessage.Hello hello, RejectReason why) throws IOException, ProtocolException {
        assertRefused(1, hello, why);
    }

    private void assertRefused(int to, HandshakeMessage.Hello hello, RejectReason why)
            throws IOException, ProtocolException {
        try (FakePeer impostor = impostor(to)) {
            impostor.say(hello);
            expectRefused(impostor, why);
            impostor.expectClosed();
        }
    }

    private static void expectRefused(FakePeer impostor, RejectReason why) throws IOException, ProtocolException {
        assertThat(impostor.hear()).isEqualTo(new HandshakeMessage.Rejected(why, ProtocolVersions.SUPPORTED));
    }
}
