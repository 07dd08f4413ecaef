package io.latchkey.client.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigCipher;
import io.latchkey.client.ConfigView.State;
import io.latchkey.client.internal.config.LocalKeyTable.Update;
import java.nio.charset.StandardCharsets;
import java.time.Year;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LocalKeyTableTest {
    /** The checks on other threads, and their results for the event loop. */
    private final Queue<Runnable> tasks = new ArrayDeque<>();

    private final LocalKeyTable store = new LocalKeyTable(
            new ValueResolver(Map.of(), ConfigCipher.NO_KEY, false),
            changes -> {},
            () -> {},
            faults -> {},
            tasks::add,
            _ -> false,
            tasks::add);

    private void release(String text, int zxid) {
        store.apply(List.of(update("a", text, zxid), update("b", text, zxid)));
    }

    private static Update update(String key, String text, int zxid) {
        return new Update(key, StoredValue.of(text.getBytes(StandardCharsets.UTF_8), zxid, zxid), zxid);
    }

    private String text(String key) {
        return store.entries.get(key).text;
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    @Test
    void releases_that_arrive_during_a_check_stay_whole_and_are_acknowledged_after_it() {
        store.checks.require("a", Year.class, true); // It has a factory method.
        release("2001", 1);
        release("2002", 2);
        store.apply(List.of(update("c", "new", 3)));
        AtomicInteger acknowledged = new AtomicInteger();
        store.whenChecked(acknowledged::incrementAndGet);
        store.markLive();
        assertThat(store.entries).isEmpty();
        assertThat(store.knownKeys()).containsExactly("a", "b", "c");
        assertThat(store.heldExcept(Set.of("a"))).isEqualTo(Map.of("b", 2L, "c", 3L));

        tasks.remove().run();
        tasks.remove().run();
        assertThat(text("a") + text("b")).isEqualTo("20012001");
        assertThat(acknowledged).hasValue(0);
        assertThat(store.state()).isEqualTo(State.LOADING);

        runTasks();
        assertThat(text("a") + text("b") + text("c")).isEqualTo("20022002new");
        assertThat(acknowledged).hasValue(1);
        assertThat(store.state()).isEqualTo(State.LIVE);
    }

    @Test
    void first_read_after_a_check_has_the_release_checked_again() {
        release("true", 1);
        store.checks.require("a", ZoneId.class, true);
        release("UTC", 2);
        tasks.remove().run();
        store.checks.require("b", Boolean.class, true);
        runTasks();
        assertThat(text("b")).isEqualTo("true");
        assertThat(store.held()).containsOnlyKeys("a", "b");
    }

    @Test
    void view_that_is_disconnected_during_a_check_stays_stale() {
        store.markLive();
        store.checks.require("a", Year.class, true);
        release("2001", 1);
        store.markLive();
        store.markStale();
        runTasks();
        assertThat(text("a")).isEqualTo("2001");
        assertThat(store.state()).isEqualTo(State.STALE);
    }

    /** A release is applied between the two reads in every attempt except the third. */
    @Test
    void consistent_read_retries_until_no_release_interleaves() {
        release("1", 1);
        AtomicInteger reads = new AtomicInteger(1);
        String both = store.readConsistently(stamp -> {
            String a = text("a");
            if (reads.incrementAndGet() <= 3) {
                release(String.valueOf(reads.get()), reads.get());
            }
            return a + text("b");
        });
        assertThat(both).isEqualTo("33");
        assertThat(reads).hasValue(4);
    }
}
