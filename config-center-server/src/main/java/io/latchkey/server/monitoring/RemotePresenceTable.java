package io.latchkey.server.monitoring;

import io.netty.util.collection.LongObjectHashMap;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Who is present at the other servers, as they tell it. Any thread. */
public final class RemotePresenceTable {
    private final Map<Integer, Map<Long, Present>> byServer = new ConcurrentHashMap<>();

    /**
     * Somebody who is there.
     *
     * @param where a client's address with its port, or what somebody works on
     * @param who has signed in; empty if nobody has
     */
    public record Present(String where, String who) {}

    /** At which server somebody is. */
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

    /** Null if no server has told of him. */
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
