package io.latchkey.server.peer;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates the frames of one direction of a link with a MAC over each frame, its kind and its sequence number.
 * This detects modified, replayed, dropped and reordered frames. Frames are not encrypted, and there is no MAC without
 * a secret. Not thread-safe; frames must be signed in sending order.
 */
final class FrameMac {
    private static final int MAC_BYTES = 16;
    private static final int GCM_NONCE_BYTES = 12;
    private static final byte[] NOTHING = {};

    private final @Nullable Algorithm algorithm;
    private final boolean batched;
    private long sequence;

    private interface Algorithm {
        /** @param position the sequence number and the kind, which never repeat for a key */
        byte[] compute(byte[] position, byte[] frame, int length);
    }

    private FrameMac(@Nullable Algorithm algorithm, boolean batched) {
        this.algorithm = algorithm;
        this.batched = batched;
    }

    static FrameMac none() {
        return new FrameMac(null, false);
    }

    /** Returns an HMAC-SHA256 for each frame, as before {@link ProtocolVersions#BATCH_VERSION}. */
    static FrameMac with(byte[] key) {
        Mac mac = PeerSecret.hmac(key);
        return new FrameMac(
                (position, frame, length) -> {
                    mac.update(position);
                    mac.update(frame, 0, length);
                    return Arrays.copyOf(mac.doFinal(), MAC_BYTES);
                },
                false);
    }

    /**
     * Returns an AES-GMAC for each {@linkplain FrameEncoder batch}. Far more CPUs accelerate it than SHA-256.
     *
     * @param key must sign only one stream, because a repeated nonce would allow forgeries
     */
    static FrameMac forBatches(byte[] key) {
        Cipher cipher;
        try {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
        SecretKeySpec aesKey = new SecretKeySpec(key, "AES");
        return new FrameMac((position, frame, length) -> gmac(cipher, aesKey, position, frame, length), true);
    }

    private static byte[] gmac(Cipher cipher, SecretKeySpec key, byte[] position, byte[] frame, int length) {
        try {
            byte[] nonce = Arrays.copyOf(position, GCM_NONCE_BYTES);
            cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(MAC_BYTES * Byte.SIZE, nonce));
            cipher.updateAAD(frame, 0, length);
            return cipher.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot compute an AES-GMAC", e);
        }
    }

    /** Returns whether the authenticated frames are batches, which contain the link's own frames. */
    boolean isBatched() {
        return batched;
    }

    /** Returns the number of bytes that the MAC adds to a frame. */
    int bytes() {
        return algorithm == null ? 0 : MAC_BYTES;
    }

    /** Returns the MAC of the next frame. */
    byte[] sign(byte[] frame, boolean isStatus) {
        return sign(frame, frame.length, isStatus);
    }

    /** Returns the MAC of the next frame, which is at the start of an array. */
    byte[] sign(byte[] frame, int length, boolean isStatus) {
        if (algorithm == null) {
            return NOTHING;
        }
        ByteBuffer position =
                ByteBuffer.allocate(Long.BYTES + 1).putLong(sequence++).put((byte) (isStatus ? 1 : 0));
        return algorithm.compute(position.array(), frame, length);
    }

    /** @throws ProtocolException if the value is not the MAC of the next frame */
    void verify(byte[] frame, boolean isStatus, byte[] value) throws ProtocolException {
        if (algorithm != null && !PeerSecret.constantTimeEquals(sign(frame, isStatus), value)) {
            throw new ProtocolException("the frame failed its integrity check");
        }
    }
}
