package io.latchkey.client.internal.session;

import io.latchkey.client.ConnectionState;
import org.jspecify.annotations.Nullable;

/** Receives session state changes, on the event loop. */
@FunctionalInterface
public interface SessionListener {
    /**
     * Called when the state changes.
     *
     * @param serverSession the affected session: the expired one for {@link ConnectionState#EXPIRED}, or null if none
     *     is open
     */
    void onState(ConnectionState state, @Nullable ServerSession serverSession);
}
