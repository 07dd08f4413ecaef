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
 * An ensemble in which nothing goes wrong but what a story says, with clients that ask for this and that. At the end of
 * the story everything must come good, as at the end of any run.
 */
final class Scenario {
    private static final Setup THREE_SERVERS = new Setup(1, 3, FaultProfile.MIXED);
    private static final int SEEDS_MIN = 4;
    private static final int SEEDS_MAX = 40; // for a mistake that shows with some seeds only
    private static final int PATIENCE_MS = 10_000;

    private final Simulation sim;

    private Scenario(Setup setup, Mutation mistake) {
        Plan plan = new Plan(setup, 0, List.of(), List.of(0, 1, 2, 3, 4, 5), List.of(), Integer.MAX_VALUE);
        sim = new Simulation(plan, mistake, false);
        sim.start();
        until(() -> sim.nodes().stream().allMatch(SimNode::isServing));
        run(500);
    }

    /** The story ends well, and with the mistake it does not: a checker, or an invariant that says so, tells. */
    static void holds(Consumer<Scenario> story, Mutations mistake, String... by) {
        holds(THREE_SERVERS, story, mistake, by);
    }

    static void holds(Setup setup, Consumer<Scenario> story, Mutations mistake, String... by) {
        holds(setup, story, mistake::plant, by);
    }

    static void holds(Setup setup, Consumer<Scenario> story, Supplier<Mutation> mistake, String... by) {
        check(setup, story, seed -> play(setup.withSeed(seed), story, mistake.get()), by);
    }

    /** The same for a bug in source code. The story is named, because the copy with the bug must load it again. */
    static void holds(Class<? extends Consumer<Scenario>> story, SourceMutation bug, String... by) {
        MutatedClassLoader loader = MutatedClassLoader.with(bug);
        check(
                THREE_SERVERS,
                newStory(story.getName()),
                seed -> {
                    String found = (String) loader.call(Scenario.class, "playHere", story.getName(), seed);
                    return found.isEmpty() ? null : new Finding(Finding.Kind.CHECKER, found, found, 0);
                },
                by);
    }

    /** Returns what detected a violation, or an empty string. Called through {@link MutatedClassLoader}. */
    static String playHere(String story, long seed) {
        Finding finding = play(THREE_SERVERS.withSeed(seed), newStory(story), Mutation.NONE);
        return finding == null ? "" : finding.by();
    }

    @SuppressWarnings("unchecked")
    private static Consumer<Scenario> newStory(String className) {
        try {
            return (Consumer<Scenario>)
                    Class.forName(className).getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot create the story " + className, e);
        }
    }

    private static void check(
            Setup setup, Consumer<Scenario> story, LongFunction<@Nullable Finding> withBug, String... by) {
        boolean told = false;
        for (int i = 0; i < SEEDS_MIN || (i < SEEDS_MAX && !told); i++) {
            long seed = setup.seed() + i;
            Finding without = play(setup.withSeed(seed), story, Mutation.NONE);
            if (without != null) {
                throw new AssertionError("seed " + seed + " without the mistake: " + without);
            }
            Finding with = withBug.apply(seed);
            if (with != null && Arrays.stream(by).noneMatch(with.by()::contains)) {
                throw new AssertionError("seed " + seed + ", where " + List.of(by) + " should tell: " + with);
            }
            told |= with != null;
        }
        if (!told) {
            throw new AssertionError("the mistake was not told of by " + List.of(by));
        }
    }

    /** Null if it ends well. */
    private static @Nullable Finding play(Setup setup, Consumer<Scenario> story, Mutation mistake) {
        Scenario scenario;
        try {
            scenario = new Scenario(setup, mistake);
        } catch (RuntimeException | Error e) {
            return Finding.of(e, 0);
        }
        try {
            story.accept(scenario);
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

    /** Those that follow, in order of their ids. */
    List<SimNode> followers() {
        SimNode leader = leader();
        return sim.nodes().stream().filter(node -> node != leader).toList();
    }

    void run(int ms) {
        sim.clock().runUntil(sim.clock().nowMs() + ms);
    }

    void until(BooleanSupplier isSo) {
        long patienceMs = sim.clock().nowMs() + PATIENCE_MS;
        while (!isSo.getAsBoolean()) {
            if (sim.clock().nowMs() > patienceMs) {
                throw new SimFailure("Liveness", "what the story waits for never comes: " + sim.nodes());
            }
            run(1);
        }
    }

    /** Waits for a moment in the life of a node. */
    void until(FaultWindow moment, SimNode node) {
        until(() -> node.isUp() && moment.isNow(node));
    }

    void cutOff(SimNode node) {
        others(node, other -> network().cut(node.index(), other.index()));
    }

    void heal(SimNode node) {
        others(node, other -> network().heal(node.index(), other.index()));
    }

    private void others(SimNode node, Consumer<SimNode> action) {
        sim.nodes().stream().filter(Predicate.not(node::equals)).forEach(action);
    }

    /** The power of all of them goes at once, and comes back. */
    void powerCut(List<SimNode> victims) {
        victims.forEach(SimNode::crashIfUp);
        run(50);
        victims.forEach(SimNode::start);
    }

    /** It is away for so long, and then synchronized. */
    void away(SimNode node, int ms) {
        node.crashIfUp();
        run(ms);
        node.start();
    }

    /** A leader that nobody hears holds proposals that nobody else has; it comes back when others have gone on. */
    SimNode leaderWithTail() {
        SimNode leader = leader();
        followers().forEach(other -> network().stall(leader.index(), other.index()));
        run(400);
        cutOff(leader);
        until(() -> sim.nodes().stream().anyMatch(node -> node != leader && node.isLeading()));
        run(500);
        return leader;
    }
}
