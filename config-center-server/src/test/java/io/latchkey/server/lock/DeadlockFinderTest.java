package io.latchkey.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.HeldLocksMarker;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.lock.Deadlock.Wait;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadlockFinderTest {
    private static final long ANN = 1;
    private static final long BOB = 2;
    private static final long CAT = 3;
    private static final long DAN = 4;

    private final TrackedLockTree locks = new TrackedLockTree(ANN, BOB, CAT, DAN);

    private List<Deadlock> found() {
        return DeadlockFinder.find(
                locks.tree(), locks.tracker().waits, locks.tracker().contended());
    }

    private Deadlock singleDeadlock() {
        List<Deadlock> found = found();
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    @Test
    void two_session_deadlock_reports_the_held_and_awaited_locks() {
        String annHolds = locks.join(ANN, "a");
        String bobHolds = locks.join(BOB, "b");
        String annWaits = locks.join(ANN, "b");
        assertThat(found()).isEmpty();
        String bobWaits = locks.join(BOB, "a");
        Deadlock deadlock = singleDeadlock();
        assertThat(deadlock.waits()).extracting(Wait::session).containsExactly(ANN, BOB);
        assertThat(deadlock.waits()).extracting(Wait::lock).containsExactly("/locks/b", "/locks/a");
        assertThat(deadlock.waits())
                .extracting(Wait::entry)
                .containsExactly(ZPath.name(annWaits), ZPath.name(bobWaits));
        assertThat(deadlock.waits())
                .extracting(Wait::before)
                .containsExactly(
                        locks.tree().node(bobHolds).czxid(),
                        locks.tree().node(annHolds).czxid());
        assertThat(deadlock.youngest().session()).isEqualTo(BOB);
        assertThat(deadlock.describe())
                .isEqualTo("session 0x1 holds a and waits for b; session 0x2 holds b and waits for a");
        locks.delete(BOB, bobWaits);
        assertThat(found()).isEmpty();
    }

    @Test
    void three_session_cycle_excludes_a_waiter_outside_the_cycle() {
        locks.join(ANN, "a");
        locks.join(BOB, "b");
        locks.join(CAT, "c");
        locks.join(DAN, "a");
        locks.join(ANN, "b");
        locks.join(BOB, "c");
        assertThat(found()).isEmpty();
        locks.join(CAT, "a");
        assertThat(singleDeadlock().waits()).extracting(Wait::session).containsExactly(ANN, BOB, CAT);
    }

    @Test
    void waiter_queued_after_another_waiter_waits_for_the_holder() {
        locks.join(ANN, "a");
        locks.join(BOB, "b");
        locks.join(CAT, "a");
        locks.join(BOB, "a");
        locks.join(ANN, "b");
        assertThat(singleDeadlock().waits()).extracting(Wait::session).containsExactly(BOB, ANN);
    }

    @Test
    void cycle_through_a_reader_queued_after_a_writer_is_detected() {
        locks.read(ANN, "a");
        locks.join(BOB, "b");
        locks.join(CAT, "a");
        locks.read(BOB, "a");
        assertThat(found()).isEmpty();
        locks.join(ANN, "b");
        Deadlock deadlock = singleDeadlock();
        assertThat(deadlock.waits()).extracting(Wait::session).containsExactly(CAT, ANN, BOB);
        assertThat(deadlock.describe()).contains("session 0x3 is queued first for a and waits for a");
    }

    @Test
    void writer_waits_for_every_reader_that_holds_the_lock() {
        locks.read(ANN, "a");
        locks.read(BOB, "a");
        locks.join(CAT, "b");
        locks.join(CAT, "a");
        locks.join(BOB, "b");
        assertThat(singleDeadlock().waits()).extracting(Wait::session).containsExactly(CAT, BOB);
    }

    @Test
    void session_waiting_for_its_own_lock_is_not_a_deadlock() {
        locks.join(ANN, "a");
        locks.join(ANN, "a");
        locks.join(ANN, "b");
        locks.join(ANN, "b");
        assertThat(found()).isEmpty();
    }

    @Test
    void election_candidates_do_not_form_a_deadlock() {
        locks.join(ANN, "c", "1-candidate-lock-");
        locks.join(BOB, "c", "1-candidate-lock-");
        locks.join(BOB, "a");
        locks.join(ANN, "a");
        assertThat(found()).isEmpty();
    }

    @Test
    void stock_client_wait_is_ignored_if_its_session_later_acquired_another_lock() {
        String curators = "0b1c2d3e-1111-4222-8333-0123456789ab";
        locks.join(ANN, "c", curators + "-lock-");
        locks.join(BOB, "c", curators + "-lock-");
        locks.join(BOB, "a");
        locks.join(ANN, "a");
        assertThat(found()).as("a LeaderSelector, and a job").isEmpty();
        locks.join(ANN, "b");
        locks.join(BOB, "b", curators + "-lock-");
        assertThat(singleDeadlock().waits()).extracting(Wait::session).containsExactly(ANN, BOB);
    }

    @Test
    void cycle_is_reported_once_after_two_consecutive_detections() {
        DeadlockRegistry deadlocks = new DeadlockRegistry();
        locks.join(ANN, "a");
        locks.join(BOB, "b");
        locks.join(ANN, "b");
        String last = locks.join(BOB, "a");
        assertThat(deadlocks.update(found())).isEmpty();
        assertThat(deadlocks.update(found())).hasSize(1);
        assertThat(deadlocks.update(found())).isEmpty();
        assertThat(deadlocks.state().now()).hasSize(1);
        assertThat(deadlocks.state().visibleTo(path -> path.endsWith("a")).now())
                .as("a caller who can see only one of the locks")
                .isEmpty();
        assertThat(deadlocks.state().total()).isEqualTo(1);
        locks.delete(BOB, last);
        deadlocks.update(found());
        assertThat(deadlocks.state().now()).isEmpty();
        locks.join(BOB, "a");
        assertThat(deadlocks.update(found()))
                .as("a new cycle with a different entry")
                .isEmpty();
        assertThat(deadlocks.update(found())).hasSize(1);
        assertThat(deadlocks.state().total()).isEqualTo(2);
    }

    /** Joins as a blocked thread that holds the given entry. */
    private String joinHolding(long session, String lock, String held) {
        return locks.join(
                session,
                lock,
                "1-" + HeldLocksMarker.of(List.of(locks.tree().node(held).czxid())) + "lock-");
    }

    @Test
    void a_cycle_is_certain_only_if_every_waiter_holds_the_previous_lock() {
        String a = locks.join(ANN, "a");
        String b = locks.join(BOB, "b");
        String unrelated = locks.join(BOB, "c");
        joinHolding(ANN, "b", a);
        locks.join(BOB, "a");
        joinHolding(BOB, "a", unrelated);
        assertThat(singleDeadlock().certain()).isFalse();
        String closing = joinHolding(BOB, "a", b);
        assertThat(singleDeadlock().certain()).isTrue();
        assertThat(singleDeadlock().youngest().entry()).isEqualTo(ZPath.name(closing));
    }

    @Test
    void two_threads_of_one_session_can_form_a_certain_deadlock() {
        String a = locks.join(ANN, "a");
        String b = locks.join(ANN, "b");
        joinHolding(ANN, "b", a);
        assertThat(found()).isEmpty();
        joinHolding(ANN, "a", b);
        assertThat(singleDeadlock().certain()).isTrue();
    }

    @Test
    void possible_deadlock_is_logged_once_at_info_and_a_certain_one_at_warn() {
        DeadlockRegistry deadlocks = new DeadlockRegistry();
        String a = locks.join(ANN, "a");
        String b = locks.join(BOB, "b");
        try (LogCapture log = new LogCapture(DeadlockRegistry.class)) {
            for (int thread = 0; thread < 8; thread++) {
                locks.join(ANN, "b");
                locks.join(BOB, "a");
                check(deadlocks, DeadlockRegistry.PERSISTENT_CHECKS);
            }
            assertThat(log.messages()).singleElement().asString().startsWith("possible deadlock: ");
            joinHolding(ANN, "b", a);
            joinHolding(BOB, "a", b);
            check(deadlocks, 3);
            assertThat(log.events()).extracting(ILoggingEvent::getLevel).containsExactly(Level.INFO, Level.WARN);
            assertThat(log.messages().get(1)).startsWith("deadlock: ");
        }
        assertThat(deadlocks.state().total()).isEqualTo(1);
        assertThat(deadlocks.state().certainTotal()).isEqualTo(1);
    }

    @Test
    void repeated_possible_cycles_of_the_same_sessions_are_logged_only_if_they_persist() {
        DeadlockRegistry deadlocks = new DeadlockRegistry();
        try (LogCapture log = new LogCapture(DeadlockRegistry.class)) {
            locks.join(ANN, "a");
            locks.join(BOB, "b");
            locks.join(ANN, "b");
            for (int i = 0; i < 5; i++) {
                String closing = locks.join(BOB, "a");
                check(deadlocks, 3);
                locks.delete(BOB, closing);
                check(deadlocks, 1);
            }
            assertThat(log.messages()).hasSize(1);
            locks.join(BOB, "a");
            check(deadlocks, 2);
            check(deadlocks, DeadlockRegistry.PERSISTENT_CHECKS);
            assertThat(log.messages()).hasSize(2);
        }
    }

    private void check(DeadlockRegistry deadlocks, long times) {
        for (long i = 0; i < times; i++) {
            deadlocks.update(found());
        }
    }

    /** Detects a cycle by brute force, from the transitive closure of the wait-for graph. */
    private static boolean hasCycle(DataTree tree, List<String> queues) {
        boolean[][] waitsFor = new boolean[7][7];
        for (String path : queues) {
            List<String> names = tree.queue(path).names();
            for (String name : names) {
                if (tree.queue(path).isGranted(name)) {
                    continue;
                }
                boolean shared = EntryName.parse(name).shared();
                String firstExclusive = names.stream()
                        .filter(each -> !EntryName.parse(each).shared())
                        .findFirst()
                        .orElse("");
                for (String other : names) {
                    if (shared ? other.equals(firstExclusive) : tree.queue(path).isGranted(other)) {
                        int from = (int) tree.node(path + "/" + name).owner();
                        int to = (int) tree.node(path + "/" + other).owner();
                        waitsFor[from][to] |= from != to;
                    }
                }
            }
        }
        for (int k = 0; k < 7; k++) {
            for (int i = 0; i < 7; i++) {
                for (int j = 0; j < 7; j++) {
                    waitsFor[i][j] |= waitsFor[i][k] && waitsFor[k][j];
                }
            }
        }
        boolean cycle = false;
        for (int i = 0; i < 7; i++) {
            cycle |= waitsFor[i][i];
        }
        return cycle;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    @Tag("e2e")
    void finder_agrees_with_brute_force_cycle_detection(long seed) {
        Random random = new Random(seed);
        TrackedLockTree many = new TrackedLockTree(1, 2, 3, 4, 5, 6);
        List<String> queues = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            many.submit(0, new Request.Create("/locks/l" + i, null, Acl.OPEN, CreateMode.PERSISTENT));
            queues.add("/locks/l" + i);
        }
        int cyclicSteps = 0;
        int acyclicSteps = 0;
        for (int step = 0; step < 2_000; step++) {
            long session = 1 + random.nextInt(6);
            String lock = "l" + random.nextInt(12);
            List<String> own = new ArrayList<>(many.tree().ephemerals(session));
            if (!own.isEmpty() && random.nextInt(100) < 45 + own.size() * 4) {
                many.delete(session, own.get(random.nextInt(own.size())));
            } else if (random.nextInt(3) == 0) {
                many.read(session, lock);
            } else {
                many.join(session, lock);
            }
            List<Deadlock> found = DeadlockFinder.find(
                    many.tree(), many.tracker().waits, many.tracker().contended());
            boolean cycle = hasCycle(many.tree(), queues);
            assertThat(!found.isEmpty()).as("step %s: %s", step, found).isEqualTo(cycle);
            cyclicSteps += cycle ? 1 : 0;
            acyclicSteps += cycle ? 0 : 1;
            for (Deadlock deadlock : found) {
                checkEdges(many.tree(), deadlock);
            }
        }
        assertThat(cyclicSteps).isGreaterThan(20);
        assertThat(acyclicSteps).isGreaterThan(20);
    }

    /** Verifies each edge: the session waits for that lock, and the next session is ahead of it in the queue. */
    private static void checkEdges(DataTree tree, Deadlock deadlock) {
        int size = deadlock.waits().size();
        for (int i = 0; i < size; i++) {
            Wait wait = deadlock.waits().get(i);
            Wait next = deadlock.waits().get((i + 1) % size);
            assertThat(tree.queue(wait.lock()).isGranted(wait.entry())).isFalse();
            assertThat(tree.node(wait.lock() + "/" + wait.entry()).owner()).isEqualTo(wait.session());
            assertThat(tree.queue(wait.lock()).names()).anySatisfy(name -> {
                var node = tree.node(wait.lock() + "/" + name);
                assertThat(node.czxid()).isEqualTo(wait.before());
                assertThat(node.owner()).isEqualTo(next.session());
            });
        }
    }
}
