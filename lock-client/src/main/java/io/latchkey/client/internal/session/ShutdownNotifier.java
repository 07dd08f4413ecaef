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
 * What a client tells the servers when its process ends and nobody has closed it, as when it is stopped by a signal.
 * The session stays open: others may still work under its locks. Loop only.
 */
public final class ShutdownNotifier {
    /** Longer than an answer takes from anywhere, on a busy machine too; nobody notices it when a process ends. */
    private static final long MILLIS_MAX = 1_000;

    private final SharedClientState core;
    private final List<Supplier<CompletableFuture<?>>> parts = new ArrayList<>();
    private @Nullable Runnable cancel;

    ShutdownNotifier(SharedClientState core) {
        this.core = core;
    }

    /** @param part called on the loop; its result ends the wait */
    public void add(Supplier<CompletableFuture<?>> part) {
        parts.add(part);
        if (cancel == null) {
            cancel = core.loop().network().atExit(this::say);
        }
    }

    /** There is nothing to be said any more. */
    public void remove(Supplier<CompletableFuture<?>> part) {
        parts.remove(part);
        if (parts.isEmpty() && cancel != null) {
            cancel.run();
            cancel = null;
        }
    }

    private void say() {
        CompletableFuture<Void> said = new CompletableFuture<>();
        core.onLoop(() -> {
            CompletableFuture<?>[] all =
                    List.copyOf(parts).stream().map(Supplier::get).toArray(CompletableFuture[]::new);
            var unused = CompletableFuture.allOf(all).whenComplete((nothing, failure) -> said.complete(null));
        });
        try {
            said.get(MILLIS_MAX, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            // the servers will miss it
        }
    }
}
