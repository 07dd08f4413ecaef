package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Minimizes a failing plan while it keeps failing in the same way. It drops everything after the failure, and reduces
 * the faults, clients, operations and servers.
 */
final class Shrinker {
    private static final int RUNS_MAX = 1_500;
    private static final int ROUNDS_MAX = 3;

    private final Supplier<Mutation> mutation;
    private int runs;

    Shrinker(Supplier<Mutation> mutation) {
        this.mutation = mutation;
    }

    /** How many plans were tried. */
    int runs() {
        return runs;
    }

    /** A failing plan and its failure. */
    record Failing(Plan plan, Finding finding) {}

    /** Returns the smallest plan found that fails like {@code plan}, or null if {@code plan} does not fail. */
    @Nullable
    Failing shrink(Plan plan) {
        Finding finding = Finding.of(plan, mutation);
        if (finding == null) {
            return null;
        }
        Failing smallest = new Failing(plan, finding);
        for (int round = 0; round < ROUNDS_MAX; round++) {
            Failing before = smallest;
            smallest = withLess(smallest);
            if (smallest.plan.equals(before.plan)) {
                break;
            }
        }
        return smallest;
    }

    private Failing withLess(Failing failing) {
        Failing smaller = better(failing, failing.plan.endingAt((int) failing.finding.atMs()));
        smaller = reduce(smaller, smaller.plan.plannedFaults(), smaller.plan::withFaults);
        smaller = reduce(smaller, smaller.plan.clients(), smaller.plan::withClients);
        smaller = reduce(smaller, smaller.plan.lockers(), smaller.plan::withLockers);
        smaller = withFewerOperations(smaller);
        if (smaller.plan.setup().nodes() > 3) {
            smaller = better(smaller, smaller.plan.withNodes(3));
        }
        return smaller;
    }

    /** Returns the smaller plan {@code with} if it fails in the same way, and otherwise {@code failing}. */
    private Failing better(Failing failing, Plan with) {
        if (with.equals(failing.plan) || runs >= RUNS_MAX) {
            return failing;
        }
        runs++;
        Finding finding = Finding.of(with, mutation);
        return failing.finding.isSameAs(finding) ? new Failing(with, finding) : failing;
    }

    /** Delta debugging: removes ever smaller parts of a list, until no single element can be removed. */
    private <T> Failing reduce(Failing failing, List<T> all, Function<List<T>, Plan> plan) {
        Failing smallest = failing;
        List<T> kept = all;
        int part = kept.size();
        while (part > 0) {
            int at = 0;
            while (at < kept.size()) {
                List<T> less = new ArrayList<>(kept.subList(0, at));
                less.addAll(kept.subList(Math.min(at + part, kept.size()), kept.size()));
                Failing tried = better(smallest, plan.apply(less));
                if (tried == smallest) {
                    at += part;
                } else {
                    smallest = tried;
                    kept = less;
                }
            }
            part = part > 1 ? part / 2 : 0;
        }
        return smallest;
    }

    /** Keeps only the first operations, and finds the smallest failing number of them by bisection. */
    private Failing withFewerOperations(Failing failing) {
        Failing smallest = failing;
        int step = Math.min(failing.plan.operationsMax(), 4_096);
        for (int max = step; step > 0; step /= 2) {
            Failing tried = better(smallest, smallest.plan.withOperationsMax(Math.max(0, max - step)));
            if (tried != smallest) {
                smallest = tried;
                max = Math.max(0, max - step);
            }
        }
        return smallest;
    }
}
