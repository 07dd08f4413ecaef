package io.latchkey.testing.rehearsal;

import io.latchkey.testing.faults.check.Analysis;
import io.latchkey.testing.faults.check.CheckResult;
import io.latchkey.testing.faults.check.LockCheck;
import io.latchkey.testing.faults.history.History;
import io.latchkey.testing.faults.history.LockHold;
import io.latchkey.testing.rehearsal.Observation.Kind;
import io.latchkey.testing.rehearsal.Operation.Impact;
import io.latchkey.testing.rehearsal.application.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Compares what the applications observed with what the operator did. */
final class Invariants {
    private record Publication(long time, String values) {}

    private record Step(Operation operation, long start, long end) {}

    private record Restart(String application, long start, long end) {}

    /** The two invariants that {@link Fleet} checks during the run, because the operator waits for them. */
    final CheckResult reporting = new CheckResult("stale is reported");

    final CheckResult recovery = new CheckResult("recovery");

    final HistoryComparison history = new HistoryComparison();
    final AlertCheck alerts = new AlertCheck();

    private final List<Publication> publications = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final List<Restart> restarts = new ArrayList<>();
    private final Duration interruptionMax;

    Invariants(Duration interruptionMax) {
        this.interruptionMax = interruptionMax;
    }

    /** Allows applications to use the values from the given time, until they have used later ones. */
    void published(long time, String values) {
        publications.add(new Publication(time, values));
    }

    void performed(Operation operation, long start, long end) {
        steps.add(new Step(operation, start, end));
    }

    /** Allows any wait that overlaps the time from the stop signal to the new process, because a shutdown skips turns. */
    void restarted(String application, long start, long end) {
        restarts.add(new Restart(application, start, end));
    }

    Analysis check(List<Observation> observations, List<String> problems) {
        CheckResult exclusion = new CheckResult("mutual exclusion");
        CheckResult tokens = new CheckResult("fencing tokens");
        LockCheck.check(holds(observations), exclusion, tokens);
        return new Analysis(
                List.of(
                        values(observations),
                        exclusion,
                        tokens,
                        availability(observations),
                        job(observations),
                        history.result,
                        alerts.result,
                        reporting,
                        recovery),
                problems);
    }

    private CheckResult values(List<Observation> observations) {
        CheckResult result = new CheckResult("published values");
        List<Observation> reads =
                observations.stream().filter(seen -> seen.kind() == Kind.READ).toList();
        Map<String, Integer> positions = new HashMap<>();
        for (Observation read : reads) {
            int position = positions.getOrDefault(read.application(), 0);
            while (position < publications.size()
                    && !publications.get(position).values().equals(read.subject())) {
                position++;
            }
            if (position < publications.size() && publications.get(position).time() <= read.end()) {
                positions.put(read.application(), position);
            } else {
                result.violation(
                        read.end(), read.application() + " used " + read.subject() + ", which was not published to it");
            }
        }
        result.verified("reads", reads.size());
        return result;
    }

    static List<LockHold> holds(List<Observation> observations) {
        Map<List<Object>, LockHold> holds = new HashMap<>();
        for (Observation seen : observations) {
            List<Object> id = List.of(seen.application(), seen.subject(), seen.start());
            if (seen.kind() == Kind.HELD) {
                long token = Long.parseLong(seen.detail());
                holds.put(id, new LockHold(seen.application(), seen.subject(), token, seen.start(), seen.end(), false));
            } else if (seen.kind() == Kind.LOST) {
                holds.computeIfPresent(
                        id,
                        (key, held) ->
                                new LockHold(held.client(), held.lock(), held.token(), held.start(), held.end(), true));
            }
        }
        return List.copyOf(holds.values());
    }

    private CheckResult availability(List<Observation> observations) {
        CheckResult result = new CheckResult("availability");
        List<Step> checked = steps.stream()
                .filter(step -> step.operation().impact != Impact.OUTAGE)
                .toList();
        long longest = 0;
        for (Step step : checked) {
            Map<List<String>, Long> lastTurns = new HashMap<>();
            for (Observation seen : observations) {
                if (seen.end() < step.start() || seen.end() >= step.end()) {
                    continue;
                }
                if (seen.isFailure() && !isAllowed(seen, step.operation().impact)) {
                    result.violation(seen.end(), "during " + step.operation() + ": " + seen);
                } else if (isTurn(seen)) {
                    Long previous = lastTurns.put(List.of(seen.application(), seen.subject()), seen.end());
                    long since = previous == null ? step.start() : previous;
                    if (wasRestarted(seen.application(), since, seen.end())) {
                        continue;
                    }
                    long wait = seen.end() - since;
                    longest = Math.max(longest, wait);
                    if (wait > interruptionMax.toNanos()) {
                        result.violation(
                                seen.end(),
                                "during " + step.operation() + ": " + seen.application() + " waited "
                                        + History.format(wait) + " for " + seen.subject());
                    }
                }
            }
        }
        result.verified("operations", checked.size(), 0);
        result.verified("ms longest wait", TimeUnit.NANOSECONDS.toMillis(longest), 0);
        return result;
    }

    /** Every tick after the first run has exactly one run, unless a mishap interrupts calls at that time. */
    private CheckResult job(List<Observation> observations) {
        CheckResult result = new CheckResult("once per tick");
        List<Observation> runs =
                observations.stream().filter(seen -> seen.kind() == Kind.RAN).toList();
        for (int i = 1; i < runs.size(); i++) {
            Observation previous = runs.get(i - 1);
            Observation run = runs.get(i);
            if (Long.parseLong(run.detail()) != Long.parseLong(previous.detail()) + 1
                    && !wasInterrupted(previous.end(), run.end())) {
                result.violation(run.end(), "'" + run + "' follows '" + previous + "'");
            }
        }
        result.verified("runs", runs.size(), 0);
        return result;
    }

    private boolean wasRestarted(String application, long from, long to) {
        return restarts.stream()
                .anyMatch(restart ->
                        restart.application().equals(application) && restart.start() <= to && restart.end() >= from);
    }

    private boolean wasInterrupted(long from, long to) {
        return steps.stream()
                .anyMatch(step -> step.operation().impact.compareTo(Impact.INTERRUPTION) >= 0
                        && step.start() <= to
                        && step.end() >= from);
    }

    private static boolean isAllowed(Observation failure, Impact impact) {
        return switch (impact) {
            case NONE -> false;
            case UNANSWERED_PUBLISH -> failure.subject().equals(Workload.PUBLISH);
            case INTERRUPTION -> failure.kind() == Kind.FAILED;
            case OUTAGE -> true;
        };
    }

    private static boolean isTurn(Observation seen) {
        return !seen.isFailure()
                && Set.of(Workload.SHARED_LOCK, Workload.ELECTION, Workload.PUBLISH)
                        .contains(seen.subject());
    }
}
