package io.latchkey.testing.faults.check;

import io.latchkey.testing.faults.history.Crash;
import io.latchkey.testing.faults.history.FaultSpan;
import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.Layout;
import io.latchkey.testing.faults.history.LockHold;
import io.latchkey.testing.faults.history.Operation;
import io.latchkey.testing.faults.history.Replica;
import io.latchkey.testing.faults.history.WatchStep;
import io.latchkey.testing.faults.history.Write;
import java.util.ArrayList;
import java.util.List;

/**
 * The results of all checks of a run.
 *
 * @param problems why the run is incomplete, which rules out the verdict "valid"
 */
public record Analysis(List<CheckResult> results, List<String> problems) {
    /** @param replicas the final contents of the servers that could be read */
    public static Analysis of(History history, List<Replica> replicas, int servers, List<String> problems) {
        CheckResult linearizability = new CheckResult("linearizability");
        CheckResult sessions = new CheckResult("session order");
        CheckResult durability = new CheckResult("durability");
        CheckResult exclusion = new CheckResult("mutual exclusion");
        CheckResult tokens = new CheckResult("fencing tokens");
        CheckResult watches = new CheckResult("watch order");
        CheckResult equality = new CheckResult("equal replicas");
        CheckResult crashes = new CheckResult("no crashes");

        List<Write> writes = history.all(Write.class);
        if (!replicas.isEmpty()) {
            ReplicaCheck.durability(writes, replicas, durability);
        }
        if (!replicas.isEmpty() && replicas.getFirst().znodes().containsKey(Layout.MARKERS)) {
            CommitOrder order = new CommitOrder(writes, replicas.getFirst());
            OrderCheck.linearizability(history.all(Operation.class), order, linearizability);
            OrderCheck.sessionOrder(history.all(Operation.class), order, sessions);
            WatchCheck.check(history.all(WatchStep.class), order, watches);
            ReplicaCheck.equality(replicas, servers, order, history.now(), equality);
        }
        LockCheck.check(history.all(LockHold.class), exclusion, tokens);
        CheckResult losses = LossCheck.check(history.all(LockHold.class));
        for (Crash crash : history.all(Crash.class)) {
            crashes.violation(crash.time(), crash.toString());
        }
        crashes.verified("faults", history.all(FaultSpan.class).size(), 1);
        return new Analysis(
                List.of(linearizability, sessions, durability, exclusion, losses, tokens, watches, equality, crashes),
                List.copyOf(problems));
    }

    /** Returns the analysis of a run whose cluster did not start. */
    public static Analysis notStarted(String problem) {
        return new Analysis(List.of(), List.of(problem));
    }

    public Verdict verdict() {
        return results.stream()
                .map(CheckResult::verdict)
                .reduce(problems.isEmpty() ? Verdict.VALID : Verdict.UNKNOWN, Verdict::and);
    }

    /** Returns one line per check, each followed by its first violations, and one line per problem. */
    public List<String> lines(int violationsMax) {
        List<String> lines = new ArrayList<>();
        for (CheckResult result : results) {
            lines.add(String.format("  %-8s %-17s %s", result.verdict(), result.name(), result.evidence()));
            List<Violation> violations = result.violations();
            violations.stream()
                    .limit(violationsMax)
                    .forEach(one -> lines.add("    at " + History.format(one.time()) + ": " + one.message()));
            if (violations.size() > violationsMax) {
                lines.add("    and " + (violations.size() - violationsMax) + " more");
            }
        }
        problems.forEach(problem -> lines.add("  incomplete: " + problem));
        return lines;
    }
}
