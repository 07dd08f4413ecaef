package io.latchkey.server.config.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ValidationQueueTest {
    private final Vertx vertx = Vertx.vertx();
    private final ValidationQueue queue = ValidationQueue.of(vertx);
    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void close() {
        release.complete(null);
        vertx.close().await();
    }

    @Test
    void validations_of_a_namespace_run_once_and_in_order() throws Exception {
        List<Integer> submitted = IntStream.range(0, 5_000).boxed().toList();
        List<Integer> validated = new ArrayList<>();

        await(Future.all(submitted.stream()
                .map(number -> queue.run(vertx, "orders", () -> validated.add(number)))
                .toList()));

        assertThat(validated).isEqualTo(submitted);
    }

    @Test
    void exception_fails_only_the_validation_that_threw_it() throws Exception {
        Future<Void> earlier = queue.run(vertx, "orders", release::join);
        Future<String> failing = queue.run(vertx, "orders", () -> {
            throw new IllegalStateException("corrupt schema");
        });
        Future<String> later = queue.run(vertx, "orders", () -> "valid");

        release.complete(null);

        assertThat(await(earlier)).isNull();
        assertThatThrownBy(() -> await(failing)).hasMessageContaining("corrupt schema");
        assertThat(await(later)).isEqualTo("valid");
    }

    @Test
    void result_is_delivered_on_the_context_of_its_caller() throws Exception {
        queue.run(vertx, "orders", release::join);
        CompletableFuture<Context> caller = new CompletableFuture<>();
        CompletableFuture<Context> delivered = new CompletableFuture<>();
        await(vertx.deployVerticle(context -> {
            caller.complete(context);
            queue.run(vertx, "orders", () -> "valid").onSuccess(verdict -> delivered.complete(Vertx.currentContext()));
            return Future.succeededFuture();
        }));

        release.complete(null);

        assertThat(Waiting.get(delivered)).isSameAs(Waiting.get(caller));
    }

    @Test
    void namespaces_whose_queues_never_drain_do_not_starve_another() throws Exception {
        CountDownLatch first = new CountDownLatch(1);
        CountDownLatch second = new CountDownLatch(1);
        keepBusy("first", first);
        keepBusy("second", second);
        Waiting.awaitUninterruptibly(first);
        Waiting.awaitUninterruptibly(second);

        assertThat(await(queue.run(vertx, "orders", () -> "valid"))).isEqualTo("valid");
    }

    private void keepBusy(String namespace, CountDownLatch started) {
        queue.run(vertx, namespace, () -> {
            started.countDown();
            if (!release.isDone()) {
                keepBusy(namespace, started);
            }
            return namespace;
        });
    }

    private static <T> T await(Future<T> future) throws Exception {
        return Waiting.get(future.toCompletionStage());
    }
}
