package io.latchkey.client;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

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

    /**
     * Invoked after each delivery while the view {@linkplain ConfigView#hasGrayChanges has gray changes}. This includes
     * the delivery at the end of a rollout's hold, which changes no key.
     *
     * @return a CompletionStage that delays the acknowledgment of the delivery, but not further changes; if it fails, or
     *     if this method throws, the instance is {@linkplain ConfigView#reportUnhealthy reported as unhealthy}
     */
    default CompletionStage<?> checkHealth(ConfigView view) {
        return CompletableFuture.completedStage(null);
    }

    /**
     * Returns the keys that the application already uses, for example from an earlier view. A view that is opened with
     * this listener does not load while one of them is denied or lost. Called once, on the thread that opens the view.
     */
    default Set<String> heldKeys() {
        return Set.of();
    }
}
