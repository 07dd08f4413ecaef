package io.latchkey.server.peer;

import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * A check value behind each frame of one direction of one link, over the frame, its kind and number. So nobody between
 * two servers can change, repeat, drop or reorder frames unnoticed. The frames are not encrypted. Without a secret
 * there are no check values. Not thread-safe; frames are to be sealed in the order in which they are sent.
 */
final class FrameMac {
    private static final int MAC_BYTES = 16;
    private static final byte[] NOTHING = {};

    private final @Nullable Mac mac;
    private long sequence;

    private FrameMac(@Nullable Mac mac) {
        this.mac = mac;
    }

    static FrameMac none() {
        return new FrameMac(null);
    }

    static FrameMac with(byte[] key) {
        return new FrameMac(PeerSecret.hmac(key));
    }

    /** How many bytes the check value adds to a frame. */
    int bytes() {
        return mac == null ? 0 : MAC_BYTES;
    }

    /** The check value of the next frame. */
    byte[] seal(byte[] frame, boolean isStatus) {
        return mac == null ? NOTHING : next(mac, isStatus, frame);
    }

    /** @throws ProtocolException if that is not the check value of the next frame */
    void check(byte[] frame, boolean isStatus, byte[] value) throws ProtocolException {
        if (mac != null && !PeerSecret.same(next(mac, isStatus, frame), value)) {
            throw new ProtocolException("the frame failed its integrity check");
        }
    }

    private byte[] next(Mac mac, boolean isStatus, byte[] frame) {
        mac.update(ByteBuffer.allocate(Long.BYTES + 1)
                .putLong(sequence++)
                .put((byte) (isStatus ? 1 : 0))
                .flip());
        mac.update(frame);
        return Arrays.copyOf(mac.doFinal(), MAC_BYTES);
    }
}
