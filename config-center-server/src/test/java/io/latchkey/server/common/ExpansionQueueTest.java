package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.common.ExpansionQueue.Job;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ExpansionQueueTest {
    private static final long MB = 1_000_000;
    private static final MemoryBudget BUDGET = new MemoryBudget(160 * MB);
    private static final long LIMIT = 20 * MB;

    private final Vertx vertx = Vertx.vertx();
    private final MemoryLedger ledger = new MemoryLedger(BUDGET);
    private final CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void close() {
        release.complete(null);
        vertx.close().await();
    }

    /** Runs on a server whose data is at its limit. */
    private Future<Boolean> run(String client, long expectedBytes, long retainedBytes, Runnable work) {
        return ledger.expansions.run(vertx, new Job(client, BUDGET.data(), expectedBytes, retainedBytes), () -> {
            work.run();
            return true;
        });
    }

    private Future<Boolean> charge(long bytes) {
        return run("a", 0, 0, () -> ExpansionBudget.charge(bytes));
    }

    private static <T> T await(Future<T> future) throws Exception {
        return Waiting.get(future.toCompletionStage());
    }

    @Test
    void task_beyond_the_limit_fails_with_an_error_that_names_it() throws Exception {
        assertThat(await(charge(LIMIT))).isTrue();
        assertThatThrownBy(() -> await(charge(LIMIT + 1))).hasMessageContaining("limit of 20 MB");
    }

    @Test
    void task_may_borrow_the_unused_data_limit_and_copy_any_stored_data() throws Exception {
        assertThat(await(ledger.expansions.run(vertx, new Job("a", 0), () -> {
                    ExpansionBudget.charge(LIMIT + BUDGET.data() / 2);
                    ExpansionBudget.chargeCopy(BUDGET.data());
                    return true;
                })))
                .isTrue();
    }

    @Test
    void task_that_outgrows_its_slot_starts_again_when_it_can_run_alone() throws Exception {
        Future<Boolean> first = run("a", MB, 0, release::join);
        CompletableFuture<Boolean> grewAtOnce = new CompletableFuture<>();
        Future<Boolean> second = run("b", MB, 0, () -> {
            try {
                ExpansionBudget.charge(LIMIT);
                grewAtOnce.complete(true);
            } finally {
                grewAtOnce.complete(false);
            }
        });

        assertThat(Waiting.get(grewAtOnce)).isFalse();
        release.complete(null);

        assertThat(await(first)).isTrue();
        assertThat(await(second)).isTrue();
    }

    @Test
    void small_task_does_not_wait_and_clients_take_turns() throws Exception {
        List<String> order = new CopyOnWriteArrayList<>();
        List<Future<Boolean>> tasks = new ArrayList<>(List.of(run("flood", LIMIT, 0, release::join)));
        for (String client : List.of("flood", "flood", "flood", "other")) {
            tasks.add(run(client, LIMIT, 0, () -> order.add(client)));
        }

        assertThat(await(charge(ExpansionQueue.SMALL_BYTES))).isTrue();
        assertThat(order).isEmpty();
        release.complete(null);
        await(Future.all(tasks));

        assertThat(order).containsExactly("flood", "other", "flood", "flood");
    }

    @Test
    void memory_that_waiting_tasks_retain_is_bounded() throws Exception {
        Future<Boolean> first = run("a", LIMIT, BUDGET.buffer() + 1, release::join);

        assertThatThrownBy(() -> await(run("a", 0, MB, () -> {}))).hasMessageContaining("retry later");
        release.complete(null);
        await(first);
        assertThat(await(run("a", 0, MB, () -> {}))).isTrue();
    }
}
