package io.latchkey.server.rollout;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;

/** Computes how many instances of each application a step selects. */
final class StepSizes {
    /**
     * @param size the number of its connected instances, at least 1
     * @param observable whether it can give evidence
     * @param selected the instances that earlier steps have selected
     */
    record Application(String name, int size, boolean observable, int selected) {}

    private StepSizes() {}

    /** Returns the number of canaries by application name. A count is shared in proportion, the observable applications first. */
    static Map<String, Integer> targets(RolloutStep step, List<Application> applications) {
        Map<String, Integer> targets = new HashMap<>();
        PriorityQueue<Application> open =
                new PriorityQueue<>(Comparator.comparing((Application each) -> !each.observable())
                        .thenComparingDouble(each -> (targets.getOrDefault(each.name(), 0) + 1.0) / each.size())
                        .thenComparing(Application::name));
        int remaining = step.percentage() ? 0 : step.amount();
        for (Application each : applications) {
            int target =
                    Math.max(each.selected(), step.percentage() ? step.target(each.size()) : each.observable() ? 1 : 0);
            targets.put(each.name(), target);
            remaining -= target;
            if (target < each.size()) {
                open.add(each);
            }
        }
        for (; remaining > 0 && !open.isEmpty(); remaining--) {
            Application next = open.remove();
            if (targets.merge(next.name(), 1, Integer::sum) < next.size()) {
                open.add(next);
            }
        }
        return targets;
    }
}
