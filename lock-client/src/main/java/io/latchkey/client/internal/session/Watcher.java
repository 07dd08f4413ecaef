package io.latchkey.client.internal.session;

/** Receives changes to a watched node, on the event loop. */
@FunctionalInterface
public interface Watcher {
    /** Called when the node changes. A one-shot watch has already been removed. */
    void onEvent(WatchEvent event);
}
