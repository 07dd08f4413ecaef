package io.latchkey.server.zk.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FrameParserTest {
    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false);
    private final FrameParser parser = new FrameParser(allocator, 1_000);

    private static ByteBuf bytes(ByteBuf from, int length) {
        return from.readBytes(length);
    }

    @Test
    void frames_are_reassembled_however_the_stream_is_split() {
        Random random = new Random(1);
        ByteBuf stream = Unpooled.buffer();
        List<Integer> sent = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            int words = random.nextInt(200);
            stream.writeInt(4 * words);
            for (int k = 0; k < words; k++) {
                stream.writeInt(i);
            }
            sent.add(words);
        }
        List<Integer> received = new ArrayList<>();
        while (stream.isReadable()) {
            parser.add(bytes(stream, 1 + random.nextInt(Math.min(600, stream.readableBytes()))));
            while (random.nextInt(8) > 0 && parser.next() instanceof FieldReader frame) {
                readFrame(frame, received);
            }
            parser.compact();
        }
        while (parser.next() instanceof FieldReader frame) {
            readFrame(frame, received);
        }
        assertThat(received).isEqualTo(sent);
        assertThat(parser.bufferedBytes()).isZero();
    }

    private void readFrame(FieldReader reader, List<Integer> received) {
        int words = reader.remaining() / 4;
        for (int k = 0; k < words; k++) {
            assertThat(reader.readInt()).isEqualTo(received.size());
        }
        received.add(words);
    }

    @Test
    void invalid_frame_length_is_rejected_before_allocation() {
        for (int length : new int[] {-1, Integer.MIN_VALUE, 1_001, 64 << 20, Integer.MAX_VALUE}) {
            FrameParser p = new FrameParser(allocator, 1_000);
            long before = allocator.metric().usedHeapMemory();
            p.add(Unpooled.buffer().writeInt(length));
            assertThatThrownBy(p::next)
                    .isInstanceOf(MalformedFrameException.class)
                    .hasMessageContaining("Len error " + length + ": a request must not exceed 1000 bytes");
            assertThat(allocator.metric().usedHeapMemory()).isEqualTo(before);
        }
    }

    @Test
    void http_and_tls_clients_are_identified_by_their_first_bytes() {
        for (Map.Entry<String, Integer> first : Map.of("sent an HTTP request", 0x47455420, "attempted TLS", 0x16030100)
                .entrySet()) {
            FrameParser p = new FrameParser(allocator, 1_000);
            p.add(Unpooled.buffer().writeInt(first.getValue()));
            assertThatThrownBy(p::next).hasMessageContaining("The client " + first.getKey());
        }
    }

    @Test
    void incomplete_frame_does_not_allocate_its_declared_length() {
        long before = allocator.metric().usedHeapMemory();
        parser.add(Unpooled.buffer().writeInt(1_000).writeByte(1));
        assertThat(parser.next()).isNull();
        parser.compact();

        assertThat(allocator.metric().usedHeapMemory() - before).isLessThan(64);
        parser.release();
        assertThat(allocator.metric().usedHeapMemory()).isEqualTo(before);
    }
}
