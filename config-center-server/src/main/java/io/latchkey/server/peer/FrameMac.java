package io.latchkey.server.peer;

import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates the frames of one direction of a link with a MAC over each frame, its kind and its sequence number.
 * This detects modified, replayed, dropped and reordered frames. Frames are not encrypted, and there is no MAC without
 * a secret. Not thread-safe; frames must be signed in sending order.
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

    /** Returns the number of bytes that the MAC adds to a frame. */
    int bytes() {
        return mac == null ? 0 : MAC_BYTES;
    }

    /** Returns the MAC of the next frame. */
    byte[] sign(byte[] frame, boolean isStatus) {
        return mac == null ? NOTHING : next(mac, isStatus, frame);
    }

    /** @throws ProtocolException if the value is not the MAC of the next frame */
    void verify(byte[] frame, boolean isStatus, byte[] value) throws ProtocolException {
        if (mac != null && !PeerSecret.constantTimeEquals(next(mac, isStatus, frame), value)) {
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
