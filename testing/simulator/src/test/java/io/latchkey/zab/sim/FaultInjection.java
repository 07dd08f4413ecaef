package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The context of one injected fault: it selects the victims and schedules their recovery. */
final class FaultInjection {
    private static final int TRIES = 1_000;

    private final Simulation sim;
    private final FaultInjector injector;
    private final SimRandom random;

    FaultInjection(Simulation sim, FaultInjector injector, SimRandom random) {
        this.sim = sim;
        this.injector = injector;
        this.random = random;
    }

    Simulation sim() {
        return sim;
    }

    SimNetwork network() {
        return sim.network();
    }

    SimRandom random() {
        return random;
    }

    List<SimNode> nodes() {
        return sim.nodes();
    }

    SimNode any() {
        return random.of(sim.nodes());
    }

    /** Returns all servers in random order. */
    List<SimNode> shuffled() {
        List<SimNode> rest = new ArrayList<>(sim.nodes());
        List<SimNode> shuffled = new ArrayList<>();
        while (!rest.isEmpty()) {
            shuffled.add(rest.remove(random.below(rest.size())));
        }
        return shuffled;
    }

    @Nullable
    SimNode leader() {
        for (SimNode node : sim.nodes()) {
            if (node.isLeading()) {
                return node;
            }
        }
        return null;
    }

    /** Returns a random fault duration: usually short, occasionally long. */
    int durationMs() {
        if (sim.setup().profile() == FaultProfile.FLAPPING) {
            return random.between(1, 120);
        }
        return random.oneIn(4) ? random.between(300, 4000) : random.between(5, 400);
    }

    /** Returns whether the fault phase has ended. */
    boolean hasEnded() {
        return injector.hasEnded();
    }

    /** Schedules an action, unless the fault phase ends first, which heals everything. */
    void later(int ms, Runnable action) {
        sim.clock().after(ms, () -> {
            if (!injector.hasEnded()) {
                action.run();
            }
        });
    }

    /** Applies a fault to the first server that meets the condition within the next few seconds. */
    void whenSoon(Predicate<SimNode> condition, Consumer<SimNode> inject) {
        whenSoon(condition, inject, TRIES);
    }

    private void whenSoon(Predicate<SimNode> condition, Consumer<SimNode> inject, int tries) {
        for (SimNode node : shuffled()) {
            if (node.isUp() && condition.test(node)) {
                inject.accept(node);
                return;
            }
        }
        if (tries > 0) {
            later(random.between(1, 3), () -> whenSoon(condition, inject, tries - 1));
        }
    }

    void crash(SimNode node) {
        if (node.isUp()) {
            sim.stats().crashes++;
            node.crash();
            restart(node, durationMs());
        }
    }

    void restart(SimNode node, int afterMs) {
        later(afterMs, () -> {
            if (!node.isUp()) {
                node.start();
            }
        });
    }
}
