package io.latchkey.server.rollout;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Decides whether the canaries crash more often than the other instances, which are the control group. */
final class CrashAnalysis {
    /** A problem matters once it affects one in this many canaries of an application. */
    static final int CANARIES_PER_PROBLEM = 10;

    private static final double SIGNIFICANCE = 0.01;

    private CrashAnalysis() {}

    /** Returns the canaries whose crashes are attributed to the values, or an empty list. */
    static List<Evidence.Instance> harmed(List<Evidence.Instance> instances) {
        boolean controlsCrash = instances.stream().anyMatch(each -> each.controlCrashes() > 0);
        for (List<Evidence.Instance> group : groups(instances)) {
            if (isWidespread(group, Evidence.Instance::canaryCrashes) && (!controlsCrash || exceedsControls(group))) {
                return group.stream().filter(each -> each.canaryCrashes() > 0).toList();
            }
        }
        return List.of();
    }

    /** Returns the canaries that have not responded in time if there are enough to matter, or an empty list. */
    static List<Evidence.Instance> silent(List<Evidence.Instance> instances) {
        return groups(instances).stream().anyMatch(group -> isWidespread(group, each -> each.silent() ? 1 : 0))
                ? instances.stream().filter(Evidence.Instance::silent).toList()
                : List.of();
    }

    /** Returns all observable instances, and then those of each application, which a value may harm alone. */
    private static List<List<Evidence.Instance>> groups(List<Evidence.Instance> instances) {
        List<Evidence.Instance> observable =
                instances.stream().filter(each -> each.report().observable()).toList();
        List<List<Evidence.Instance>> groups = new ArrayList<>(List.of(observable));
        groups.addAll(observable.stream()
                .collect(Collectors.groupingBy(each -> each.report().group(), TreeMap::new, Collectors.toList()))
                .values());
        return groups;
    }

    private static boolean isWidespread(List<Evidence.Instance> group, ToIntFunction<Evidence.Instance> problems) {
        long count = group.stream().mapToInt(problems).sum();
        return count > 0 && count * CANARIES_PER_PROBLEM >= size(group, true);
    }

    /** Omits instances that exited cleanly, which a deployment leaves behind in any number. */
    private static long size(List<Evidence.Instance> group, boolean selected) {
        return group.stream()
                .filter(each -> each.report().selected() == selected)
                .filter(each ->
                        each.presence() != Evidence.Presence.LEFT || each.canaryCrashes() + each.controlCrashes() > 0)
                .count();
    }

    /**
     * Returns whether canaries crash at more than twice the rate of the controls, and chance is an unlikely explanation.
     * A ratio alone would blame the values whenever a failing host or a forced deployment hits a single canary.
     */
    private static boolean exceedsControls(List<Evidence.Instance> group) {
        long canaries = size(group, true);
        long controls = size(group, false);
        int ofCanaries =
                group.stream().mapToInt(Evidence.Instance::canaryCrashes).sum();
        int ofControls =
                group.stream().mapToInt(Evidence.Instance::controlCrashes).sum();
        return canaries > 0
                && ofCanaries * controls > 2L * ofControls * canaries
                && binomialTail(ofCanaries + ofControls, ofCanaries, (double) canaries / (canaries + controls))
                        < SIGNIFICANCE;
    }

    /** Returns the probability of at least {@code hits} in {@code trials}. Uses logarithms to avoid underflow. */
    static double binomialTail(int trials, int hits, double chance) {
        double logTerm = trials * Math.log1p(-chance);
        double sum = 0;
        for (int k = 0; k <= trials; k++) {
            sum += k >= hits ? Math.exp(logTerm) : 0;
            logTerm += Math.log((double) (trials - k) / (k + 1) * chance / (1 - chance));
        }
        return sum;
    }
}
