package io.latchkey.server.replica;

/** Receives the completion of a sync. Called on the event loop, at most once. */
public interface SyncHandle {
    /** Called when the tree contains everything committed before the sync was requested. */
    void onSynced();
}
