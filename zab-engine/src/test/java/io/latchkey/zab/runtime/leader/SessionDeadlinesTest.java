package io.latchkey.zab.runtime.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.tree.Session;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** With 100 ms ticks and 20-tick buckets, a 4 s session expires 4 to 6 s after its last touch. */
class SessionDeadlinesTest {
    private final SessionDeadlines sessions = new SessionDeadlines(100, 20);

    private static Session session(long id, int timeoutMs) {
        return new Session(id, new byte[16], timeoutMs, 1);
    }

    @Test
    void idle_session_expires_at_the_first_bucket_after_its_timeout() {
        sessions.add(session(1, 4_000), 5);
        assertThat(sessions.expired(45)).isEmpty();
        assertThat(sessions.expired(59)).isEmpty();
        assertThat(sessions.expired(60)).containsExactly(1L);
        assertThat(sessions.expired(1_000)).isEmpty();
        assertThat(sessions.size()).isZero();
    }

    @Test
    void touch_restarts_the_timeout() {
        sessions.add(session(1, 4_000), 0);
        assertThat(sessions.touch(1, 30)).isTrue();
        assertThat(sessions.expired(79)).isEmpty();
        assertThat(sessions.expired(80)).containsExactly(1L);
    }

    @Test
    void timeout_is_rounded_up_to_whole_ticks() {
        sessions.add(session(1, 4_001), 17);
        assertThat(sessions.expired(79)).isEmpty();
        assertThat(sessions.expired(80)).containsExactly(1L);
    }

    /** One tick is queued behind the heartbeat, the next is late by almost a period, and the third is on time. */
    @Test
    void three_ticks_directly_after_a_touch_do_not_shorten_the_timeout() {
        SessionDeadlines exact = new SessionDeadlines(100, 1);
        exact.add(session(1, 4_000), 0);
        exact.touch(1, 10);
        assertThat(exact.expired(10 + 3 + 39)).isEmpty();
        assertThat(exact.expired(10 + 3 + 40)).containsExactly(1L);
    }

    @Test
    void touch_fails_for_expired_removed_and_unknown_sessions() {
        sessions.add(session(1, 100), 0);
        sessions.add(session(2, 100), 0);
        sessions.remove(2);
        sessions.remove(3);
        assertThat(sessions.expired(20)).containsExactly(1L);
        assertThat(sessions.touch(1, 20)).isFalse();
        assertThat(sessions.touch(2, 20)).isFalse();
        assertThat(sessions.touch(3, 20)).isFalse();
    }

    @Test
    void reset_gives_every_session_a_full_timeout() {
        sessions.add(session(1, 4_000), 0);
        sessions.add(session(9, 4_000), 0);
        sessions.reset(List.of(session(1, 4_000), session(2, 8_000)), 50);
        assertThat(sessions.size()).isEqualTo(2);
        assertThat(sessions.expired(99)).isEmpty();
        assertThat(sessions.expired(100)).containsExactly(1L);
        assertThat(sessions.expired(140)).containsExactly(2L);
    }

    @Test
    void adding_a_session_again_replaces_its_timeout() {
        sessions.add(session(1, 40_000), 0);
        sessions.add(session(1, 4_000), 0);
        assertThat(sessions.size()).isEqualTo(1);
        assertThat(sessions.expired(60)).containsExactly(1L);
        assertThat(sessions.expired(1_000)).isEmpty();
    }

    @Test
    void zero_tick_or_bucket_length_is_rejected() {
        assertThatThrownBy(() -> new SessionDeadlines(0, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new SessionDeadlines(1, 0)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void no_session_expires_early_or_more_than_one_bucket_and_two_ticks_late() {
        Random random = new Random(11);
        TreeMap<Long, Long> lastTouched = new TreeMap<>();
        for (long now = 0; now < 20_000; now++) {
            long id = random.nextInt(50);
            if (lastTouched.containsKey(id)) {
                assertThat(sessions.touch(id, now)).isTrue();
            } else {
                sessions.add(session(id, 5_000), now);
            }
            lastTouched.put(id, now);
            for (long expired : sessions.expired(now)) {
                Long touched = lastTouched.remove(expired);
                assertThat(touched).isNotNull();
                assertThat(now - (touched == null ? 0 : touched)).isBetween(53L, 72L);
            }
            assertThat(sessions.size()).isEqualTo(lastTouched.size());
        }
    }
}
