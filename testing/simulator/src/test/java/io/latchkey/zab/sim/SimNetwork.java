package io.latchkey.zab.sim;

import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * TCP-like links: at most one between two servers, ordered, and lossy only on a reset. Each side notices a reset after
 * its own delay or, if the link is half-open, only when a new link comes up. Until then, some frames in flight still
 * arrive. A direction can stall, which holds its frames. A partitioned pair cannot connect.
 */
final class SimNetwork {
    /** A server's end of the network. */
    interface End {
        boolean isUp();

        /** Returns whether the two servers have a protocol version in common. */
        boolean isCompatibleWith(int peer);

        void onLinkUp(int peer, long link);

        void onLinkDown(int peer, long link);
    }

    private static final long NO_LINK = -1;
    private static final int BURST = 10; // messages

    /** One direction of a link. */
    private final class Direction {
        final int from;
        final int to;
        final ArrayDeque<Runnable> held = new ArrayDeque<>();
        boolean stalled;
        long seen = NO_LINK; // the link that the sender considers current
        long upAt; // when the receiver learns of the current link
        long lastAt; // when the last frame arrives
        long lastNoticeAt; // when the sender gets its last link notification
        long dying = NO_LINK; // the link that was reset last, whose frames in flight still arrive
        long dyingUntil; // until then

        final SimRandom random;

        Direction(int from, int to, SimRandom random) {
            this.from = from;
            this.to = to;
            this.random = random;
        }

        boolean carries(long number) {
            return link[from][to] == number || (dying == number && clock.nowMs() <= dyingUntil);
        }
    }

    private final SimClock clock;
    private final RareStates states;
    private final End[] ends;
    private final Direction[][] directions;
    private final long[][] link; // the current link number of each pair; increases with each reset and connect
    private final boolean[][] connected;
    private final boolean[][] cut;
    private int delayMaxMs = 10;
    private int noticeMaxMs = 20;

    SimNetwork(SimClock clock, long seed, RareStates states, End[] ends) {
        this.clock = clock;
        this.states = states;
        this.ends = ends;
        int n = ends.length;
        directions = new Direction[n][n];
        link = new long[n][n];
        connected = new boolean[n][n];
        cut = new boolean[n][n];
        for (int a = 0; a < n; a++) {
            for (int b = 0; b < n; b++) {
                directions[a][b] = new Direction(a, b, SimRandom.of(seed, SimRandom.Of.NETWORK, a * 16L + b));
            }
        }
    }

    void setDelays(int delayMax, int noticeMax) {
        delayMaxMs = delayMax;
        noticeMaxMs = noticeMax;
    }

    /** Sends on the link that the sender considers current. If that link is closed, nothing arrives. */
    void send(int from, int to, long number, Runnable deliver) {
        Direction direction = directions[from][to];
        if (direction.seen != number) {
            return;
        }
        long earliest = clock.nowMs() + 1 + direction.random.below(delayMaxMs);
        long at = Math.max(earliest, Math.max(direction.lastAt, direction.upAt + 1));
        direction.lastAt = at;
        Runnable arrival = () -> {
            if (direction.carries(number) && ends[to].isUp() && directions[to][from].seen == number) {
                states.sawIf(direction.seen != number, RareState.LINK_OLD_TAIL);
                deliver.run();
            }
        };
        clock.after(at - clock.nowMs(), () -> {
            if (direction.stalled || !direction.held.isEmpty()) {
                direction.held.add(arrival);
            } else {
                arrival.run();
            }
        });
    }

    void connectSoon(int a, int b) {
        clock.after(directions[a][b].random.between(1, 2 * noticeMaxMs), () -> connect(a, b));
    }

    private void connect(int a, int b) {
        if (a == b || connected[a][b] || cut[a][b] || !ends[a].isUp() || !ends[b].isUp()) {
            return;
        }
        if (!ends[a].isCompatibleWith(b)) {
            states.saw(RareState.VERSION_REFUSED);
            return;
        }
        long number = renew(a, b);
        connected[a][b] = true;
        connected[b][a] = true;
        noticeLate(a, b);
        noticeLate(b, a);
        noticeUp(a, b, number);
        noticeUp(b, a, number);
    }

    /** A side that was never notified that its old link closed learns of it when the new link comes up. */
    private void noticeLate(int side, int peer) {
        Direction direction = directions[side][peer];
        if (direction.seen != NO_LINK && direction.lastNoticeAt <= clock.nowMs()) {
            states.saw(RareState.LINK_HALF_OPEN);
        }
        noticeDown(side, peer);
    }

