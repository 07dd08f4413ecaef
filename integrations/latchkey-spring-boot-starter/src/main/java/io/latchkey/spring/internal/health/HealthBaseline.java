package io.latchkey.spring.internal.health;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The best status that each indicator has had since just before the gray values were applied. Not thread-safe. */
final class HealthBaseline {
    /** The worst status that is acceptable without a baseline. Some indicators always have it. */
    private static final String UNKNOWN = "UNKNOWN";

    static final String UNRESPONSIVE = "unresponsive";

    private static final int CUSTOM = 2;

    private final Map<String, String> best = new HashMap<>();

    /** Records the statuses from before the gray values. */
    void record(Map<String, String> statuses) {
        best.putAll(statuses);
    }

    /** Describes a status that is worse than before, if there is one, and records those that have improved. */
    Optional<String> regression(Map<String, String> statuses) {
        Optional<String> found = Optional.empty();
        for (Map.Entry<String, String> each : statuses.entrySet()) {
            String now = each.getValue();
            String before = best.getOrDefault(each.getKey(), UNKNOWN);
            if (severity(now) < severity(before)) {
                best.put(each.getKey(), now);
            } else if (!now.equals(before) && found.isEmpty()) {
                found = Optional.of(each.getKey() + " is " + now);
            }
        }
        return found;
    }

    /** Returns the best status of each indicator that is now worse. */
    Map<String, String> lost(Map<String, String> statuses) {
        Map<String, String> lost = new HashMap<>();
        statuses.forEach((name, now) -> {
            String before = best.getOrDefault(name, UNKNOWN);
            if (isWorse(now, before)) {
                lost.put(name, before);
            }
        });
        return lost;
    }

    static boolean isWorse(String status, String other) {
        return severity(status) > severity(other);
    }

    static String worse(String one, String other) {
        return severity(one) >= severity(other) ? one : other;
    }

    /** The order of custom statuses is unknown, so a change between two of them counts as a regression. */
    private static int severity(String status) {
        return switch (status) {
            case "UP", "CORRECT", "ACCEPTING_TRAFFIC" -> 0;
            case UNKNOWN -> 1;
            case "OUT_OF_SERVICE" -> CUSTOM + 1;
            case "DOWN" -> CUSTOM + 2;
            case UNRESPONSIVE -> CUSTOM + 3;
            default -> CUSTOM;
        };
    }
}
