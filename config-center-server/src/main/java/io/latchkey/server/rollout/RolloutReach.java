package io.latchkey.server.rollout;

import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.SubscriberEntry;
import io.latchkey.server.delivery.SubscriberPresence;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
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

    public JsonObject json() {
        int total = instances.values().stream().mapToInt(Set::size).sum();
        JsonArray steps = new JsonArray();
        Map<String, Integer> selected = new HashMap<>();
        for (RolloutStep step : plan.steps()) {
            if (!step.isGate()) {
                selected = StepSizes.targets(step, candidates(step, selected));
                steps.add(json(step, selected));
            }
        }
        return new JsonObject()
                .put("total", total)
                .put(
                        "firstStepReachesAll",
                        total > 0 && !steps.isEmpty() && steps.getJsonObject(0).getInteger("instances") == total)
                .put("steps", steps);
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

    private JsonObject json(RolloutStep step, Map<String, Integer> selected) {
        JsonArray applications = new JsonArray();
        instances.forEach((name, all) -> applications.add(new JsonObject()
                .put("application", name)
                .put("instances", selected.getOrDefault(name, 0))
                .put("total", all.size())));
        return new JsonObject()
                .put("step", step.toString())
                .put(
                        "instances",
                        selected.values().stream().mapToInt(Integer::intValue).sum())
                .put("applications", applications);
    }
}
