package io.latchkey.client.internal.session;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.ProtocolExtension;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A batch of keys and values pushed by a server.
 *
 * @param id the subscription id
 * @param first whether a full set of values starts here, so that keys not in it are deleted
 * @param replaced whether the full set is sent because the cluster's data was replaced
 * @param last whether this batch completes the client's state up to the zxid
 */
public record PushedKeys(int id, boolean first, boolean replaced, boolean last, long zxid, List<PushedKey> keys) {
    private static final int KEY_BYTES_MIN = 20;

    /**
     * One pushed key.
     *
     * @param name the key, relative to its namespace
     * @param value null if the key was deleted
     */
    public record PushedKey(String name, int version, long zxid, byte @Nullable [] value) {}

    static PushedKeys read(FieldReader in, long zxid) {
        int id = in.readInt();
        int flags = in.readInt();
        int count = in.readInt();
        if (count < 0 || count > in.remaining() / KEY_BYTES_MIN) {
            throw new MalformedFrameException(count + " keys in " + in.remaining() + " bytes");
        }
        List<PushedKey> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            keys.add(new PushedKey(in.readString(), in.readInt(), in.readLong(), in.readBuffer()));
        }
        return new PushedKeys(
                id,
                (flags & ProtocolExtension.FIRST) != 0,
                (flags & ProtocolExtension.REPLACED) != 0,
                (flags & ProtocolExtension.LAST) != 0,
                zxid,
                keys);
    }
}
