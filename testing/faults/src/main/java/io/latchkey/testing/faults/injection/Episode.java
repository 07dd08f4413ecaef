package io.latchkey.testing.faults.injection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** Faults that are injected in sequence, stay in effect together, and are repaired together. */
public record Episode(List<Step> steps) {
    /**
     * @param seed determines the targets, given the current leader
     * @param duration the time until the next step or the repair
     */
    public record Step(Fault fault, long seed, Duration duration) {}

    /**
     * Derives the episodes of a run from its seed. The kinds of fault take turns in random order. One episode in three
     * adds a fault of another kind while the first is in effect.
     *
     * @param duration the minimum total duration; the plan is longer if that is needed to include every kind once
     */
    public static List<Episode> plan(long seed, Set<Fault> faults, Duration duration) {
        // Random alone yields similar first values for consecutive seeds.
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Fault> sorted = faults.stream().sorted().toList();
        List<FaultKind> kinds =
                new ArrayList<>(sorted.stream().map(Fault::kind).distinct().toList());
        List<Episode> plan = new ArrayList<>();
        Duration planned = Duration.ZERO;
        while (plan.size() < kinds.size() || planned.compareTo(duration) < 0) {
            if (plan.size() % kinds.size() == 0) {
                Collections.shuffle(kinds, random);
            }
            FaultKind kind = kinds.get(plan.size() % kinds.size());
            Step first = randomStep(sorted, fault -> fault.kind() == kind, random);
            List<Step> steps = List.of(first);
            if (kinds.size() > 1 && random.nextInt(3) == 0) {
                Step shortened = new Step(first.fault, first.seed, first.duration.dividedBy(2));
                steps = List.of(shortened, randomStep(sorted, fault -> fault.kind() != kind, random));
            }
            plan.add(new Episode(steps));
            planned = steps.stream().map(Step::duration).reduce(planned, Duration::plus);
        }
        return plan;
    }

    private static Step randomStep(List<Fault> faults, Predicate<Fault> allowed, Random random) {
        List<Fault> candidates = faults.stream().filter(allowed).toList();
        Fault fault = candidates.get(random.nextInt(candidates.size()));
        return new Step(fault, random.nextLong(), fault.kind().randomDuration(random));
    }
}
