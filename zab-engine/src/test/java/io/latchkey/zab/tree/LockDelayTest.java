package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.LockDelay;
import io.latchkey.protocol.ZPath;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.runtime.leader.TombstoneDeadlines;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the tombstone that keeps the queue position of a holder whose session has expired. */
class LockDelayTest {
    private static final String ATTEMPT = "c_11111111-1111-8111-8111-111111111111-";
    private static final String OTHER = "_c_22222222-2222-8222-8222-222222222222-";
    private static final String DELAYED = ATTEMPT + "delay1500-lock-";
    private static final String ENTRY = "/locks/_" + DELAYED + "0000000000";
    private static final String TOMBSTONE = ENTRY.replace("_c_", "_d_");

    private final Leader leader = new Leader();

    @BeforeEach
    void open() {
        leader.open(8).open(9);
    }

    private void enqueue(long session, String prefix) {
        leader.in(session).create("/locks/" + prefix, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    private void expire(long session) {
        leader.submit(Submission.ofServer(new Request.ExpireSession(session)));
    }

    private List<String> queue() {
        return leader.tree().queue("/locks").names();
    }

    @Test
    void lock_delay_is_parsed_from_the_entry_name() {
        assertThat(LockDelay.ms("/locks/_" + DELAYED)).isEqualTo(1_500);
        assertThat(LockDelay.ms("_" + ATTEMPT + "delay60000-revocable-lock-0000000001"))
                .isEqualTo(60_000);
        assertThat(LockDelay.ms(TOMBSTONE)).isEqualTo(1_500);
        for (String rest : List.of(
                "delay60001-lock-",
                "delay-lock-",
                "delay0-lock-",
                "delay123456-lock-",
                "delay1x-lock-",
                "delay1",
                "delay١-lock-",
                "lock-",
                "x-delay5-lock-")) {
            assertThat(LockDelay.ms("/locks/_" + ATTEMPT + rest)).as(rest).isZero();
        }
        assertThat(LockDelay.ms("/_" + ATTEMPT + "delay5-lock-/child")).isZero();
        assertThat(LockDelay.ms("_x_" + DELAYED.substring(2))).isZero();
        assertThat(LockDelay.ms("")).isZero();
    }

    @Test
    void acquire_with_an_invalid_lock_delay_is_rejected() {
        for (String rest : List.of("delay60001-lock-", "delay-lock-", "delay0-lock-", "delayed-lock-")) {
            Request.NewEntry entry = new Request.NewEntry("/locks", 0, "_" + ATTEMPT + rest, null);
            assertThat(leader.submit(new Request.Acquire(List.of(entry), Acl.OPEN, false, false)))
                    .isEqualTo(new Result.Failed(ErrorCode.BAD_ARGUMENTS));
        }
        Request.NewEntry entry = new Request.NewEntry("/locks", 0, "_" + ATTEMPT + "delay60000-lock-", null);
        assertThat(leader.submit(new Request.Acquire(List.of(entry), Acl.OPEN, false, false)))
                .isInstanceOf(Result.Multi.class);
    }

    @Test
    void expired_holder_is_replaced_by_a_tombstone_in_the_same_transaction() throws IOException {
        enqueue(8, "_" + DELAYED);
        enqueue(9, OTHER + "lock-");
        String waiting = OTHER + "lock-0000000001";
        expire(8);
        assertThat(leader.txn()).isEqualTo(new Txn.CloseSession(8, List.of(ENTRY), true, List.of(0)));
        assertThat(queue()).containsExactly(ZPath.name(TOMBSTONE), waiting);
        assertThat(leader.tree().node(ENTRY))
                .as("the expired entry no longer exists")
                .isNull();
        ZNode tombstone = leader.tree().node(TOMBSTONE);
        assertThat(tombstone.kind()).isEqualTo(NodeKind.TOMBSTONE);
        assertThat(tombstone.owner()).isZero();
        assertThat(tombstone.data()).isEqualTo(Leader.bytes("x"));
        assertThat(leader.tree().queue("/locks").isGranted(waiting)).isFalse();
        assertThat(leader.tree().queue("/locks").isFree(true)).isFalse();
        assertThat(leader.tree().tombstones()).containsExactly(TOMBSTONE);

        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TreeFormat.write(leader.tree(), out);
        DataTree reloaded = TreeFormat.read(new ByteArrayInputStream(out.toByteArray()));
        assertThat(reloaded.digest()).isEqualTo(leader.tree().digest());
        assertThat(reloaded.tombstones()).containsExactly(TOMBSTONE);
        assertThat(reloaded.queue("/locks").names()).isEqualTo(queue());

        enqueue(9, OTHER + "lock-");
        assertThat(queue()).last().isEqualTo(OTHER + "lock-0000000003");
        leader.delete(TOMBSTONE);
        assertThat(leader.tree().queue("/locks").isGranted(waiting)).isTrue();
        assertThat(leader.tree().tombstones()).isEmpty();
    }

    @Test
    void no_tombstone_for_closed_sessions_waiters_or_entries_without_a_delay() {
        enqueue(8, "_" + DELAYED);
        leader.submit(new Request.CloseSession(8));
        assertThat(queue()).as("a closed session").isEmpty();

        leader.open(8);
        enqueue(9, OTHER + "lock-");
        enqueue(8, "_" + DELAYED);
        expire(8);
        assertThat(queue()).as("an expired waiter").containsExactly(OTHER + "lock-0000000001");

        leader.open(8);
        enqueue(8, "_" + DELAYED);
        leader.submit(Submission.ofServer(new Request.CloseSession(8)));
        expire(9);
        assertThat(queue())
                .as("a session closed by an operator, and an entry without a delay")
                .isEmpty();
    }

    @Test
    void reader_tombstone_blocks_writers_but_not_readers() {
        enqueue(8, "_" + ATTEMPT + "delay1500-__READ__");
        enqueue(9, OTHER + "__READ__");
        enqueue(9, OTHER + "__WRIT__");
        enqueue(8, "_" + ATTEMPT + "delay1500-__READ__");
        expire(8);
        EntryQueue queue = leader.tree().queue("/locks");
        assertThat(queue.names())
                .containsExactly(
                        "_d" + ATTEMPT.substring(1) + "delay1500-__READ__0000000000",
                        OTHER + "__READ__0000000001",
                        OTHER + "__WRIT__0000000002");
        assertThat(queue.isGranted(OTHER + "__READ__0000000001")).isTrue();
        leader.delete("/locks/" + OTHER + "__READ__0000000001");
        assertThat(leader.tree().queue("/locks").isGranted(OTHER + "__WRIT__0000000002"))
                .isFalse();
    }

    @Test
    void tombstone_cannot_have_children() {
        enqueue(8, "_" + DELAYED);
        expire(8);
        assertThat(leader.in(9).create(TOMBSTONE + "/child"))
                .isEqualTo(new Result.Failed(ErrorCode.NO_CHILDREN_FOR_EPHEMERALS));
    }

    @Test
    void existing_znode_with_the_tombstone_name_is_left_unchanged() {
        enqueue(8, "_" + DELAYED);
        leader.in(9).create(TOMBSTONE);
        assertThat(leader.tree().tombstones()).isEmpty();
        expire(8);
        assertThat(leader.tree().node(ENTRY)).isNull();
        assertThat(leader.tree().node(TOMBSTONE).kind()).isEqualTo(NodeKind.PERSISTENT);
        assertThat(leader.tree().tombstones()).isEmpty();
    }

    @Test
    void lock_delay_is_never_due_early_and_restarts_on_reset() {
        enqueue(8, "_" + DELAYED);
        expire(8);
        DataTree tree = leader.tree();
        List<Change> expiry = leader.changes();
        TombstoneDeadlines delays = new TombstoneDeadlines(20, leader::timeMs);
        delays.onCommitted(expiry, 1_000);
        assertThat(delays.due(tree, 1_000 + 76)).isEmpty();
        assertThat(delays.due(tree, 1_000 + 77)).containsExactly(TOMBSTONE);
        assertThat(delays.due(tree, 1_000 + 78))
                .as("the tombstone is due until it is deleted")
                .containsExactly(TOMBSTONE);
        leader.submit(Submission.ofServer(new Request.Delete(TOMBSTONE, Request.ANY_VERSION)));
        delays.onCommitted(leader.changes(), 1_080);
        assertThat(delays.isDue(2_000)).isFalse();
        delays.onCommitted(expiry, 2_000);
        delays.reset(tree, 2_070);
        assertThat(delays.due(tree, 2_070 + 76)).isEmpty();
        assertThat(delays.due(tree, 2_070 + 77)).hasSize(1);
    }
}
