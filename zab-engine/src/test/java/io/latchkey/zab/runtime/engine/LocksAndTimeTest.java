package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.EntryQueue;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The leader expires lock holders at the exact tick, regardless of other sessions and of wall clock changes. */
class LocksAndTimeTest {
    private static final String DOOR = "/locks";
    private static final int TIMEOUT_MS = 100;
    /** Includes two spare ticks, and is rounded up to the end of a one-tick expiry bucket. */
    private static final int TIMEOUT_TICKS = TIMEOUT_MS / 10 + 3;

    private static final long HOUR_MS = 3_600_000;
    private static final Caller ANONYMOUS = new Caller(List.of(), false);

    private final MemoryStorage disk = MemoryStorage.empty();
    private final AtomicLong wallClockMs = new AtomicLong(100 * HOUR_MS);
    private SingleServer single = new SingleServer(SingleServer.CONFIG, disk, wallClockMs).serve();
    private int attempts;

    @AfterEach
    void close() {
        single.close();
        assertThat(single.fatal).isEmpty();
    }

    /** Opens a session, creates a queue entry for it, and returns the entry's name. */
    private String queueUp(long session, String suffix) {
        return queueUp(DOOR, session, suffix);
    }

    private String queueUp(String lock, long session, String suffix) {
        long attachment = single.request(new Request.OpenSession(session, new byte[16], TIMEOUT_MS))
                .zxid();
        String prefix = "_c_00000000-0000-8000-8000-%012d-%s".formatted(++attempts, suffix);
        Request create = Requests.create(lock + "/" + prefix, CreateMode.EPHEMERAL_SEQUENTIAL);
        Recorder.await(
                single.recorder.submit(single.server, new Submission(session, attachment, ANONYMOUS, null, create)));
        single.request(new Request.Sync()); // ordered after the last tick's proposals
        return single.recorder.tree().queue(lock).names().stream()
                .filter(name -> name.startsWith(prefix))
                .findFirst()
                .orElseThrow();
    }

    private EntryQueue queue() {
        single.request(new Request.Sync()); // ordered after the last tick's proposals
        return single.recorder.tree().queue(DOOR);
    }

    private long token(String lock, String entry) {
        return Objects.requireNonNull(single.recorder.tree().node(lock + "/" + entry))
                .czxid();
    }

    @Test
    @Tag("trap-27")
    void crashed_waiters_expire_in_the_same_tick_and_live_waiters_remain() {
        queueUp(1, "lock-");
        for (int crashed = 100; crashed < 150; crashed++) {
            queueUp(crashed, "lock-");
        }
        String live = queueUp(2, "lock-");
        long token = token(DOOR, live);
        for (int crashed = 200; crashed < 250; crashed++) {
            queueUp(crashed, "__READ__");
        }
        String last = queueUp(3, "lock-");
        for (int tick = 1; tick < TIMEOUT_TICKS; tick++) {
            single.server.touch(new long[] {2, 3});
            single.tick(1);
            assertThat(queue().size()).as("no session expires early").isEqualTo(103);
        }
        single.tick(1);
        assertThat(queue().names()).as("all due sessions expire in one tick").containsExactly(live, last);
        assertThat(queue().isGranted(live)).isTrue();
        for (int i = 0; i < 10 * TIMEOUT_TICKS; i++) {
            single.server.touch(new long[] {2, 3});
            single.tick(1);
        }
        assertThat(queue().names()).as("live sessions do not expire").containsExactly(live, last);
        assertThat(token(DOOR, live)).isEqualTo(token);
    }

    @Test
    @Tag("trap-22")
    void wall_clock_jumps_do_not_affect_session_expiry() {
        for (long step : new long[] {HOUR_MS, -HOUR_MS, 0}) {
            String entry = queueUp(1, "lock-");
            for (int tick = 1; tick < TIMEOUT_TICKS; tick++) {
                wallClockMs.addAndGet(tick % 2 == 1 ? step : -step);
                single.tick(1);
                assertThat(queue().names()).containsExactly(entry);
            }
            single.tick(1);
            assertThat(queue().size()).as("a step of %s ms", step).isZero();
        }
    }

    @Test
    @Tag("trap-22")
    void wall_clock_jumps_do_not_affect_a_lock_delay() {
        int delayTicks = 200 / 10 + 2; // plus two ticks, so that the delay is never too short
        for (long step : new long[] {HOUR_MS, -HOUR_MS, 0}) {
            queueUp(1, "delay200-lock-");
            single.request(new Request.ExpireSession(1));
            for (int tick = 1; tick < delayTicks; tick++) {
                wallClockMs.addAndGet(tick % 2 == 1 ? step : -step);
                single.tick(1);
                assertThat(queue().size()).as("the entry is retained").isEqualTo(1);
            }
            single.tick(1);
            assertThat(queue().size()).as("a step of %s ms", step).isZero();
        }
    }

    @Test
    @Tag("trap-11")
    void fencing_tokens_increase_across_lock_deletion_restarts_and_new_epochs() {
        EngineConfig snapshotEveryTxn = new EngineConfig(
                SingleServer.CONFIG.zab(),
                10,
                1,
                0,
                1_000,
                64 << 20,
                1,
                1 << 28,
                3,
                5,
                EngineConfig.SnapshotRates.DEFAULT);
        List<Long> tokens = new ArrayList<>();
        for (int restart = 0; restart < 3; restart++) {
            single.close();
            single = new SingleServer(snapshotEveryTxn, disk, wallClockMs).serve();
            for (int i = 0; i < 2; i++) {
                single.request(Requests.create("/box", CreateMode.CONTAINER)); // may have been reaped
                single.request(Requests.create("/box/lock", CreateMode.CONTAINER));
                String entry = queueUp("/box/lock", attempts + 1, "lock-");
                assertThat(entry).as("sequence numbers restart").endsWith("-lock-0000000000");
                tokens.add(token("/box/lock", entry));
                single.request(new Request.Delete("/box/lock/" + entry, Request.ANY_VERSION));
                Committed last = single.request(new Request.Delete("/box/lock", Request.ANY_VERSION));
                while (single.server.status().lastSnapshotZxid() < last.zxid()) {
                    single.tick(1);
                }
            }
        }
        assertThat(tokens).hasSize(6).isSorted().doesNotHaveDuplicates();
        assertThat(tokens.get(5) >>> 32).as("epochs").isGreaterThan(tokens.get(0) >>> 32);
    }
}
