package io.latchkey.server.replica;

/** Receives the outcome of a session renewal. Called on the event loop, at most once. */
public interface RenewalHandle {
    /** @param renewed false if the session has ended, in which case the client must not receive a success response */
    void onRenewal(boolean renewed);
}
