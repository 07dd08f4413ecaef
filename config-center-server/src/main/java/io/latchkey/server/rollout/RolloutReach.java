package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.Reach;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.SubscriberEntry;
import io.latchkey.server.delivery.SubscriberPresence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Predicts how many instances each step of a plan reaches, if the connected instances stay as they are. */
public final class RolloutReach {
    private final RolloutPlan plan;
    private final Map<String, Set<String>> instances = new TreeMap<>();
    private final Set<String> observable = new HashSet<>();

    private RolloutReach(RolloutPlan plan) {
        this.plan = plan;
    }

    public static RolloutReach of(RolloutPlan plan, List<String> keys, List<SubscriberEntry> subscriptions) {
        RolloutReach reach = new RolloutReach(plan);
        for (SubscriberEntry entry : ProcessReport.subscribingTo(keys, subscriptions)) {
            if (entry.receipt().presence() == SubscriberPresence.CONNECTED) {
                reach.add(entry.subscriber());
            }
        }
        return reach;
    }

    /** Returns for each connected application whether any of its clients can give evidence. */
    public Map<String, Boolean> observable() {
        return instances.keySet().stream().collect(Collectors.toMap(name -> name, observable::contains));
    }

    private void add(ConfigSubscriber subscriber) {
        instances.computeIfAbsent(subscriber.group(), any -> new HashSet<>()).add(subscriber.instance());
        if (subscriber.isPush()) {
            observable.add(subscriber.group());
        }
    }

    public Reach message() {
        int total = instances.values().stream().mapToInt(Set::size).sum();
        List<Reach.Step> steps = new ArrayList<>();
        Map<String, Integer> selected = new HashMap<>();
        for (RolloutStep step : plan.steps()) {
            if (!step.isGate()) {
                selected = StepSizes.targets(step, candidates(step, selected));
                steps.add(describe(step, selected));
            }
        }
        return new Reach(
                total, total > 0 && !steps.isEmpty() && steps.getFirst().instances() == total, steps);
    }

    private List<StepSizes.Application> candidates(RolloutStep step, Map<String, Integer> selected) {
        return instances.entrySet().stream()
                .filter(each -> step.equals(RolloutStep.ALL) || !plan.exclude().contains(each.getKey()))
                .map(each -> new StepSizes.Application(
                        each.getKey(),
                        each.getValue().size(),
                        observable.contains(each.getKey()),
                        selected.getOrDefault(each.getKey(), 0)))
                .toList();
    }

    private Reach.Step describe(RolloutStep step, Map<String, Integer> selected) {
        List<Reach.Application> applications = new ArrayList<>();
        instances.forEach((name, all) ->
                applications.add(new Reach.Application(name, selected.getOrDefault(name, 0), all.size())));
        return new Reach.Step(
                step.toString(),
                selected.values().stream().mapToInt(Integer::intValue).sum(),
                applications);
    }
}
