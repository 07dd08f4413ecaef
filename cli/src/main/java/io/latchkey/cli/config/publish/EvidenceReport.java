package io.latchkey.cli.config.publish;

import io.latchkey.server.api.rollout.ApplicationCoverage;
import io.latchkey.server.api.rollout.RolloutStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Describes which applications a rollout observes, and where their evidence is weak. */
final class EvidenceReport {
    private static final int WARNINGS_MAX = 100;

    private final Set<String> warned = new HashSet<>();
    private List<String> shown = List.of();

    /** @param started whether the first step has started, so that it is known which applications run steadily */
    static List<String> coverage(List<ApplicationCoverage> applications, boolean started) {
        Map<String, List<String>> byLabel = new TreeMap<>(Comparator.reverseOrder());
        for (ApplicationCoverage each : applications) {
            String label = each.required()
                    ? started ? "observed" : "observed if running steadily"
                    : switch (each.onCrash()) {
                        case ROLLBACK -> "not waited for (a crash rolls back)";
                        case PAUSE -> "not waited for (already crashing, so a crash only pauses)";
                        case IGNORE -> "not waited for (a crash has no effect)";
                    };
            byLabel.computeIfAbsent(label, any -> new ArrayList<>()).add(RolloutReport.application(each.application()));
        }
        return byLabel.entrySet().stream()
                .map(each -> "  " + each.getKey() + ": " + String.join(", ", each.getValue()))
                .toList();
    }

    /** Returns the lines of the coverage that have changed since the previous call. */
    List<String> changes(RolloutStatus rollout) {
        List<String> before = shown;
        shown = coverage(rollout.coverage(), rollout.summary().step() > 0);
        return shown.stream().filter(line -> !before.contains(line)).toList();
    }

    List<String> warnings(RolloutStatus rollout) {
        List<String> lines = new ArrayList<>();
        for (RolloutStatus.Unread each : rollout.unread()) {
            String text = each.key() + ": " + each.reason();
            if (isNew(text)) {
                lines.add("WARNING: " + text + " (" + each.instances() + " of "
                        + RmCommand.counted(rollout.counts().selected(), "selected instance") + ")");
            }
        }
        for (RolloutStatus.Instance each : rollout.instances()) {
            if (each.selected() && each.overridden() && isNew(String.valueOf(each.reason()))) {
                lines.add("WARNING: " + each.instance() + " does not test all of the change: " + each.reason());
            }
        }
        return lines;
    }

    private boolean isNew(String text) {
        return warned.size() < WARNINGS_MAX && warned.add(text);
    }
}
