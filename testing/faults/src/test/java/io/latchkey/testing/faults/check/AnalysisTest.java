package io.latchkey.testing.faults.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.testing.faults.history.Crash;
import io.latchkey.testing.faults.history.FaultSpan;
import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.HolderKind;
import io.latchkey.testing.faults.history.Layout;
import io.latchkey.testing.faults.history.LockHold;
import io.latchkey.testing.faults.history.Outcome;
import io.latchkey.testing.faults.history.Read;
import io.latchkey.testing.faults.history.Replica;
import io.latchkey.testing.faults.history.WatchStep;
import io.latchkey.testing.faults.history.WatchStep.Kind;
import io.latchkey.testing.faults.history.Write;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each test adds one anomaly to a correct history, and expects exactly the checks that cover it to fail. */
class AnalysisTest {
    private static final long CREATED = 100;

    private final History history = new History();
    private final SortedMap<String, Replica.Znode> znodes = new TreeMap<>();
    private long time;
    private long zxid = CREATED;
    private long lastValue;

    @BeforeEach
    void createRegisters() {
        Replica.Znode empty = new Replica.Znode(0, 0, CREATED, CREATED, 0, 0);
        znodes.put(Layout.MARKERS, empty);
        IntStream.range(0, Layout.REGISTERS).forEach(register -> znodes.put(Layout.register(register), empty));
    }

    private void addCorrectOperations() {
        history.add(new FaultSpan("kill-all", "kill", List.of(1, 2), "", 0, 1));
        for (int i = 0; i < CheckResult.EVIDENCE_MIN; i++) {
            watchStep(Kind.READ_AND_WATCH, 0);
            write(0);
            watchStep(Kind.EVENT, 0);
            read("reader", 0, true, current(0));
            history.add(new LockHold("locker", "lock", zxid, ++time, ++time, false));
            history.add(new LockHold("silent", HolderKind.SILENT.lock(0), zxid, ++time, ++time, true));
            history.add(new LockHold("silent", HolderKind.SILENT_HTTP.lock(0), zxid, ++time, ++time, true));
        }
    }

    private Replica.Znode current(int register) {
        return znodes.get(Layout.register(register));
    }

    private Replica.Znode commit(int register, long value) {
        zxid++;
        Replica.Znode znode = new Replica.Znode(value, current(register).version() + 1, CREATED, zxid, 0, 0);
        znodes.put(Layout.register(register), znode);
        znodes.put(Layout.marker(value), new Replica.Znode(0, 0, zxid, zxid, 0, 0));
        znodes.put(
                Layout.MARKERS,
                new Replica.Znode(
                        0, 0, CREATED, CREATED, 0, znodes.get(Layout.MARKERS).children() + 1));
        return znode;
    }

    private void write(int register) {
        respond(register, ++lastValue, Write.ANY_VERSION, Outcome.OK, commit(register, lastValue));
    }

    private void respond(int register, long value, int expectedVersion, Outcome outcome, Replica.Znode result) {
        history.add(new Write(
                "writer-" + value,
                register,
                value,
                expectedVersion,
                ++time,
                ++time,
                outcome,
                "",
                result.version(),
                result.mzxid()));
    }

    private void read(String session, int register, boolean synced, Replica.Znode result) {
        history.add(new Read(
                session,
                register,
                synced,
                ++time,
                ++time,
                Outcome.OK,
                "",
                result.value(),
                result.version(),
                result.mzxid()));
    }

    private void watchStep(Kind kind, int register) {
        history.add(new WatchStep(
                "watcher", ++time, kind, register, current(register).mzxid()));
    }

    private List<Replica> replicas() {
        return List.of(new Replica(1, znodes), new Replica(2, znodes));
    }

    private void assertValid() {
        Analysis analysis = Analysis.of(history, replicas(), 2, List.of());
        assertThat(analysis.verdict()).as("%s", analysis.lines(3)).isEqualTo(Verdict.VALID);
    }

