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
 * @param flags the push flags of {@link ProtocolExtension}
 * @param cursor where a subscription resumes after this batch, or empty if it cannot
 */
public record PushedKeys(int id, int flags, long zxid, List<PushedKey> keys, String cursor) {
    private static final int KEY_BYTES_MIN = 20;

    /**
     * One pushed key.
     *
     * @param name the key, relative to its namespace
     * @param value null if the key was deleted
     */
    public record PushedKey(String name, int version, long zxid, byte @Nullable [] value) {}

    static PushedKeys read(int id, int flags, long zxid, FieldReader in, String cursor) {
        int count = in.readInt();
        if (count < 0 || count > in.remaining() / KEY_BYTES_MIN) {
            throw new MalformedFrameException(count + " keys in " + in.remaining() + " bytes");
        }
        List<PushedKey> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            keys.add(new PushedKey(in.readString(), in.readInt(), in.readLong(), in.readBuffer()));
        }
        return new PushedKeys(id, flags, zxid, keys, cursor);
    }

    public boolean has(int flag) {
        return (flags & flag) != 0;
    }
}
