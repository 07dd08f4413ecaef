package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.testing.FuzzTarget;

/** Fuzz target for the frames that the engines of two servers exchange. */
public final class EngineFrameFuzzTarget {
    private static final int HEADER_BYTES = 6;

    private EngineFrameFuzzTarget() {}

    /** An input is a frame, whose checksum is corrected. */
    public static FuzzTarget create() {
        return new FuzzTarget(PeerCodecTest.allFrames(), input -> {
            byte[] frame = input.clone();
            if (frame.length >= HEADER_BYTES) {
                frame[0] = 0;
                frame = PeerFrames.withVersion(frame, PeerCodec.VERSION);
            }
            try {
                PeerCodec.decode(frame);
                return true;
            } catch (FormatException e) {
                return false;
            }
        });
    }
}
