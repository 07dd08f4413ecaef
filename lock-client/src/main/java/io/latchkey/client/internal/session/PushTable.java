package io.latchkey.client.internal.session;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Routes pushed keys to this session's listeners. Confined to the event loop. */
public final class PushTable {
    private final Map<Integer, Consumer<PushedKeys>> listeners = new HashMap<>();
    private int lastId;

    /** Adds a listener and returns its subscription id. */
    public int add(Consumer<PushedKeys> listener) {
        listeners.put(++lastId, listener);
        return lastId;
    }

    /** Removes a listener. Later pushes for it are dropped. */
    public void remove(int id) {
        listeners.remove(id);
    }

    void dispatch(PushedKeys pushed) {
        Consumer<PushedKeys> listener = listeners.get(pushed.id());
        if (listener != null) {
            listener.accept(pushed);
        }
    }
}
