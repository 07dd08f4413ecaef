package io.latchkey.server.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.latchkey.server.common.RateLimitedLogger;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The wire format of handshake messages, frames and MACs. */
class PeerFormatsTest {
    private static byte[] nonce(int fill) {
        byte[] nonce = new byte[HandshakeMessage.NONCE_BYTES];
        Arrays.fill(nonce, (byte) fill);
        return nonce;
    }

    private static HandshakeMessage.Hello hello() {
        return new HandshakeMessage.Hello(ProtocolVersions.SUPPORTED, 2, 1, true, nonce(1), "blue-1.x");
    }

    private static HandshakeMessage.Welcome welcome() {
        return new HandshakeMessage.Welcome(2, 1, 2, nonce(2), new byte[PeerSecret.PROOF_BYTES]);
    }

    @Test
    void handshake_messages_round_trip() throws ProtocolException {
        for (HandshakeMessage message : List.of(
                hello(),
                welcome(),
                new HandshakeMessage.Rejected(RejectReason.CLUSTER, new ProtocolVersions(2, 7)),
                new HandshakeMessage.Ready(new byte[PeerSecret.PROOF_BYTES]),
                new HandshakeMessage.Ready(new byte[0]))) {
            assertThat(HandshakeCodec.decode(HandshakeCodec.encode(message)))
                    .usingRecursiveComparison()
                    .isEqualTo(message);
        }
    }

    @Test
    void longest_cluster_name_round_trips_and_an_invalid_name_is_rejected() throws ProtocolException {
        String longest = "x".repeat(PeerCredentials.CLUSTER_CHARS_MAX);
        HandshakeMessage.Hello hello =
                new HandshakeMessage.Hello(ProtocolVersions.SUPPORTED, 254, 253, false, nonce(3), longest);
        HandshakeMessage.Hello decoded = (HandshakeMessage.Hello) HandshakeCodec.decode(HandshakeCodec.encode(hello));
        assertThat(decoded.cluster()).isEqualTo(longest);
        byte[] escape = HandshakeCodec.encode(hello);
        escape[escape.length - 1] = 27;
        assertThatThrownBy(() -> HandshakeCodec.decode(escape))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("cluster name");
    }

    @Test
    void corrupt_handshake_message_throws_only_protocol_exception() {
        Random random = new Random(1);
        for (HandshakeMessage message : List.of(
                hello(), welcome(), new HandshakeMessage.Rejected(RejectReason.IDS, ProtocolVersions.SUPPORTED))) {
            byte[] whole = HandshakeCodec.encode(message);
            for (int length = 0; length < whole.length; length++) {
                byte[] truncated = Arrays.copyOf(whole, length);
                assertThatThrownBy(() -> HandshakeCodec.decode(truncated)).isInstanceOf(ProtocolException.class);
            }
            assertThatThrownBy(() -> HandshakeCodec.decode(Arrays.copyOf(whole, whole.length + 1)))
                    .isInstanceOf(ProtocolException.class);
            for (int i = 0; i < 2_000; i++) {
                byte[] corrupted = whole.clone();
                corrupted[random.nextInt(corrupted.length)] = (byte) random.nextInt();
                try {
                    HandshakeCodec.decode(corrupted);
                } catch (ProtocolException expected) {
                    assertThat(expected).hasMessageNotContaining("\n");
                }
            }
        }
    }

    @Test
    void frames_are_reassembled_however_the_stream_is_split() throws ProtocolException {
        Random random = new Random(2);
        List<byte[]> frames = new ArrayList<>();
        ByteBuf stream = Unpooled.buffer();
        for (int i = 0; i < 300; i++) {
            byte[] frame = new byte[random.nextInt(i % 10 == 0 ? 5_000 : 5)];
            random.nextBytes(frame);
            frames.add(frame);
            stream.writeInt(frame.length).writeBytes(frame);
        }
        List<byte[]> seen = new ArrayList<>();
        FrameDecoder decoder = new FrameDecoder(5_000);
        while (stream.isReadable()) {
            int part = Math.min(1 + random.nextInt(900), stream.readableBytes());
            decoder.feed(stream.readSlice(part), collecting(seen));
        }
        assertThat(seen).containsExactlyElementsOf(frames);
    }

    /** The socket's buffers are pooled and reused. */
    @Test
    void decoded_frame_is_a_copy_of_the_input_buffer() throws ProtocolException {
        List<byte[]> seen = new ArrayList<>();
        byte[] frame = {1, 2, 3};
        ByteBuf buffer = Unpooled.buffer().writeInt(frame.length).writeBytes(frame);
        new FrameDecoder(100).feed(buffer, collecting(seen));
        buffer.setZero(0, buffer.capacity());
        assertThat(seen).containsExactly(frame);
    }

