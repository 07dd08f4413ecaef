package io.latchkey.zab.sim;

import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A cluster with random client traffic, whose only faults are those in a script. After the script, the cluster must
 * pass the same final checks as any other run.
 */
final class Scenario {
    private static final Setup THREE_SERVERS = new Setup(1, 3, FaultProfile.MIXED);
    private static final int SEEDS_MIN = 2;
    private static final int SEEDS_MAX = 40; // for a bug that only some seeds expose
    private static final int TIMEOUT_MS = 10_000;

    private final Simulation sim;

    private Scenario(Setup setup, Mutation mutation) {
        Plan plan = new Plan(setup, 0, List.of(), List.of(0, 1, 2, 3, 4, 5), List.of(), Integer.MAX_VALUE);
        sim = new Simulation(plan, mutation, false);
        sim.start();
        until(() -> sim.nodes().stream().allMatch(SimNode::isServing));
        run(500);
    }

    /** Asserts that the script passes without the bug, and that one of the given checkers or invariants detects it. */
    static void holds(Consumer<Scenario> script, Mutations mutation, String... detectors) {
        holds(THREE_SERVERS, script, mutation, detectors);
    }

    static void holds(Setup setup, Consumer<Scenario> script, Mutations mutation, String... detectors) {
        holds(setup, script, mutation::plant, detectors);
    }

    static void holds(Setup setup, Consumer<Scenario> script, Supplier<Mutation> mutation, String... detectors) {
        check(setup, script, seed -> play(setup.withSeed(seed), script, mutation.get()), detectors);
    }

    /** The same for a bug in source code. The script is a class, because the edited copy must load it again. */
    static void holds(Class<? extends Consumer<Scenario>> script, SourceMutation bug, String... detectors) {
        MutatedClassLoader loader = MutatedClassLoader.with(bug);
        check(
                THREE_SERVERS,
                newScript(script.getName()),
                seed -> {
                    String found = (String) loader.call(Scenario.class, "playHere", script.getName(), seed);
                    return found.isEmpty() ? null : new Finding(Finding.Kind.CHECKER, found, found, 0);
                },
                detectors);
    }

    /** Returns what detected a violation, or an empty string. Called through {@link MutatedClassLoader}. */
    static String playHere(String script, long seed) {
        Finding finding = play(THREE_SERVERS.withSeed(seed), newScript(script), Mutation.NONE);
        return finding == null ? "" : finding.by();
    }

    @SuppressWarnings("unchecked")
    private static Consumer<Scenario> newScript(String className) {
        try {
            return (Consumer<Scenario>)
                    Class.forName(className).getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot create the scenario " + className, e);
        }
    }

    private static void check(
            Setup setup, Consumer<Scenario> script, LongFunction<@Nullable Finding> withBug, String... detectors) {
        boolean detected = false;
        for (int i = 0; i < SEEDS_MIN || (i < SEEDS_MAX && !detected); i++) {
            long seed = setup.seed() + i;
            Finding without = play(setup.withSeed(seed), script, Mutation.NONE);
            if (without != null) {
                throw new AssertionError("seed " + seed + " without the mutation: " + without);
            }
            if (detected) {
                continue;
            }
            Finding with = withBug.apply(seed);
            if (with != null && Arrays.stream(detectors).noneMatch(with.by()::contains)) {
                throw new AssertionError(
                        "seed " + seed + ", where " + List.of(detectors) + " should detect it: " + with);
            }
            detected = with != null;
        }
        if (!detected) {
            throw new AssertionError("the mutation was not detected by " + List.of(detectors));
        }
    }

    /** Returns null if the script passes. */
    private static @Nullable Finding play(Setup setup, Consumer<Scenario> script, Mutation mutation) {
        Scenario scenario;
        try {
            scenario = new Scenario(setup, mutation);
        } catch (RuntimeException | Error e) {
            return Finding.of(e, 0);
        }
        try {
            script.accept(scenario);
            new FinalChecks(scenario.sim).run();
            return null;
        } catch (RuntimeException | Error e) {
            return Finding.of(e, scenario.sim.clock().nowMs());
        }
    }

    Simulation sim() {
        return sim;
    }

    SimNetwork network() {
        return sim.network();
    }

    List<SimNode> nodes() {
        return sim.nodes();
    }

    SimNode leader() {
        until(() -> sim.nodes().stream().anyMatch(SimNode::isLeading));
        return sim.nodes().stream().filter(SimNode::isLeading).findFirst().orElseThrow();
    }

    /** Returns the followers in ID order. */
    List<SimNode> followers() {
        SimNode leader = leader();
        return sim.nodes().stream().filter(node -> node != leader).toList();
    }

    void run(int ms) {
        sim.clock().runUntil(sim.clock().nowMs() + ms);
    }

    void until(BooleanSupplier condition) {
        long deadlineMs = sim.clock().nowMs() + TIMEOUT_MS;
        while (!condition.getAsBoolean()) {
            if (sim.clock().nowMs() > deadlineMs) {
                throw new SimFailure("Liveness", "the scenario's condition was never met: " + sim.nodes());
            }
            run(1);
        }
    }

    /** Waits until a server is in the given window. */
    void until(FaultWindow window, SimNode node) {
        until(() -> node.isUp() && window.isNow(node));
    }

    void partition(SimNode node) {
        others(node, other -> network().cut(node.index(), other.index()));
    }

    void heal(SimNode node) {
        others(node, other -> network().heal(node.index(), other.index()));
    }

    private void others(SimNode node, Consumer<SimNode> action) {
        sim.nodes().stream().filter(Predicate.not(node::equals)).forEach(action);
    }

    /** Cuts the power of all these servers at once, and restarts them. */
    void powerCut(List<SimNode> victims) {
        victims.forEach(SimNode::crashIfUp);
        run(50);
        victims.forEach(SimNode::start);
    }

    /** Crashes a server and restarts it after a delay, so that it must synchronize. */
    void restartAfter(SimNode node, int ms) {
        node.crashIfUp();
        run(ms);
        node.start();
    }

    /** Partitions the leader while it has proposals that no other server has, and waits for a new leader to commit. */
    SimNode leaderWithTail() {
        SimNode leader = leader();
        followers().forEach(other -> network().stall(leader.index(), other.index()));
        run(400);
        partition(leader);
        until(() -> sim.nodes().stream().anyMatch(node -> node != leader && node.isLeading()));
        run(500);
        return leader;
    }
}
