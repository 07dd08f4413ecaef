package io.latchkey.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LockTrackerTest {
    private static final long ANN = 1;
    private static final long BOB = 2;
    private static final long CAT = 3;

    private final TrackedLockTree locks = new TrackedLockTree(ANN, BOB, CAT);

    private long ended(ReleaseCause end) {
        return locks.stats().ended().get(end);
    }

    @Test
    void waits_and_holds_are_timed_by_the_leaders_clock() {
        String first = locks.join(ANN, "a");
        String second = locks.join(BOB, "a");
        locks.idle(40);
        assertThat(locks.grantedMs(second)).as("still waiting").isNull();
        assertThat(locks.grantedMs(first))
                .isEqualTo(locks.tree().node(first).stat().ctime());
        locks.delete(ANN, first);
        assertThat(locks.stats().immediateGrants()).isEqualTo(1);
        assertThat(locks.stats().grantsAfterWait()).isEqualTo(1);
        assertThat(locks.stats().waits().sumSeconds()).isEqualTo(0.041);
        assertThat(locks.stats().holds().sumSeconds()).isEqualTo(0.042);
        locks.idle(10);
        assertThat(locks.grantedMs(second))
                .as("granted when the first entry was removed")
                .isEqualTo(locks.tree().node(second).stat().ctime() + 41);
        locks.delete(BOB, second);
        assertThat(locks.stats().holds().sumSeconds()).isEqualTo(0.053);
        assertThat(locks.stats().holds().count()).isEqualTo(2);
        assertThat(locks.stats().inUse()).isZero();
    }

    @Test
    void releases_are_counted_by_cause() {
        locks.delete(ANN, locks.join(ANN, "a"));
        assertThat(ended(ReleaseCause.RELEASED)).isEqualTo(1);
        locks.delete(BOB, locks.join(ANN, "a"));
        assertThat(ended(ReleaseCause.REMOVED)).isEqualTo(1);
        locks.join(BOB, "a");
        locks.join(BOB, "b");
        locks.expire(BOB);
        assertThat(ended(ReleaseCause.SESSION_EXPIRED)).isEqualTo(2);
        locks.join(CAT, "a");
        locks.submit(CAT, new Request.CloseSession(CAT));
        assertThat(ended(ReleaseCause.SESSION_CLOSED)).isEqualTo(1);
        assertThat(ended(ReleaseCause.RELEASED)).isEqualTo(1);
        assertThat(locks.stats().withdrawn()).isZero();
    }

    @Test
    void max_hold_marker_sets_the_cause_only_if_the_holder_releases() {
        byte[] marker = "__MAX_HOLD__".getBytes(StandardCharsets.UTF_8);
        String entry = locks.join(ANN, "a");
        locks.submit(ANN, new Request.SetData(entry, marker, -1));
        locks.delete(ANN, entry);
        assertThat(ended(ReleaseCause.MAX_HOLD)).isEqualTo(1);
        assertThat(ended(ReleaseCause.RELEASED)).isZero();
        entry = locks.join(ANN, "a");
        locks.submit(ANN, new Request.SetData(entry, marker, -1));
        locks.delete(BOB, entry);
        assertThat(ended(ReleaseCause.REMOVED))
                .as("deleted by another session, despite the marker")
                .isEqualTo(1);
    }

    @Test
    void cancelled_wait_counts_as_withdrawn_not_released() {
        locks.join(ANN, "a");
        locks.delete(BOB, locks.join(BOB, "a"));
        assertThat(locks.stats().withdrawn()).isEqualTo(1);
        assertThat(ended(ReleaseCause.RELEASED)).isZero();
        assertThat(locks.stats().waiting()).isZero();
        assertThat(locks.stats().held()).isEqualTo(1);
    }

    @Test
    void top_locks_are_the_ten_most_contended_in_descending_order() {
        for (String lock : List.of("a", "b", "b", "b", "c", "c")) {
            locks.join(ANN, lock);
        }
        assertThat(locks.stats().top()).containsExactly(new QueueLength("/locks/b", 2), new QueueLength("/locks/c", 1));
        assertThat(locks.stats().contended()).isEqualTo(2);
        for (int i = 0; i < 20; i++) {
            locks.submit(0, new Request.Create("/locks/l" + i, null, Acl.OPEN, CreateMode.PERSISTENT));
            locks.join(ANN, "l" + i);
            locks.join(ANN, "l" + i);
        }
        assertThat(locks.stats().top()).hasSize(10);
    }

    @Test
    void holders_of_a_semaphore_are_its_permits() {
        for (String folder : List.of("leases", "locks")) {
            locks.submit(0, new Request.Create("/locks/a/" + folder, null, Acl.OPEN, CreateMode.PERSISTENT));
        }
        Request permit = new Request.Create("/locks/a/leases/lease-", null, Acl.OPEN, CreateMode.EPHEMERAL_SEQUENTIAL);
        locks.submit(ANN, permit);
        locks.submit(BOB, permit);
        assertThat(locks.stats().held()).isEqualTo(2);
        assertThat(locks.stats().inUse()).isEqualTo(1);

        locks.join(CAT, "a/locks");
        locks.submit(CAT, permit); // Curator's first waiter creates its permit in advance.

        LockStats stats = locks.stats();
        assertThat(stats.held()).isEqualTo(2);
        assertThat(stats.waiting()).isEqualTo(1);
        assertThat(stats.inUse()).isEqualTo(1);
        assertThat(stats.top()).containsExactly(new QueueLength("/locks/a", 1));
    }

    @Test
    void hold_that_predates_tracking_has_no_grant_time() {
        String entry = locks.join(ANN, "a");
        locks.tracker().reset(locks.tree());
        assertThat(locks.grantedMs(entry)).isNull();
        locks.delete(ANN, entry);
        assertThat(ended(ReleaseCause.RELEASED)).isEqualTo(1);
        assertThat(locks.stats().holds().count()).isZero();
    }

    @Test
    void manual_entry_with_a_lower_sequence_number_displaces_the_holder() {
        String holder = locks.join(ANN, "a");
        locks.delete(ANN, holder);
        holder = locks.join(ANN, "a");
        String entry = "/locks/a/x-lock-0000000000";
        locks.submit(BOB, new Request.Create(entry, null, Acl.OPEN, CreateMode.EPHEMERAL));
        assertThat(locks.stats().held()).isEqualTo(1);
        assertThat(locks.stats().waiting()).isEqualTo(1);
        assertThat(locks.tracker().waits.of(ANN)).containsKey(holder);
        locks.delete(BOB, entry);
        assertThat(locks.stats().waiting()).isZero();
        assertThat(locks.tracker().waits.of(ANN)).isEmpty();
    }

    /** After any sequence of changes, incremental tracking must equal a scan of the whole tree. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    @Tag("e2e")
    void incremental_stats_match_a_full_scan(long seed) {
        Random random = new Random(seed);
        Set<Long> gone = new HashSet<>();
        for (int step = 0; step < 600 && gone.size() < 3; step++) {
            long session = 1 + random.nextInt(3);
            if (gone.contains(session)) {
                continue;
            }
            String lock = List.of("a", "b", "c").get(random.nextInt(3));
            int dice = random.nextInt(200);
            List<String> own = new ArrayList<>(locks.tree().ephemerals(session));
            if (dice == 0) {
                locks.expire(session);
                gone.add(session);
            } else if (dice < 90 && !own.isEmpty()) {
                locks.delete(1 + random.nextInt(3), own.get(random.nextInt(own.size())));
            } else if (dice < 140) {
                locks.read(session, lock);
            } else {
                locks.join(session, lock);
            }
            LockStats incremental = locks.stats();
            LockStats recomputedStats = locks.recomputedStats();
            assertThat(incremental.held()).as("step %s", step).isEqualTo(recomputedStats.held());
            assertThat(incremental.waiting()).isEqualTo(recomputedStats.waiting());
            assertThat(incremental.inUse()).isEqualTo(recomputedStats.inUse());
            assertThat(incremental.top()).isEqualTo(recomputedStats.top());
            LockTracker fresh = new LockTracker(hold -> {});
            fresh.reset(locks.tree());
            for (long each : new long[] {ANN, BOB, CAT}) {
                assertThat(locks.tracker().waits.of(each)).isEqualTo(fresh.waits.of(each));
            }
        }
        LockStats end = locks.stats();
        long ended = end.ended().values().stream().mapToLong(n -> n).sum();
        assertThat(end.immediateGrants() + end.grantsAfterWait()).isEqualTo(end.held() + ended);
    }
}