    private void assertViolates(String... checks) {
        assertViolates(replicas(), checks);
    }

    private void assertViolates(List<Replica> replicas, String... checks) {
        Analysis analysis = Analysis.of(history, replicas, 2, List.of());
        assertThat(analysis.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(analysis.results())
                .filteredOn(result -> result.verdict() == Verdict.INVALID)
                .extracting(CheckResult::name)
                .as("%s", analysis.lines(3))
                .containsExactlyInAnyOrder(checks);
    }

    @Test
    void too_few_operations_give_an_unknown_verdict() {
        write(0);
        assertThat(Analysis.of(history, replicas(), 2, List.of()).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void unread_replica_or_incomplete_run_gives_an_unknown_verdict() {
        addCorrectOperations();
        assertValid();
        assertThat(Analysis.of(history, replicas(), 3, List.of()).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(Analysis.of(history, List.of(), 2, List.of()).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(Analysis.of(history, replicas(), 2, List.of("stalled")).verdict())
                .isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void a_stale_read_is_allowed_only_without_sync() {
        addCorrectOperations();
        Replica.Znode old = current(1);
        write(1);
        read("a", 1, false, old);
        assertValid();
        read("b", 1, true, old);
        assertViolates("linearizability");
    }

    @Test
    void a_session_must_not_read_an_older_state_than_before() {
        addCorrectOperations();
        Replica.Znode old = current(1);
        write(1);
        write(2);
        read("a", 2, false, current(2));
        read("a", 1, false, old);
        assertViolates("session order");
    }

    @Test
    void a_write_of_unknown_outcome_may_commit_late_or_never_but_stays_visible_once_read() {
        addCorrectOperations();
        Replica.Znode old = current(1);
        respond(1, 1_000, Write.ANY_VERSION, Outcome.UNKNOWN, old);
        respond(1, 1_001, Write.ANY_VERSION, Outcome.UNKNOWN, old);
        write(2);
        read("a", 1, true, old);
        read("b", 1, true, commit(1, 1_000));
        assertValid();
        read("c", 1, true, old);
        assertViolates("linearizability");
    }

    @Test
    void a_read_may_miss_a_concurrent_write() {
        addCorrectOperations();
        long start = ++time;
        write(1);
        history.add(new Read("a", 1, true, start, ++time, Outcome.OK, "", 0, 0, CREATED));
        assertValid();
    }

    @Test
    void a_read_must_not_return_an_uncommitted_value() {
        addCorrectOperations();
        read("a", 1, false, new Replica.Znode(1_000, 1, CREATED, zxid + 1, 0, 0));
        assertViolates("session order");
    }

    @Test
    void writes_must_commit_in_real_time_order() {
        addCorrectOperations();
        Replica.Znode first = commit(1, 1_000);
        write(2);
        respond(1, 1_000, Write.ANY_VERSION, Outcome.OK, first);
        assertViolates("linearizability");
    }

    @Test
    void a_write_must_return_its_version() {
        addCorrectOperations();
        commit(1, 1_000);
        respond(1, 1_000, Write.ANY_VERSION, Outcome.OK, new Replica.Znode(0, 7, CREATED, zxid, 0, 0));
        assertViolates("linearizability", "session order");
    }

    @Test
    void an_acknowledged_write_must_not_be_lost() {
        addCorrectOperations();
        respond(1, 1_000, Write.ANY_VERSION, Outcome.OK, new Replica.Znode(1_000, 1, CREATED, ++zxid, 0, 0));
        assertViolates("durability", "linearizability", "session order");
    }

    @Test
    void conflict_is_valid_only_on_a_version_mismatch() {
        addCorrectOperations();
        write(1);
        respond(1, 1_000, 0, Outcome.CONFLICT, current(1));
        assertValid();
        respond(1, 1_001, 1, Outcome.CONFLICT, current(1));
        assertViolates("linearizability");
    }

    @Test
    void a_conditional_write_must_not_commit_on_another_version() {
        addCorrectOperations();
        write(1);
        respond(1, 1_000, 0, Outcome.OK, commit(1, 1_000));
        assertViolates("linearizability", "session order", "equal replicas");
    }

    @Test
    void a_rejected_write_must_not_commit() {
        addCorrectOperations();
        respond(1, 1_000, 0, Outcome.CONFLICT, commit(1, 1_000));
        assertViolates("linearizability", "session order");
    }

    @Test
    void an_unexpected_error_is_a_violation() {
        addCorrectOperations();
        respond(1, 1_000, Write.ANY_VERSION, Outcome.UNEXPECTED, current(1));
        assertViolates("linearizability", "session order");
    }

    @Test
    void leases_on_one_lock_must_not_overlap() {
        addCorrectOperations();
        history.add(new LockHold("a", "lock", zxid + 1, time + 1, time + 10, false));
        history.add(new LockHold("b", "other", zxid + 2, time + 5, time + 5, false));
        assertValid();
        history.add(new LockHold("b", "lock", zxid + 3, time + 5, time + 5, false));
        assertViolates("mutual exclusion");
    }

    @Test
    void grant_before_the_deadline_of_a_lost_lease_is_a_violation() {
        addCorrectOperations();
        history.add(new LockHold("a", "lock", zxid + 1, time + 1, time + 10, true));
        history.add(new LockHold("b", "lock", zxid + 2, time + 5, time + 6, false));
        assertViolates("mutual exclusion", "loss comes first");
    }

    @Test
    void fencing_tokens_must_increase() {
        addCorrectOperations();
        history.add(new LockHold("a", "lock", zxid, ++time, ++time, false));
        assertViolates("fencing tokens");
    }

    @Test
    void a_response_must_not_reveal_a_change_before_its_event() {
        addCorrectOperations();
        watchStep(Kind.READ_AND_WATCH, 1);
        write(1);
        write(2);
        watchStep(Kind.READ, 2);
        assertViolates("watch order");
    }

    @Test
    void watch_event_without_a_change_is_a_violation() {
        addCorrectOperations();
        watchStep(Kind.READ_AND_WATCH, 1);
        watchStep(Kind.EVENT, 1);
        assertViolates("watch order");
    }

    @Test
    void watch_that_fires_twice_is_a_violation() {
        addCorrectOperations();
        write(0);
        watchStep(Kind.EVENT, 0);
        assertViolates("watch order");
    }

    @Test
    void events_are_ordered_except_for_those_missed_while_disconnected() {
        addCorrectOperations();
        watchAndChangeTwoRegisters();
        watchStep(Kind.CONNECTED, 0);
        watchStep(Kind.EVENT, 2);
        watchStep(Kind.EVENT, 1);
        watchAndChangeTwoRegisters();
        assertValid();
        watchStep(Kind.EVENT, 2);
        assertViolates("watch order");
    }

    @Test
    void an_event_must_not_be_lost_in_a_reconnection() {
        addCorrectOperations();
        watchAndChangeTwoRegisters();
        watchStep(Kind.CONNECTED, 0);
        watchStep(Kind.EVENT, 1);
        watchStep(Kind.READ, 2);
        assertViolates("watch order");
    }

    private void watchAndChangeTwoRegisters() {
        watchStep(Kind.READ_AND_WATCH, 1);
        watchStep(Kind.READ_AND_WATCH, 2);
        write(1);
        write(2);
    }

    @Test
    void replicas_must_be_equal() {
        addCorrectOperations();
        SortedMap<String, Replica.Znode> diverged = new TreeMap<>(znodes);
        diverged.put(Layout.register(1), new Replica.Znode(1_000, 0, CREATED, CREATED, 0, 0));
        assertViolates(List.of(new Replica(1, znodes), new Replica(2, diverged)), "equal replicas");
    }

    @Test
    void a_server_must_not_exit_on_its_own() {
        addCorrectOperations();
        history.add(new Crash(1, time, 1));
        assertViolates("no crashes");
    }
}
