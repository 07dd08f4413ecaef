package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One fault as it happens: whom it hits, and what is mended when. */
final class FaultInjection {
    private static final int TRIES = 1_000;

    private final Simulation sim;
    private final FaultInjector injector;
    private final SimRandom dice;

    FaultInjection(Simulation sim, FaultInjector injector, SimRandom dice) {
        this.sim = sim;
        this.injector = injector;
        this.dice = dice;
    }

    Simulation sim() {
        return sim;
    }

    SimNetwork network() {
        return sim.network();
    }

    SimRandom dice() {
        return dice;
    }

    List<SimNode> nodes() {
        return sim.nodes();
    }

    SimNode any() {
        return dice.of(sim.nodes());
    }

    /** All nodes, in any order. */
    List<SimNode> shuffled() {
        List<SimNode> rest = new ArrayList<>(sim.nodes());
        List<SimNode> shuffled = new ArrayList<>();
        while (!rest.isEmpty()) {
            shuffled.add(rest.remove(dice.below(rest.size())));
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

    /** How long it lasts: mostly short, at times long. */
    int whileMs() {
        if (sim.setup().profile() == FaultProfile.FLAPPING) {
            return dice.between(1, 120);
        }
        return dice.oneIn(4) ? dice.between(300, 4000) : dice.between(5, 400);
    }

    /** Whether the faults have ended meanwhile. */
    boolean hasEnded() {
        return injector.hasEnded();
    }

    /** Mends, unless the faults have ended before, which mends everything. */
    void later(int ms, Runnable mend) {
        sim.clock().after(ms, () -> {
            if (!injector.hasEnded()) {
                mend.run();
            }
        });
    }

    /** Hits the first node of which something is so, if that comes to be within some seconds. */
    void whenSoon(Predicate<SimNode> isSo, Consumer<SimNode> hit) {
        whenSoon(isSo, hit, TRIES);
    }

    private void whenSoon(Predicate<SimNode> isSo, Consumer<SimNode> hit, int tries) {
        for (SimNode node : shuffled()) {
            if (node.isUp() && isSo.test(node)) {
                hit.accept(node);
                return;
            }
        }
        if (tries > 0) {
            later(dice.between(1, 3), () -> whenSoon(isSo, hit, tries - 1));
        }
    }

    void crash(SimNode node) {
        if (node.isUp()) {
            sim.stats().crashes++;
            node.crash();
            restart(node, whileMs());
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