    @Test
    void authenticated_frames_are_verified_however_the_stream_is_split() throws ProtocolException {
        FrameEncoder out = new FrameEncoder(FrameMac.with(nonce(9)));
        ByteBuf stream = Unpooled.buffer();
        List<byte[]> frames = List.of(new byte[0], new byte[] {1}, new byte[300]);
        for (byte[] frame : frames) {
            out.append(stream, frame, false);
            out.finish(stream);
        }
        for (int part = 1; part <= stream.readableBytes(); part++) {
            FrameDecoder decoder = new FrameDecoder(0);
            decoder.configure(300, 0, FrameMac.with(nonce(9)));
            List<byte[]> seen = new ArrayList<>();
            for (int at = 0; at < stream.readableBytes(); at += part) {
                decoder.feed(stream.slice(at, Math.min(part, stream.readableBytes() - at)), collecting(seen));
            }
            assertThat(seen).containsExactlyElementsOf(frames);
        }
        FrameDecoder decoder = new FrameDecoder(0);
        decoder.configure(300, 0, FrameMac.with(nonce(9)));
        assertThatThrownBy(() -> decoder.feed(Unpooled.buffer().writeInt(3), collecting(new ArrayList<>())))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("authentication code");
    }

    private static FrameDecoder.Sink collecting(List<byte[]> seen) {
        return new FrameDecoder.Sink() {
            @Override
            public void frame(byte[] frame, boolean isStatus) {
                assertThat(isStatus).isFalse();
                seen.add(frame);
            }

            @Override
            public boolean isOpen() {
                return true;
            }
        };
    }

    @ParameterizedTest
    @ValueSource(ints = {101, -1, Integer.MAX_VALUE, Integer.MIN_VALUE})
    void frame_length_above_the_limit_is_rejected_at_the_header(int length) {
        FrameDecoder decoder = new FrameDecoder(100);
        ByteBuf header = Unpooled.buffer().writeInt(length);
        assertThatThrownBy(() -> decoder.feed(header, collecting(new ArrayList<>())))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("exceeds the limit");
    }

    @Test
    void frame_mac_detects_tampering_replay_and_reordering() throws ProtocolException {
        byte[] first = "first".getBytes(StandardCharsets.UTF_8);
        byte[] second = "second".getBytes(StandardCharsets.UTF_8);
        byte[] key = nonce(9);
        FrameMac out = FrameMac.with(key);
        byte[] one = out.sign(first, first.length);
        byte[] two = out.sign(second, second.length);
        FrameMac in = FrameMac.with(key);
        in.verify(first, one);
        in.verify(second, two);

        assertRejected(FrameMac.with(key), second, two);
        FrameMac repeated = FrameMac.with(key);
        repeated.verify(first, one);
        assertRejected(repeated, first, one);
        byte[] changed = first.clone();
        changed[0] ^= 1;
        assertRejected(FrameMac.with(key), changed, one);
        assertRejected(FrameMac.with(key), Arrays.copyOf(first, 3), one);
        assertRejected(FrameMac.with(nonce(8)), first, one);
    }

    private static void assertRejected(FrameMac mac, byte[] frame, byte[] tag) {
        assertThatThrownBy(() -> mac.verify(frame, tag)).isInstanceOf(ProtocolException.class);
    }

    @Test
    void proofs_and_keys_differ_by_side_and_by_handshake() {
        PeerSecret one = new PeerSecret("secret", hello(), welcome());
        PeerSecret other =
                new PeerSecret("secret", hello(), new HandshakeMessage.Welcome(2, 1, 2, nonce(4), new byte[0]));
        assertThat(one.acceptorProof()).isNotEqualTo(one.dialerProof()).isNotEqualTo(other.acceptorProof());
        byte[] frame = nonce(0);
        assertThat(one.fromDialer().sign(frame, frame.length))
                .isNotEqualTo(one.fromAcceptor().sign(frame, frame.length));
        assertThat(one.fromDialer().sign(frame, frame.length))
                .isEqualTo(one.fromDialer().sign(frame, frame.length));
    }

    @Test
    void peer_addresses_are_validated_and_equivalent_hosts_are_compatible() {
        PeerAddress any = new PeerAddress("0.0.0.0", 5);
        assertThat(any.isCompatibleWith(PeerAddress.parse("A.example:5"))).isTrue();
        assertThat(any.isCompatibleWith(PeerAddress.parse("A.example:6"))).isFalse();
        assertThat(PeerAddress.parse("localhost:6").isCompatibleWith(PeerAddress.parse("127.0.0.1:6")))
                .isTrue();
        assertThat(PeerAddress.parse("[::1]:7")).isEqualTo(new PeerAddress("::1", 7));
        for (String wrong : List.of("", "a", ":1", "::1:2888", "a:0", "a:x", "a b:1")) {
            assertThatThrownBy(() -> PeerAddress.parse(wrong)).as(wrong).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void repeated_warnings_are_suppressed_and_counted() {
        long[] now = {0};
        Logger logger = new LoggerContext().getLogger("quiet");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        RateLimitedLogger log = new RateLimitedLogger(logger, () -> now[0]);
        log.warn("a", "first");
        log.warn("a", "second");
        log.warn("a", "third");
        log.warn("b", "other");
        now[0] = 10_000_000_000L;
        log.warn("a", "fourth");
        log.reset("a");
        log.warn("a", "fifth");
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("first", "other", "fourth (2 similar messages suppressed)", "fifth");
    }
}
