package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.core.Zab;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.dispatch.Inbox;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Gives the simulator access to peer links, and to frames of protocol versions that do not exist yet. */
public final class PeerFrames {
    /** The current protocol version. */
    public static final int CURRENT_VERSION = PeerCodec.VERSION;

    private static final int HEAD_BYTES = 6;

    private PeerFrames() {}

    /** Creates links that must not be asked to send or receive a snapshot, because they have no storage. */
    public static PeerLinks linksWithoutSnapshots(
            EngineConfig config, Zab zab, Inbox inbox, PeerTransport transport, LinkReader.Handler handler) {
        return new PeerLinks(
                transport,
                new SnapshotOffers(zab.history(), inbox, transport, Long.MAX_VALUE, () -> 0),
                new SnapshotDownloads(null, transport),
                handler,
                new KeepAlive(transport, config.zab()),
                Long.MAX_VALUE);
    }

    /** Returns the frame with another version number and a matching checksum. */
    public static byte[] withVersion(byte[] frame, int version) {
        if (frame[0] == version) {
            return frame;
        }
        byte[] other = Arrays.copyOf(frame, frame.length);
        other[0] = (byte) version;
        CRC32C crc = new CRC32C();
        crc.update(other, 0, 2);
        crc.update(other, HEAD_BYTES, other.length - HEAD_BYTES);
        ByteBuffer.wrap(other).putInt(2, (int) crc.getValue());
        return other;
    }
}
