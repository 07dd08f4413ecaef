package io.latchkey.client;

import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The last known members of a group. Thread-safe. */
public interface GroupView extends AutoCloseable {

    /**
     * Returns the data of each member by ID. While disconnected, returns the last known data. Do not modify the arrays.
     */
    Map<String, byte[]> snapshot();

    /** Returns whether all members have been loaded over the current connection, so that the view is up to date. */
    boolean isLive();

    /**
     * Returns a {@code CompletionStage} that completes after the initial load, or fails if the client is closed first.
     */
    CompletionStage<Void> ready();

    /** Stops watching the group and notifying the listener. */
    @Override
    void close();
}
