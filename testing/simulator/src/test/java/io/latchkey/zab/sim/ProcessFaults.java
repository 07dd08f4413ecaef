package io.latchkey.zab.sim;

/** Process faults. */
final class ProcessFaults {
    private static final int DAY_MS = 86_400_000;

    private ProcessFaults() {}

    static void crash(FaultInjection s) {
        s.crash(s.any());
    }

    static void crashInDrain(FaultInjection s) {
        SimNode node = s.any();
        if (node.isUp()) {
            s.sim().stats().crashes++;
            node.crashAfterEffects(s.random().between(1, 12));
            s.later(s.random().between(1, 300) + s.durationMs(), () -> {
                node.crashAfterEffects(-1);
                if (!node.isUp()) {
                    node.start();
                }
            });
        }
    }

    static void crashLeader(FaultInjection s) {
        SimNode leader = s.leader();
        if (leader != null) {
            s.crash(leader);
        }
    }

    static void crashAll(FaultInjection s) {
        s.nodes().forEach(s::crash);
    }

    static void bounceAll(FaultInjection s) {
        for (SimNode node : s.nodes()) {
            if (node.isUp()) {
                s.sim().stats().crashes++;
                node.crash();
                s.restart(node, s.random().between(1, 20));
            }
        }
    }

    static void crashInRecovery(FaultInjection s) {
        SimNode node = s.any();
        if (node.isUp()) {
            s.sim().stats().crashes++;
            node.crash();
            startAndCrash(s, node, s.random().between(1, 5));
        }
    }

    private static void startAndCrash(FaultInjection s, SimNode node, int times) {
        s.later(s.random().between(1, 60), () -> {
            if (node.isUp()) {
                return;
            }
            if (times > 0) {
                s.sim().stats().crashes++;
                node.crashAfterEffects(s.random().between(1, 4));
            }
            node.start();
            if (times > 0) {
                s.later(s.random().between(1, 60), () -> {
                    if (node.isUp()) {
                        node.crash();
                    }
                    startAndCrash(s, node, times - 1);
                });
            }
        });
    }

    static void crashInWrite(FaultInjection s) {
        s.whenSoon(
                s.random().of(FaultWindow.WRITE_WINDOWS)::isNow,
                node -> s.later(s.random().between(0, 8), () -> s.crash(node)));
    }

    static void powerCut(FaultInjection s) {
        SimNode node = s.any();
        if (node.isUp()) {
            s.sim().stats().crashes++;
            s.network().losePower(node.index());
            node.crash();
            s.restart(node, s.durationMs());
        }
    }

    static void pause(FaultInjection s) {
        SimNode node = s.any();
        node.pause();
        s.later(s.durationMs(), node::resume);
    }

    static void pauseLeader(FaultInjection s) {
        SimNode leader = s.leader();
        if (leader != null) {
            int timeoutMs = leader.config().syncLimitTicks() * SimNode.TICK_MS;
            leader.pause();
            s.later(timeoutMs + s.random().between(-80, 80), leader::resume);
        }
    }

    static void stepClock(FaultInjection s) {
        SimNode node = s.any();
        int ms = s.random().between(-DAY_MS, DAY_MS);
        s.sim().rareStates().sawIf(ms < 0 && node.isLeading(), RareState.CLOCK_STEPPED_BACK);
        node.wallClock().step(ms);
    }
}
