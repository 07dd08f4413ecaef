package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.LockDelay;
import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.zab.runtime.leader.TombstoneDeadlines;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MinHoldTest {
    private static final String PREFIX = "/locks/_c_11111111-1111-8111-8111-111111111111-delay1-lock-";
    private static final String ENTRY = PREFIX + "0000000000";
    private static final String WAITER = PREFIX + "0000000001";
    private static final String TOMBSTONE = LockDelay.tombstone(ENTRY);
    private static final long HOUR_MS = 3_600_000;
    private static final int TICK_MS = 20;

    private final Leader leader = new Leader();

    @BeforeEach
    void enqueue() {
        leader.open(8).open(9);
        leader.in(8).create(PREFIX, CreateMode.EPHEMERAL_SEQUENTIAL);
        leader.in(9).create(PREFIX, CreateMode.EPHEMERAL_SEQUENTIAL);
        assertThat(set(8, ENTRY, HOUR_MS, "key")).isEqualTo(ErrorCode.OK);
    }

    private ErrorCode set(long session, String path, long ms, String key) {
        return leader.in(session)
                .submit(MinHold.request(path, new MinHoldRequest(ms, key)))
                .error();
    }

    private void end(String how) {
        Request delete = new Request.Delete(ENTRY, Request.ANY_VERSION);
        Result result = switch (how) {
            case "release" -> leader.in(8).submit(delete);
            case "multi" -> leader.in(8).submit(new Request.Multi(List.of(delete)));
            case "close" -> leader.in(8).submit(new Request.CloseSession(8));
            case "force" -> leader.in(9).submit(delete);
            case "withdraw" -> leader.in(8).submit(new Request.Delete(ENTRY, 0));
            default -> leader.submit(Submission.ofServer(new Request.ExpireSession(8)));
        };
        assertThat(result.error()).isEqualTo(ErrorCode.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"release", "multi", "close", "expire"})
    void tombstone_inherits_the_minimum_hold_without_growing_the_tree(String how) {
        DataTree before = leader.tree();
        end(how);
        assertThat(leader.tree().tombstones()).containsExactly(TOMBSTONE);
        assertThat(MinHold.of(leader.tree().node(TOMBSTONE))).isEqualTo(MinHold.of(before.node(ENTRY)));
        assertThat(leader.tree().memoryBytes()).isLessThanOrEqualTo(before.memoryBytes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"release", "close", "expire"})
    void elapsed_minimum_hold_leaves_nothing(String how) {
        set(8, ENTRY, 2, "key");
        end(how);
        assertThat(leader.tree().tombstones()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"force", "withdraw"})
    void forced_release_and_withdrawal_leave_nothing(String how) {
        end(how);
        assertThat(leader.tree().tombstones()).isEmpty();
    }

    @Test
    void only_the_holder_can_start_or_change_it() {
        assertThat(set(9, WAITER, HOUR_MS, "other")).isEqualTo(ErrorCode.BAD_ARGUMENTS);
        assertThat(set(9, ENTRY, 0, "other")).isEqualTo(ErrorCode.NO_AUTH);
        assertThat(set(8, ENTRY, MinHoldRequest.MS_MAX + 1, "key")).isEqualTo(ErrorCode.INVALID_ACL);
        leader.in(9).submit(new Request.SetAcl(ENTRY, Acl.OPEN, Request.ANY_VERSION));
        end("expire");
        assertThat(set(
                        9,
                        TOMBSTONE,
                        0,
                        MinHold.of(leader.tree().node(TOMBSTONE)).keyHash()))
                .isEqualTo(ErrorCode.NO_AUTH);
        assertThat(set(9, TOMBSTONE, 0, "key")).isEqualTo(ErrorCode.OK);
    }

    /** Returns how long a leader that starts at that time retains the tombstone. */
    private long retainedMs(DataTree tree, long startMs, int msPerTick) {
        AtomicLong ticks = new AtomicLong();
        TombstoneDeadlines deadlines = new TombstoneDeadlines(TICK_MS, () -> startMs + ticks.get() * msPerTick);
        deadlines.reset(tree, 0);
        while (deadlines.due(tree, ticks.get()).isEmpty()) {
            ticks.incrementAndGet();
        }
        return ticks.get() * msPerTick;
    }

    @Test
    void new_leader_enforces_only_the_remainder() {
        long grantMs = leader.timeMs();
        end("release");
        DataTree tree = leader.tree();
        assertThat(retainedMs(tree, grantMs + HOUR_MS - 5_000, TICK_MS)).isBetween(5_000L, 5_100L);
        assertThat(retainedMs(tree, grantMs + 2 * HOUR_MS, TICK_MS)).isLessThan(100);
        assertThat(retainedMs(tree, grantMs, TICK_MS + 2)).as("with lost ticks").isBetween(HOUR_MS, HOUR_MS + 200);
        assertThat(retainedMs(tree, grantMs - 24 * HOUR_MS, TICK_MS))
                .as("with a clock that was set back")
                .isBetween(HOUR_MS, HOUR_MS + 5_000);
    }

    @Test
    void restored_cluster_enforces_the_remainder() {
        DataTree restored = new RestoredTreeFactory(List.of()).of(leader.tree(), 1L << 40, List.of());
        assertThat(retainedMs(restored, leader.timeMs() + HOUR_MS - 5_000, TICK_MS))
                .isBetween(5_000L, 5_100L);
    }

    @Test
    void tombstone_is_not_deleted_while_its_extension_is_in_flight() {
        end("expire");
        TombstoneDeadlines deadlines = new TombstoneDeadlines(TICK_MS, () -> 2 * HOUR_MS);
        deadlines.reset(leader.tree(), 0);
        set(9, TOMBSTONE, 3 * HOUR_MS, "key");
        assertThat(deadlines.due(leader.tree(), 100)).isEmpty();
    }
}
