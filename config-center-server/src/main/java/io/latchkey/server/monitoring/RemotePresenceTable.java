package io.latchkey.server.monitoring;

import io.netty.util.collection.LongObjectHashMap;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The presence entries that other servers have reported. Thread-safe. */
public final class RemotePresenceTable {
    private final Map<Integer, Map<Long, PresenceEntry>> byServer = new ConcurrentHashMap<>();

    void put(int server, long id, PresenceEntry present) {
        find(server).put(id, present);
    }

    void remove(int server, long id) {
        find(server).remove(id);
    }

    void removeServer(int server) {
        byServer.remove(server);
    }

    private Map<Long, PresenceEntry> find(int server) {
        return byServer.computeIfAbsent(server, id -> Collections.synchronizedMap(new LongObjectHashMap<>()));
    }

    /** Returns null if no server has reported the ID. */
    public @Nullable LocatedPresence find(long id) {
        for (Map.Entry<Integer, Map<Long, PresenceEntry>> each : byServer.entrySet()) {
            PresenceEntry present = each.getValue().get(id);
            if (present != null) {
                return new LocatedPresence(each.getKey(), present);
            }
        }
        return null;
    }

    Stream<PresenceEntry> findAll(long id) {
        return byServer.values().stream().flatMap(all -> Stream.ofNullable(all.get(id)));
    }

    void forEach(BiConsumer<Long, PresenceEntry> action) {
        byServer.values().forEach(all -> all.forEach(action));
    }
}
