package io.latchkey.spring.internal.locked;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.publisher.Mono;

/** Adapts futures to Reactor. */
final class Monos {
    private Monos() {}

    /**
     * Adapts a future without ever cancelling it. {@code Mono.fromFuture(future, true)} is missing from the old Reactor
     * version that kotlinx-coroutines-reactor brings to builds without Spring Boot's dependency management.
     */
    static <T> Mono<T> observe(CompletableFuture<T> future) {
        return Mono.create(sink -> {
            AtomicBoolean cancelled = new AtomicBoolean();
            sink.onCancel(() -> cancelled.set(true));
            var unused = future.whenComplete((value, failure) -> {
                if (failure == null) {
                    sink.success(value);
                } else if (!cancelled.get() && !future.isCancelled()) {
                    sink.error(
                            failure instanceof CompletionException && failure.getCause() != null
                                    ? failure.getCause()
                                    : failure);
                }
            });
        });
    }
}
