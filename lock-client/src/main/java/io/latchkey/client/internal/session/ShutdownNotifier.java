package io.latchkey.client.internal.session;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the servers when the process exits without closing the client, for example on a signal. The session stays
 * open, because other threads may still be working under its locks. Confined to the event loop.
 */
public final class ShutdownNotifier {
    /** Long enough for a response from anywhere on a busy machine, and short enough not to be noticed at exit. */
    private static final long MILLIS_MAX = 1_000;

    private final SharedClientState core;
    private final List<Supplier<CompletableFuture<?>>> notifications = new ArrayList<>();
    private @Nullable Runnable cancel;

    ShutdownNotifier(SharedClientState core) {
        this.core = core;
    }

    /** @param part called on the event loop; shutdown waits for its result */
    public void add(Supplier<CompletableFuture<?>> part) {
        notifications.add(part);
        if (cancel == null) {
            cancel = core.loop().network().atExit(this::notifyServers);
        }
    }

    /** Unregisters a notification. */
    public void remove(Supplier<CompletableFuture<?>> part) {
        notifications.remove(part);
        if (notifications.isEmpty() && cancel != null) {
            cancel.run();
            cancel = null;
        }
    }

    private void notifyServers() {
        CompletableFuture<Void> said = new CompletableFuture<>();
        core.onLoop(() -> {
            CompletableFuture<?>[] all =
                    List.copyOf(notifications).stream().map(Supplier::get).toArray(CompletableFuture[]::new);
            var unused = CompletableFuture.allOf(all).whenComplete((nothing, failure) -> said.complete(null));
        });
        try {
            said.get(MILLIS_MAX, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            // The servers will notice the absence.
        }
    }
}
