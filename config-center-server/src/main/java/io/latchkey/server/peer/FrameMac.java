package io.latchkey.server.peer;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates one direction of a link with an AES-GMAC over each {@linkplain FrameEncoder batch} and its
 * sequence number. This detects modified, replayed, dropped and reordered batches. Far more CPUs accelerate GMAC than
 * SHA-256. Frames are not encrypted, and there is no MAC without a secret. Not thread-safe; batches must be signed in
 * sending order.
 */
final class FrameMac {
    private static final int MAC_BYTES = 16;
    private static final int GCM_NONCE_BYTES = 12;
    private static final byte[] NOTHING = {};

    private final @Nullable Gmac gmac;
    private long sequence;

    private record Gmac(Cipher cipher, SecretKeySpec key) {
        byte[] compute(byte[] nonce, byte[] frame, int length) {
            try {
                cipher.init(Cipher.ENCRYPT_MODE, key, new GCMParameterSpec(MAC_BYTES * Byte.SIZE, nonce));
                cipher.updateAAD(frame, 0, length);
                return cipher.doFinal();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("cannot compute an AES-GMAC", e);
            }
        }
    }

    private FrameMac(@Nullable Gmac gmac) {
        this.gmac = gmac;
    }

    static FrameMac none() {
        return new FrameMac(null);
    }

    /** @param key must sign only one stream, because a repeated nonce would allow forgeries */
    static FrameMac with(byte[] key) {
        try {
            return new FrameMac(new Gmac(Cipher.getInstance("AES/GCM/NoPadding"), new SecretKeySpec(key, "AES")));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    /** Returns whether there is a MAC, so that the stream's frames are batches, which contain the link's own frames. */
    boolean isBatched() {
        return gmac != null;
    }

    /** Returns the number of bytes that the MAC adds to a frame. */
    int bytes() {
        return gmac == null ? 0 : MAC_BYTES;
    }

    /** Returns the MAC of the next frame, which is at the start of an array. */
    byte[] sign(byte[] frame, int length) {
        if (gmac == null) {
            return NOTHING;
        }
        ByteBuffer nonce = ByteBuffer.allocate(GCM_NONCE_BYTES).putLong(sequence++);
        return gmac.compute(nonce.array(), frame, length);
    }

    /** @throws ProtocolException if the value is not the MAC of the next frame */
    void verify(byte[] frame, byte[] value) throws ProtocolException {
        if (gmac != null && !PeerSecret.constantTimeEquals(sign(frame, frame.length), value)) {
            throw new ProtocolException("the frame failed its integrity check");
        }
    }
}
