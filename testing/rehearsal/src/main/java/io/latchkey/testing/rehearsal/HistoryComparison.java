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

/** Compares the lock history of the servers with the holds that the applications recorded. */
final class HistoryComparison {
    /** Covers the rounding of timestamps, and the drift between the wall clock and the monotonic clock. */
    private static final long TOLERANCE = Duration.ofMillis(50).toNanos();

    final CheckResult result = new CheckResult("lock history");

    private int compared;
    private int inGaps;

    HistoryComparison() {
        result.verified("holds", 0, 0);
    }

    /**
     * @param json the output of {@code latchkey locks history}, requested after the holds were observed
     * @param origin the wall clock at the start of the run
     * @param allowGaps whether a hold may be missing from a period that the history declares as not covered
     */
    void compare(List<LockHold> observed, String json, Instant origin, boolean allowGaps) throws IOException {
        JsonNode history = new ObjectMapper().readTree(json);
        Map<Long, JsonNode> byToken = new HashMap<>();
        history.path("holds").forEach(hold -> byToken.put(hold.path("token").asLong(), hold));
        for (LockHold hold : observed) {
            JsonNode entry = byToken.get(hold.token());
            if (entry != null && agrees(entry, hold, origin)) {
                result.verified("holds", ++compared, 0);
            } else if (entry == null
                    && allowGaps
                    && history.path("gaps").valueStream().anyMatch(gap -> overlaps(gap, hold, origin))) {
                result.verified("in declared gaps", ++inGaps, 0);
            } else {
                result.violation(
                        hold.start(), "the history has " + (entry == null ? "nothing" : entry) + " for " + hold);
            }
        }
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