    private long renew(int a, int b) {
        long number = link[a][b] + 1;
        link[a][b] = number;
        link[b][a] = number;
        return number;
    }

    /** Breaks the link. It reconnects unless the pair is partitioned. */
    void reset(int a, int b) {
        if (disconnect(a, b)) {
            noticeDown(a, b);
            noticeDown(b, a);
        }
        connectSoon(a, b);
    }

    /** Breaks the link and prevents reconnection, but notifies only one end. The other end's frames are lost. */
    void halfOpen(int notified, int unaware) {
        refuse(notified, unaware);
        if (disconnect(notified, unaware)) {
            noticeDown(notified, unaware);
        }
    }

    private boolean disconnect(int a, int b) {
        if (!connected[a][b]) {
            return false;
        }
        breakDirection(directions[a][b]);
        breakDirection(directions[b][a]);
        renew(a, b);
        connected[a][b] = false;
        connected[b][a] = false;
        return true;
    }

    /** Some frames in flight still arrive, unless they follow frames that are lost in a stall. */
    private void breakDirection(Direction direction) {
        boolean flows = !direction.stalled && direction.held.isEmpty();
        direction.dying = flows ? link[direction.from][direction.to] : NO_LINK;
        direction.dyingUntil = clock.nowMs() + direction.random.below(delayMaxMs) - delayMaxMs / 2;
        if (!direction.held.isEmpty()) {
            direction.held.clear();
            direction.dying = NO_LINK; // frames after a lost frame are lost too
        }
    }

    /** Prevents new connections between two servers. An existing link stays up. */
    void refuse(int a, int b) {
        cut[a][b] = true;
        cut[b][a] = true;
    }

    void cut(int a, int b) {
        refuse(a, b);
        reset(a, b);
    }

    void stall(int from, int to) {
        directions[from][to].stalled = true;
    }

    /** Ends all partitions and stalls between two servers. */
    void heal(int a, int b) {
        cut[a][b] = false;
        cut[b][a] = false;
        flow(a, b);
        flow(b, a);
        connectSoon(a, b);
    }

    /** Ends a stall. */
    void flow(int from, int to) {
        Direction direction = directions[from][to];
        direction.stalled = false;
        states.sawIf(direction.held.size() >= BURST, RareState.LINK_BURST);
        while (!direction.held.isEmpty()) {
            direction.held.remove().run();
        }
    }

    /** Called before a machine loses power. Its peers are not notified until it returns. */
    void losePower(int node) {
        for (int peer = 0; peer < ends.length; peer++) {
            if (peer != node) {
                disconnect(node, peer);
            }
        }
    }

    /** Called when a process has crashed, which also discards its view of its links. */
    void onCrash(int node) {
        for (int peer = 0; peer < ends.length; peer++) {
            if (peer != node) {
                reset(node, peer);
                directions[node][peer].seen = NO_LINK;
            }
        }
    }

    void onStart(int node) {
        for (int peer = 0; peer < ends.length; peer++) {
            if (peer != node) {
                connectSoon(node, peer);
            }
        }
    }

    private void noticeUp(int side, int peer, long number) {
        long at = noticeAt(side, peer);
        directions[peer][side].upAt = at;
        clock.after(at - clock.nowMs(), () -> {
            if (ends[side].isUp() && link[side][peer] == number && directions[side][peer].seen == NO_LINK) {
                directions[side][peer].seen = number;
                ends[side].onLinkUp(peer, number);
            }
        });
    }

    private void noticeDown(int side, int peer) {
        Direction direction = directions[side][peer];
        long oldLink = direction.seen;
        long at = noticeAt(side, peer);
        clock.after(at - clock.nowMs(), () -> {
            // a side that was never notified of the link is not notified of its end either
            if (ends[side].isUp() && oldLink != NO_LINK && direction.seen == oldLink) {
                direction.seen = NO_LINK;
                ends[side].onLinkDown(peer, oldLink);
            }
        });
    }

    private long noticeAt(int side, int peer) {
        Direction direction = directions[side][peer];
        long at = Math.max(clock.nowMs() + direction.random.below(noticeMaxMs), direction.lastNoticeAt + 1);
        direction.lastNoticeAt = at;
        return at;
    }

    @Override
    public String toString() {
        return Arrays.deepToString(link);
    }
}
