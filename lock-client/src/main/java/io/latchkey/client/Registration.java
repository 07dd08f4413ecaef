package io.latchkey.client;

/** A registered listener. Close the registration to remove the listener. */
@FunctionalInterface
public interface Registration extends AutoCloseable {
    /** Removes the listener. Idempotent. */
    @Override
    void close();
}
