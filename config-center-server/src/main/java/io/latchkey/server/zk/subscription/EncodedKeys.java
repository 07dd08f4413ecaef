package io.latchkey.server.zk.subscription;

import io.latchkey.protocol.ArrayFieldWriter;
import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.delivery.ChangeSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keys and values in their wire format, encoded once for all connections of an event loop. */
final class EncodedKeys {
    /** A constant, so that each change set is encoded once. */
    static final Function<ChangeSet, EncodedKeys> ENCODED = EncodedKeys::encode;

    private final ArrayFieldWriter out = new ArrayFieldWriter();
    private final List<byte[]> segments = new ArrayList<>(1);
    private int segmentBytes;
    private int count;

    EncodedKeys() {
        out.writeInt(0); // Replaced by the count.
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
        out.writeString(key);
        out.writeInt(version);
        out.writeLong(zxid);
        if (value == null || value.length <= BufferCharge.SMALL_BYTES) {
            out.writeBuffer(value);
        } else {
            out.writeInt(value.length);
            endSegment();
            segments.add(value);
            segmentBytes += value.length;
        }
    }

    private void endSegment() {
        if (out.size() > 0) {
            segmentBytes += out.size();
            segments.add(out.take());
        }
    }

    int size() {
        return segmentBytes + out.size();
    }

    /** Returns the count followed by the entries. Large values are not copied, so that slow clients share them. */
    List<byte[]> segments() {
        endSegment();
        ByteBuffer.wrap(segments.get(0)).putInt(count);
        return segments;
    }
}
