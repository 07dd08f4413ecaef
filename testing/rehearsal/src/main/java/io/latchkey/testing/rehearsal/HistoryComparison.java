package io.latchkey.testing.rehearsal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.testing.faults.check.CheckResult;
import io.latchkey.testing.faults.history.LockHold;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares the lock history of the servers with the holds and the outcomes that the applications recorded. */
final class HistoryComparison {
    /** Covers the rounding of timestamps, and the drift between the wall clock and the monotonic clock. */
    private static final long TOLERANCE = Duration.ofMillis(50).toNanos();

    /** After these operations, a hold or its outcome may be missing from a period that the history declares as a gap. */
    private static final Set<Operation> WITH_GAP = Set.of(Operation.LOSE_TWO_DISKS, Operation.START_EMPTY);

    final CheckResult result = new CheckResult("lock history");

    private int compared;
    private int lost;
    private int inGaps;

    HistoryComparison() {
        result.verified("holds", 0, 0);
    }

    /**
     * @param json the output of {@code latchkey locks history}, requested after the holds were observed
     * @param origin the wall clock at the start of the run
     * @param operation the operation during which the holds were observed
     * @param deployed the applications that the operation restarted
     */
    void compare(List<LockHold> observed, String json, Instant origin, Operation operation, Set<String> deployed)
            throws IOException {
        JsonNode history = new ObjectMapper().readTree(json);
        Map<Long, JsonNode> byToken = new HashMap<>();
        Map<String, Long> lastTokens = new HashMap<>();
        for (JsonNode entry : history.path("holds")) {
            byToken.put(entry.path("token").asLong(), entry);
            lastTokens.merge(entry.path("name").asText(), entry.path("token").asLong(), Math::max);
        }
        for (LockHold hold : observed) {
            JsonNode entry = byToken.get(hold.token());
            if (entry != null && !agrees(entry, hold, origin)) {
                reportMismatch(entry, hold);
            } else if (entry != null && !entry.path("outcome").asText().equals("UNKNOWN")) {
                boolean last = lastTokens.getOrDefault(entry.path("name").asText(), 0L) == hold.token();
                compareOutcome(entry, hold, last, operation, deployed.contains(hold.client()));
            } else if (WITH_GAP.contains(operation)
                    && (entry != null
                            || history.path("gaps").valueStream().anyMatch(gap -> overlaps(gap, hold, origin)))) {
                result.verified("in declared gaps", ++inGaps, 0);
            } else {
                reportMismatch(entry == null ? "nothing" : entry, hold);
            }
        }
    }

    /**
     * An application knows of every loss during its work, but not of one between its last check and the release, which
     * only an outage may cause.
     *
     * @param last whether the history has no later hold of the lock, so that this one may still be open
     * @param deployed whether the application closed its client during the operation
     */
    private void compareOutcome(JsonNode entry, LockHold hold, boolean last, Operation operation, boolean deployed) {
        boolean recordedAsLost = entry.path("lost").asBoolean();
        boolean matches = switch (entry.path("outcome").asText()) {
            case "HELD" -> last && !hold.lost();
            case "RELEASED" -> !hold.lost();
            case "SESSION_CLOSED" -> !hold.lost() && deployed;
            default -> recordedAsLost && (hold.lost() || operation.impact == Operation.Impact.OUTAGE);
        };
        if (matches) {
            lost += hold.lost() ? 1 : 0;
            result.verified("holds", ++compared, 0);
            result.verified("of them lost", lost, 0);
        } else {
            reportMismatch(entry, hold);
        }
    }

    private void reportMismatch(Object entry, LockHold hold) {
        result.violation(hold.start(), "the history has " + entry + " for " + hold);
    }

    /** A holder learns of the grant after the servers, and of a loss before them. An unknown time is null. */
    private static boolean agrees(JsonNode entry, LockHold hold, Instant origin) {
        return entry.path("name").asText().endsWith(hold.lock())
                && (!entry.hasNonNull("startMs") || time(entry, "startMs", origin) <= hold.start() + TOLERANCE)
                && (!entry.hasNonNull("endMs") || time(entry, "endMs", origin) >= hold.end() - TOLERANCE);
    }

    private static boolean overlaps(JsonNode gap, LockHold hold, Instant origin) {
        return time(gap, "fromMs", origin) <= hold.end() + TOLERANCE
                && time(gap, "toMs", origin) >= hold.start() - TOLERANCE;
    }

    private static long time(JsonNode node, String field, Instant origin) {
        return Duration.between(origin, Instant.ofEpochMilli(node.path(field).asLong()))
                .toNanos();
    }
}
