package io.latchkey.server.monitoring;

import io.netty.util.collection.LongObjectHashMap;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The presence entries that other servers have reported. Thread-safe. */
public final class RemotePresenceTable {
    private final Map<Integer, Map<Long, Present>> byServer = new ConcurrentHashMap<>();

    /**
     * A presence entry.
     *
     * @param where a client's address and port, or the item being edited
     * @param who the authenticated identity, or empty
     */
    public record Present(String where, String who) {}

    /** A presence entry and its server. */
    public record At(int server, Present present) {}

    void put(int server, long id, Present present) {
        of(server).put(id, present);
    }

    void remove(int server, long id) {
        of(server).remove(id);
    }

    void forget(int server) {
        byServer.remove(server);
    }

    private Map<Long, Present> of(int server) {
        return byServer.computeIfAbsent(server, id -> Collections.synchronizedMap(new LongObjectHashMap<>()));
    }

    /** Returns null if no server has reported the ID. */
    public @Nullable At of(long id) {
        for (Map.Entry<Integer, Map<Long, Present>> each : byServer.entrySet()) {
            Present present = each.getValue().get(id);
            if (present != null) {
                return new At(each.getKey(), present);
            }
        }
        return null;
    }

    void forEach(BiConsumer<Long, Present> action) {
        byServer.values().forEach(all -> all.forEach(action));
    }
}
