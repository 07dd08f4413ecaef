package io.latchkey.client;

/** Receives configuration changes. */
@FunctionalInterface
public interface ConfigListener {
    /**
     * Invoked after a key has changed; the view already contains the new value. If this method throws, the exception is
     * logged and other listeners are still invoked.
     */
    void onChange(ConfigChange change);

    /**
     * Invoked once after the initial load, before any change. If the listener was passed when the view was opened, the
     * initial values are reported as applied when this method returns.
     */
    default void onReady(ConfigView view) {
        // Most listeners only need changes.
    }
}
