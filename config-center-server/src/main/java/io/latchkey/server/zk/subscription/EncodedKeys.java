package io.latchkey.server.zk.subscription;

import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.ChangeSet;
import io.latchkey.server.zk.codec.JuteWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keys and values in their wire format, encoded once for all connections of an event loop. */
final class EncodedKeys {
    /** A constant, so that each change set is encoded once. */
    static final Function<ChangeSet, EncodedKeys> ENCODED = EncodedKeys::encode;

    private static final int START_BYTES = 256;

    private final ByteBuf bytes = Unpooled.buffer(START_BYTES);
    private final JuteWriter out = new JuteWriter(bytes);
    private final List<byte[]> segments = new ArrayList<>(1);
    private int segmentBytes;
    private int count;

    EncodedKeys() {
        out.int32(0); // Replaced by the count.
    }

    private static EncodedKeys encode(ChangeSet changes) {
        EncodedKeys keys = new EncodedKeys();
        changes.changes().forEach(keys::add);
        return keys;
    }

    void add(KeyChange change) {
        add(change.key().key(), change.revision().version(), change.revision().zxid(), change.value());
    }

    /** @param value null if the key was deleted */
    void add(String key, int version, long zxid, byte @Nullable [] value) {
        count++;
        out.string(key);
        out.int32(version);
        out.int64(zxid);
        if (value == null || value.length <= BufferCharge.SMALL_BYTES) {
            out.buffer(value);
        } else {
            out.int32(value.length);
            endSegment();
            segments.add(value);
            segmentBytes += value.length;
        }
    }

    private void endSegment() {
        if (bytes.isReadable()) {
            segments.add(ByteBufUtil.getBytes(bytes));
            segmentBytes += bytes.readableBytes();
            bytes.clear();
        }
    }

    int size() {
        return segmentBytes + bytes.readableBytes();
    }

    /** Returns the count followed by the entries. Large values are not copied, so that slow clients share them. */
    List<byte[]> segments() {
        endSegment();
        ByteBuffer.wrap(segments.get(0)).putInt(count);
        return segments;
    }
}
