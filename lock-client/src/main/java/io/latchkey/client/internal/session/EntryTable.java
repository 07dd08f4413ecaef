package io.latchkey.client.internal.session;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The queue entries whose status the server pushes to this session, with their listeners. */
final class EntryTable {
    private static final Logger LOG = LoggerFactory.getLogger(EntryTable.class);
    private static final int REQUEST_CHARACTERS_MAX = 64 * 1024;

    private final Map<String, EntryListener> listeners = new LinkedHashMap<>();

    void add(String path, EntryListener listener) {
        listeners.put(path, listener);
    }

    void remove(String path) {
        listeners.remove(path);
    }

    void dispatch(EntryStatus entry) {
        EntryListener listener = listeners.get(entry.path());
        if (listener != null) {
            listener.onStatus(entry);
        }
    }

    void unsubscribe(String path) {
        EntryListener listener = listeners.remove(path);
        if (listener != null) {
            listener.onPushUnsupported();
        }
    }

    /** Notifies all listeners that the server no longer pushes their status. */
    void unsubscribeAll() {
        List<EntryListener> all = new ArrayList<>(listeners.values());
        listeners.clear();
        all.forEach(EntryListener::onPushUnsupported);
    }

    /** Requests the entries' status after a reconnect. If this connection is lost too, the next one retries. */
    void rejoin(ZkSession session, ServerSession current) {
        for (List<String> paths : paths()) {
            session.submit(LockRequest.rejoin(paths), current, outcome -> {
                if (outcome.ok()) {
                    outcome.get().forEach(this::dispatch);
                } else if (outcome.code() != ResultCode.CONNECTION_LOST
                        && outcome.code() != ResultCode.SESSION_EXPIRED) {
                    LOG.warn(
                            "the server does not report lock changes for session {} ({}); falling back to watches",
                            current,
                            outcome.code());
                    paths.forEach(this::unsubscribe);
                }
            });
        }
    }

    /** Returns all paths, split into lists that each fit in a request. */
    private List<List<String>> paths() {
        List<List<String>> chunks = new ArrayList<>();
        List<String> chunk = new ArrayList<>();
        int characters = 0;
        for (String path : listeners.keySet()) {
            chunk.add(path);
            characters += path.length();
            if (characters > REQUEST_CHARACTERS_MAX) {
                chunks.add(chunk);
                chunk = new ArrayList<>();
                characters = 0;
            }
        }
        if (!chunk.isEmpty()) {
            chunks.add(chunk);
        }
        return chunks;
    }

    int size() {
        return listeners.size();
    }

    void clear() {
        listeners.clear();
    }
}
