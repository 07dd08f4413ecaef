package io.latchkey.client.internal.session;

/** Receives the status of one queue entry, on the event loop. */
public interface EntryListener {
    /** Called when the entry's status changes, and after each reconnect. */
    void onStatus(EntryStatus entry);

    /** Called if the current server does not push entry status. No further calls follow. */
    void onPushUnsupported();
}
