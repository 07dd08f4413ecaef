package io.latchkey.client;

/**
 * Receives the initial members of a group and then each change. Changes to one member may be coalesced while the
 * listener is busy. After a reconnect, the listener receives the changes that it missed.
 */
public interface GroupListener {
    /** Invoked when a member has joined. */
    void onAdded(String id, byte[] data);

    /** Invoked when a member's data has changed. */
    void onUpdated(String id, byte[] data);

    /** Invoked when a member has left. */
    void onRemoved(String id);
}
