package io.latchkey.client.internal.session;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.ProtocolExtension;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keys with their values, as a server pushes them.
 *
 * @param id    of the request to follow them
 * @param first whether all values come now, so that keys which are not among them are gone
 * @param replaced whether that is so because the servers have other data than this client had followed
 * @param last  whether the client has everything up to the zxid with these
 */
public record PushedKeys(int id, boolean first, boolean replaced, boolean last, long zxid, List<Key> keys) {
    private static final int KEY_BYTES_MIN = 20;

    /**
     * One key.
     *
     * @param name  relative to its namespace
     * @param value null if the key is gone
     */
    public record Key(String name, int version, long zxid, byte @Nullable [] value) {}

    static PushedKeys read(FieldReader in, long zxid) {
        int id = in.readInt();
        int flags = in.readInt();
        int count = in.readInt();
        if (count < 0 || count > in.remaining() / KEY_BYTES_MIN) {
            throw new MalformedFrameException(count + " keys in " + in.remaining() + " bytes");
        }
        List<Key> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            keys.add(new Key(in.readString(), in.readInt(), in.readLong(), in.readBuffer()));
        }
        return new PushedKeys(
                id,
                (flags & ProtocolExtension.FIRST) != 0,
                (flags & ProtocolExtension.REPLACED) != 0,
                (flags & ProtocolExtension.LAST) != 0,
                zxid,
                keys);
    }

    /** Who gets the keys that servers push to this session. Loop only. */
    public static final class PushTable {
        private final Map<Integer, Consumer<PushedKeys>> listeners = new HashMap<>();
        private int lastId;

        /** Adds a listener and returns the id by which to follow. */
        public int add(Consumer<PushedKeys> listener) {
            listeners.put(++lastId, listener);
            return lastId;
        }

        /** Removes a listener; what is still pushed for it is dropped. */
        public void remove(int id) {
            listeners.remove(id);
        }

        void tell(PushedKeys pushed) {
            Consumer<PushedKeys> listener = listeners.get(pushed.id());
            if (listener != null) {
                listener.accept(pushed);
            }
        }
    }
}
