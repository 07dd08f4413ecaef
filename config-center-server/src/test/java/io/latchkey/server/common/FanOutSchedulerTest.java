package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class FanOutSchedulerTest {
    private final Deque<Runnable> turns = new ArrayDeque<>();
    private final List<String> done = new ArrayList<>();
    private long nanos;
    private final FanOutScheduler scheduler = new FanOutScheduler(() -> nanos, turns::add);

    private FanOutScheduler.Lane lane(String name) {
        return scheduler.lane(() -> done.add(name + " flushed"), e -> done.add(name + " failed"));
    }

    /** Returns a task that takes a whole turn. */
    private Runnable slow(String name) {
        return () -> {
            nanos += FanOutScheduler.TURN_NANOS;
            done.add(name);
        };
    }

    @Test
    void slow_tasks_get_a_turn_each_and_clients_alternate() {
        FanOutScheduler.Lane a = lane("a");
        FanOutScheduler.Lane b = lane("b");
        List.of("a1", "a2", "a3").forEach(name -> a.run(slow(name)));
        b.run(slow("b1"));
        assertThat(done).containsExactly("a1");

        turns.remove().run();
        assertThat(done).containsExactly("a1", "a2", "a flushed");
        turns.remove().run();
        turns.remove().run();
        assertThat(done).containsExactly("a1", "a2", "a flushed", "b1", "b flushed", "a3", "a flushed");
        assertThat(turns).isEmpty();
    }

    @Test
    void many_quick_tasks_also_end_the_turn() {
        for (int i = 0; i < 1_000; i++) {
            scheduler.run(() -> done.add("task"));
        }
        assertThat(done).hasSize((int) (FanOutScheduler.TURN_NANOS / FanOutScheduler.TASK_NANOS_MIN));
    }

    @Test
    void queued_tasks_run_once_when_a_response_is_due_and_a_failure_ends_only_its_client() {
        scheduler.run(slow("other"));
        FanOutScheduler.Lane a = lane("a");
        a.run(slow("a1"));
        lane("b").run(() -> {
            throw new IllegalStateException();
        });
        Future<Void> turn = scheduler.turn();

        a.runQueued();
        assertThat(done).containsExactly("other", "a1");
        assertThat(turn.isComplete()).isFalse();

        turns.remove().run();
        assertThat(done).containsExactly("other", "a1", "a flushed", "b failed", "b flushed");
        assertThat(turn.succeeded()).isTrue();
    }

    @Test
    void caller_does_the_work_in_order_when_the_queue_is_full() {
        scheduler.run(slow("other"));
        FanOutScheduler.Lane a = lane("a");
        a.run(slow("a1"));
        while (!scheduler.isFull()) {
            scheduler.run(() -> {});
        }
        scheduler.turn();

        a.run(slow("a2"));

        assertThat(done).containsExactly("other", "a1", "a2");
    }
}
