package io.latchkey.client.internal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigChange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the queue of changes for a slow listener, with a manually driven executor. */
class BacklogTest {
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final List<ConfigChange> received = new ArrayList<>();
    private final ListenerDispatcher.Backlog backlog = new ListenerDispatcher.Backlog(tasks::add, received::add);

    private static ConfigChange change(String key, int version) {
        return new ConfigChange(key, version == 0 ? null : "v" + (version - 1), "v" + version, version, version);
    }

    private void run() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    @Test
    void listener_that_keeps_up_receives_every_change_in_order() {
        for (int i = 0; i < ListenerDispatcher.Backlog.UNCOALESCED_MAX; i++) {
            backlog.add(change("a", i));
        }
        run();
        backlog.add(change("a", ListenerDispatcher.Backlog.UNCOALESCED_MAX));
        run();
        assertThat(received).hasSize(ListenerDispatcher.Backlog.UNCOALESCED_MAX + 1);
        assertThat(received).extracting(ConfigChange::version).isSorted();
    }

    @Test
    void changes_to_one_key_are_coalesced_for_a_lagging_listener() {
        for (int i = 0; i < 50_000; i++) {
            backlog.add(change("key-" + i % 3, i / 3));
            assertThat(tasks).hasSizeLessThanOrEqualTo(1);
        }
        run();
        assertThat(received).hasSizeLessThanOrEqualTo(ListenerDispatcher.Backlog.UNCOALESCED_MAX + 3);
        assertThat(received.get(0).before()).isNull();
        for (int key = 0; key < 3; key++) {
            String name = "key-" + key;
            List<ConfigChange> keyChanges =
                    received.stream().filter(c -> c.key().equals(name)).toList();
            for (int i = 1; i < keyChanges.size(); i++) {
                assertThat(keyChanges.get(i).before())
                        .isEqualTo(keyChanges.get(i - 1).after());
            }
        }
        assertThat(received.getLast()).isEqualTo(change("key-1", 16_666));
    }

    @Test
    void backlog_is_bounded_by_the_number_of_keys() {
        for (int round = 0; round < 10; round++) {
            for (int key = 0; key < 5_000; key++) {
                backlog.add(change("key-" + key, round));
            }
        }
        run();
        assertThat(received).hasSizeLessThanOrEqualTo(2 * 5_000);
    }

    @Test
    void listener_that_throws_still_receives_the_next_change() {
        ListenerDispatcher.Backlog failing = new ListenerDispatcher.Backlog(tasks::add, change -> {
            received.add(change);
            if (change.version() == 0) {
                throw new AssertionError("on purpose");
            }
        });
        failing.add(change("a", 0));
        failing.add(change("a", 1));
        assertThatThrownBy(this::run).hasMessage("on purpose");
        run();
        assertThat(received).extracting(ConfigChange::version).containsExactly(0, 1);
    }

    @Test
    void key_added_and_removed_within_a_coalesced_backlog_is_not_delivered() {
        backlog.add(new ConfigChange("brief", null, "x", 0, 1));
        backlog.add(new ConfigChange("brief", "x", null, -1, 2));
        for (int i = 0; i < ListenerDispatcher.Backlog.UNCOALESCED_MAX; i++) {
            backlog.add(change("a", i));
        }
        run();
        assertThat(received).extracting(ConfigChange::key).containsOnly("a");
    }
}
