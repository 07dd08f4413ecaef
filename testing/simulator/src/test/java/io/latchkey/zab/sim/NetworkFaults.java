package io.latchkey.zab.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/** Network faults. */
final class NetworkFaults {
    private NetworkFaults() {}

    /** Two different nodes. */
    private record Pair(SimNode a, SimNode b) {
        static Pair any(FaultInjection s) {
            List<SimNode> shuffled = s.shuffled();
            return new Pair(shuffled.get(0), shuffled.get(1));
        }
    }

    static void reset(FaultInjection s) {
        Pair pair = Pair.any(s);
        s.network().reset(pair.a.index(), pair.b.index());
    }

    static void cutPair(FaultInjection s) {
        Pair pair = Pair.any(s);
        cut(s, pair.a, pair.b, s.durationMs());
    }

    private static void cut(FaultInjection s, SimNode a, SimNode b, int durationMs) {
        s.network().cut(a.index(), b.index());
        s.later(durationMs, () -> s.network().heal(a.index(), b.index()));
    }

    static void halfOpen(FaultInjection s) {
        Pair pair = Pair.any(s);
        s.network().halfOpen(pair.a.index(), pair.b.index());
        s.later(s.durationMs(), () -> s.network().heal(pair.a.index(), pair.b.index()));
    }

    static void refuse(FaultInjection s) {
        Pair pair = Pair.any(s);
        s.network().refuse(pair.a.index(), pair.b.index());
        int durationMs = s.durationMs();
        if (s.random().oneIn(2)) {
            s.later(s.random().between(1, durationMs), () -> s.network().reset(pair.a.index(), pair.b.index()));
        }
        s.later(durationMs, () -> s.network().heal(pair.a.index(), pair.b.index()));
    }

    static void isolate(FaultInjection s) {
        List<SimNode> shuffled = s.shuffled();
        int minority = s.random().between(1, (shuffled.size() - 1) / 2);
        partition(s, shuffled, (a, b) -> (shuffled.indexOf(a) < minority) == (shuffled.indexOf(b) < minority));
    }

    static void isolateLeader(FaultInjection s) {
        SimNode leader = s.leader();
        if (leader != null) {
            partition(s, s.nodes(), (a, b) -> a != leader && b != leader);
        }
    }

    static void bridge(FaultInjection s) {
        List<SimNode> shuffled = s.shuffled();
        SimNode bridge = shuffled.get(0);
        int half = (shuffled.size() + 1) / 2;
        partition(
                s,
                shuffled,
                (a, b) -> a == bridge || b == bridge || (shuffled.indexOf(a) < half) == (shuffled.indexOf(b) < half));
    }

    static void ring(FaultInjection s) {
        List<SimNode> ring = s.shuffled();
        partition(s, ring, (a, b) -> {
            int apart = Math.abs(ring.indexOf(a) - ring.indexOf(b));
            return apart == 1 || apart == ring.size() - 1;
        });
    }

    /** Temporarily cuts the links between all pairs that must not reach each other. */
    private static void partition(FaultInjection s, List<SimNode> nodes, BiPredicate<SimNode, SimNode> canReach) {
        int durationMs = s.durationMs();
        for (SimNode a : nodes) {
            for (SimNode b : nodes) {
                if (a.index() < b.index() && !canReach.test(a, b)) {
                    cut(s, a, b, durationMs);
                }
            }
        }
    }

    private static void stall(FaultInjection s, SimNode from, SimNode to, int durationMs) {
        s.network().stall(from.index(), to.index());
        s.later(durationMs, () -> s.network().flow(from.index(), to.index()));
    }

    static void stallOneWay(FaultInjection s) {
        Pair pair = Pair.any(s);
        stall(s, pair.a, pair.b, s.durationMs());
    }

    static void stallNode(FaultInjection s) {
        SimNode node = s.any();
        for (SimNode other : s.nodes()) {
            if (other != node) {
                stall(s, node, other, s.durationMs());
                stall(s, other, node, s.durationMs());
            }
        }
    }

    static void deafen(FaultInjection s) {
        SimNode node = s.any();
        int durationMs = s.durationMs();
        s.nodes().stream().filter(other -> other != node).forEach(other -> stall(s, other, node, durationMs));
    }

    static void mute(FaultInjection s) {
        SimNode node = s.any();
        int durationMs = s.durationMs();
        s.nodes().stream().filter(other -> other != node).forEach(other -> stall(s, node, other, durationMs));
    }

    static void muteInSync(FaultInjection s) {
        FaultWindow window = s.random().of(FaultWindow.MESSAGE_WINDOWS);
        int durationMs = s.random().between(1_000, 6_000);
        s.whenSoon(
                window::isNow,
                node -> s.nodes().stream()
                        .filter(other -> other != node)
                        .forEach(other -> stall(s, node, other, durationMs)));
    }

    static void swizzle(FaultInjection s) {
        List<Pair> pairs = new ArrayList<>();
        for (SimNode from : s.shuffled()) {
            for (SimNode to : s.nodes()) {
                if (from != to && s.random().oneIn(2)) {
                    pairs.add(new Pair(from, to));
                }
            }
        }
        int clogMs = 0;
        for (Pair pair : pairs) {
            clogMs += s.random().between(0, 40);
            s.later(clogMs, () -> s.network().stall(pair.a.index(), pair.b.index()));
        }
        int flowMs = clogMs + s.durationMs();
        while (!pairs.isEmpty()) {
            Pair pair = pairs.remove(s.random().below(pairs.size()));
            flowMs += s.random().between(0, 40);
            s.later(flowMs, () -> s.network().flow(pair.a.index(), pair.b.index()));
        }
    }

    static void cutClients(FaultInjection s) {
        List<SimNode> servers =
                s.shuffled().subList(0, s.random().between(1, s.nodes().size() - 1));
        List<SimClient> clients =
                s.sim().clientList().stream().filter(c -> s.random().oneIn(2)).toList();
        clients.forEach(client -> client.cutFrom(servers));
        List<SimLocker> lockers =
                s.sim().lockers().stream().filter(l -> s.random().oneIn(2)).toList();
        lockers.forEach(locker -> locker.process().cutFrom(servers));
        s.later(s.durationMs(), () -> {
            clients.forEach(client -> client.heal(s.nodes()));
            lockers.forEach(locker -> locker.process().heal(s.nodes()));
        });
    }
}
