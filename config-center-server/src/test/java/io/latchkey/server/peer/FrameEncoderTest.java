package io.latchkey.server.peer;

import static io.latchkey.server.peer.PeerSocketTestBase.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The authenticated stream of a link. The expected MACs were computed with OpenSSL. */
class FrameEncoderTest {
    private static final byte[] KEY = HexFormat.of().parseHex("09".repeat(32));
    private static final int BATCH = FrameEncoder.BATCH_BYTES_MAX;
    private static final int FRAME_MAX = 4 * BATCH;
    private static final int STATUS_MAX = 100;

    private final FrameEncoder encoder = new FrameEncoder(FrameMac.with(KEY));
    private final List<byte[]> delivered = new ArrayList<>();

    private final FrameDecoder.Sink sink = new FrameDecoder.Sink() {
        @Override
        public void frame(byte[] frame, boolean isStatus) {
            assertThat(isStatus).isFalse();
            delivered.add(frame);
        }

        @Override
        public boolean isOpen() {
            return true;
        }
    };

    private static FrameDecoder decoder() {
        FrameDecoder decoder = new FrameDecoder(0);
        decoder.configure(FRAME_MAX, STATUS_MAX, FrameMac.with(KEY));
        return decoder;
    }

    private byte[] encode(byte[]... frames) {
        ByteBuf out = Unpooled.buffer();
        for (byte[] frame : frames) {
            encoder.append(out, frame, false);
        }
        encoder.finish(out);
        return ByteBufUtil.getBytes(out);
    }

    private void assertRejected(byte[]... stream) {
        assertThatThrownBy(() -> decoder().feed(Unpooled.wrappedBuffer(stream), sink))
                .isInstanceOf(ProtocolException.class);
    }

    @Test
    void batched_format_has_a_gmac_per_batch() {
        ByteBuf out = Unpooled.buffer();
        encoder.append(out, bytes("ab"), false);
        encoder.append(out, bytes("c"), true);
        encoder.finish(out);
        assertThat(ByteBufUtil.hexDump(out))
                .isEqualTo("0000001b" + "000000026162" + "8000000163" + "59230bf5a49d134c9f7becb03c006887");
        assertThat(ByteBufUtil.hexDump(encode(bytes("d"))))
                .isEqualTo("00000015" + "0000000164" + "4535c7caf79849a2591b7ca1e959caa9");
    }

    @Test
    void frames_arrive_whole_wherever_batches_and_reads_end() throws ProtocolException {
        Random random = new Random(1);
        FrameDecoder decoder = decoder();
        for (int length = BATCH - 10; length <= BATCH + 2; length++) {
            byte[][] frames = {new byte[length], new byte[0], new byte[FRAME_MAX], new byte[1]};
            int bytesMax = 0;
            for (byte[] frame : frames) {
                random.nextBytes(frame);
                bytesMax += encoder.bytesMax(frame);
            }
            ByteBuf stream = Unpooled.wrappedBuffer(encode(frames));
            assertThat(stream.readableBytes()).isLessThanOrEqualTo(bytesMax);
            delivered.clear();
            while (stream.isReadable()) {
                decoder.feed(stream.readSlice(Math.min(1 + random.nextInt(900), stream.readableBytes())), sink);
            }
            assertThat(delivered).containsExactly(frames);
        }
    }

    @Test
    void no_frame_of_a_modified_batch_is_delivered() {
        byte[] batch = encode(bytes("first"), bytes("second"));
        byte[] following = encode(new byte[2 * BATCH]); // Completes a batch whose length was raised.
        for (int bit = 0; bit < batch.length * Byte.SIZE; bit++) {
            byte[] modified = batch.clone();
            modified[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
            assertRejected(modified, following);
        }
        assertThat(delivered).isEmpty();
    }

    @Test
    void replayed_dropped_and_reordered_batches_are_rejected() {
        byte[] first = encode(bytes("first"));
        byte[] second = encode(bytes("second"));
        byte[] third = encode(bytes("third"));
        assertRejected(second, first);
        assertThat(delivered).isEmpty();
        assertRejected(first, first);
        assertRejected(first, third);
        assertThat(delivered).containsExactly(bytes("first"), bytes("first"));
    }

    @Test
    void frame_that_failed_to_encode_is_not_completed_by_the_next() {
        ByteBuf tooSmall = Unpooled.buffer(0, 100);
        assertThatThrownBy(() -> encoder.append(tooSmall, new byte[BATCH + 1], false))
                .isInstanceOf(IndexOutOfBoundsException.class);
        assertRejected(encode(new byte[BATCH]));
        assertThat(delivered).isEmpty();
    }

    @Test
    void limits_apply_to_batches_and_to_their_frames() {
        assertRejected(ByteBufUtil.getBytes(Unpooled.copyInt(BATCH + 17)));
        assertRejected(encode(new byte[FRAME_MAX + 1]));
        FrameEncoder another = new FrameEncoder(FrameMac.with(KEY));
        ByteBuf status = Unpooled.buffer();
        another.append(status, new byte[STATUS_MAX + 1], true);
        another.finish(status);
        assertRejected(ByteBufUtil.getBytes(status));
        assertThat(delivered).isEmpty();
    }
}
