package io.latchkey.server.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.latchkey.client.testing.LogCapture;
import io.latchkey.server.lock.history.HistoryGap;
import io.latchkey.server.lock.history.Hold;
import io.latchkey.server.lock.history.Hold.Outcome;
import io.latchkey.server.lock.history.HoldLog;
import io.latchkey.server.lock.history.HoldQuery;
import io.latchkey.server.lock.history.HoldSearch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoredTreeFactory;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HoldRecorderTest {
    private static final long ANN = 1;
    private static final long BOB = 2;
    private static final String LOCK = "/locks/a";
    private static final String ELECTION = "/elections/a";

    @TempDir
    Path directory;

    private final Leader leader = new Leader();
    private final List<Consumer<HoldRecorder>> journal = new ArrayList<>();
    private HoldRecorder recorder;
    private boolean running;
    private long nanos;
    private long sinceMs;

    @BeforeEach
    void createSessions() {
        leader.open(ANN);
        leader.open(BOB);
        leader.in(0);
        leader.create(LOCK);
        if (leader.tree().node("/elections") == null) {
            leader.create("/elections");
        }
        leader.create(ELECTION);
        start(leader.tree());
        submit(0, new Request.Sync());
        sinceMs = leader.timeMs();
    }

    /** Starts like a server: replays the journal, and then serves the tree. */
    private void start(DataTree tree) {
        recorder = new HoldRecorder(HoldLog.open(directory, Long.MAX_VALUE, () -> false, Runnable::run), () -> nanos);
        journal.forEach(txn -> txn.accept(recorder));
        recorder.onServing(tree, leader::timeMs);
        running = true;
    }

    private void submit(long session, Request request) {
        DataTree before = leader.tree();
        Result result = session == 0
                ? leader.submit(Submission.ofServer(request))
                : leader.in(session).submit(request);
        TxnRecord txn =
                new TxnRecord(1, 0, session, leader.timeMs(), leader.tree().digest(), leader.txn());
        Committed committed = new Committed(leader.tree().zxid(), txn, leader.tree(), result, leader.changes(), null);
        journal.add(target -> target.apply(before, committed));
        if (running) {
            recorder.apply(before, committed);
        }
    }

    private String create(long session, String prefix, String owner) {
        submit(
                session,
                new Request.Create(
                        prefix, owner.getBytes(StandardCharsets.UTF_8), Acl.OPEN, CreateMode.EPHEMERAL_SEQUENTIAL));
        return ((Change.Created) leader.changes().get(0)).path();
    }

    private String join(long session, String owner) {
        return create(session, LOCK + "/x-lock-", owner);
    }

    private long delete(long session, String entry) {
        submit(session, new Request.Delete(entry, -1));
        return leader.timeMs();
    }

    private HoldSearch.Page history() {
        return recorder.search(new HoldQuery(null, sinceMs, Long.MAX_VALUE, false, null, 1_000, path -> true))
                .orElseThrow()
                .run();
    }

    @Test
    void replay_after_a_crash_completes_the_history_without_duplicates_logs_or_metrics() {
        String ann = join(ANN, "ann");
        join(BOB, "bob");
        long handoffMs = delete(ANN, ann);
        recorder.save().join();
        submit(0, new Request.ExpireSession(BOB));
        assertThat(history().holds()).hasSize(2); // Also writes the hold, but no checkpoint.
        running = false;
        delete(ANN, join(ANN, "during the downtime"));
        try (LogCapture log = new LogCapture(LostLockLogger.class)) {
            start(leader.tree());
            assertThat(log.messages()).isEmpty();
        }
        assertThat(history().holds())
                .extracting(Hold::owner, Hold::outcome)
                .containsExactly(
                        tuple("during the downtime", Outcome.RELEASED),
                        tuple("bob", Outcome.SESSION_EXPIRED),
                        tuple("ann", Outcome.RELEASED));
        assertThat(history().holds().get(1).startMs()).isEqualTo(handoffMs);
        assertThat(history().gaps()).isEmpty();
        assertThat(recorder.tracker.stats(DataTree.empty()).ended().values()).containsOnly(0L);
    }

    @Test
    void hold_retains_its_start_and_its_replaced_owner_across_a_restart() {
        String ann = join(ANN, "ann");
        String bob = join(BOB, "bob");
        long startMs = delete(ANN, ann);
        submit(BOB, new Request.SetData(bob, "__MAX_HOLD__".getBytes(StandardCharsets.UTF_8), -1));
        nanos += TimeUnit.MINUTES.toNanos(1);
        recorder.tick();
        journal.clear();
        start(leader.tree());
        long endMs = delete(BOB, bob);
        assertThat(history().holds())
                .extracting(Hold::owner, Hold::startMs, Hold::endMs, Hold::outcome)
                .startsWith(tuple("bob", startMs, endMs, Outcome.MAX_HOLD));
        assertThat(history().gaps()).isEmpty();
    }

    @Test
    void snapshot_catch_up_is_a_gap_in_which_starts_and_ends_are_unknown() {
        String ann = join(ANN, "ann");
        long lastSeenMs = leader.timeMs();
        running = false;
        join(BOB, "bob");
        long nowMs = delete(ANN, ann);
        recorder.onServing(leader.tree(), leader::timeMs);
        assertThat(history().holds())
                .extracting(Hold::owner, Hold::startMs, Hold::outcome)
                .containsExactly(
                        tuple("bob", Hold.UNOBSERVED, Outcome.HELD), tuple("ann", lastSeenMs, Outcome.UNKNOWN));
        assertThat(history().gaps()).containsExactly(new HistoryGap(lastSeenMs, nowMs, HistoryGap.Reason.NOT_OBSERVED));
    }

    @Test
    void restore_retains_the_holds_since_the_backup() {
        DataTree backup = leader.tree();
        delete(ANN, join(ANN, "ann"));
        join(BOB, "bob");
        recorder.save().join();
        journal.clear();
        start(new RestoredTreeFactory(List.of()).of(backup, 1L << 48, List.of()));
        assertThat(history().holds()).extracting(Hold::outcome).containsExactly(Outcome.UNKNOWN, Outcome.RELEASED);
        assertThat(history().gaps()).extracting(HistoryGap::reason).containsExactly(HistoryGap.Reason.RESTORED);
        assertThat(history().gaps()).extracting(HistoryGap::fromMs).containsExactly(0L);
    }

    @Test
    void term_starts_only_when_a_preceding_curator_latch_leaves() {
        String latch = create(ANN, ELECTION + "/x-latch-", "curator");
        delete(BOB, create(BOB, ELECTION + "/x-lock-", "withdrawn"));
        create(BOB, ELECTION + "/x-lock-", "bob");
        assertThat(history().holds()).isEmpty();
        long startMs = delete(ANN, latch);
        assertThat(history().holds()).extracting(Hold::owner, Hold::startMs).containsExactly(tuple("bob", startMs));
    }

    @Test
    void losses_are_logged_on_one_line_each_up_to_a_limit() {
        try (LogCapture log = new LogCapture(LostLockLogger.class)) {
            delete(ANN, join(ANN, "released"));
            for (int i = 0; i < LostLockLogger.LINES_PER_WINDOW + 7; i++) {
                delete(BOB, join(ANN, "pod\n3"));
            }
            assertThat(log.messages())
                    .hasSize(LostLockLogger.LINES_PER_WINDOW)
                    .allMatch(line -> line.startsWith("lock 'a' was lost after 1 ms (removed): owner 'pod 3'"));
            log.clear();
            nanos += TimeUnit.MINUTES.toNanos(1);
            recorder.tick();
            delete(BOB, join(ANN, "next minute"));
            assertThat(log.messages()).hasSize(2).first().asString().startsWith("7 more locks");
        }
    }
}
