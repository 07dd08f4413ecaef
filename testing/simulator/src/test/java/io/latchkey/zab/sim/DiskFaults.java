package io.latchkey.zab.sim;

/** What can happen to a disk. */
final class DiskFaults {
    private static final int SYNC_MAX_MS = 10;

    private DiskFaults() {}

    static void slow(FaultInjection s) {
        int slowness = s.dice().oneIn(3) ? s.dice().between(10, 60) : s.dice().between(2, 8);
        slow(s, slowness, s.dice().between(1, 20));
    }

    static void crawl(FaultInjection s) {
        slow(s, s.dice().between(60, 1000), s.dice().between(1, 5));
    }

    private static void slow(FaultInjection s, int slowness, int syncMaxMs) {
        SimNode node = s.any();
        node.disk().queue().setSpeed(slowness, syncMaxMs);
        s.later(s.whileMs(), () -> node.disk().queue().setSpeed(1, SYNC_MAX_MS));
    }

    static void failSync(FaultInjection s) {
        SimNode node = s.any();
        node.disk().queue().failNextSync();
        s.restart(node, s.whileMs());
    }

    static void fill(FaultInjection s) {
        SimNode node = s.any();
        node.disk().queue().setFull(true);
        int whileMs = s.whileMs();
        s.later(whileMs, () -> node.disk().queue().setFull(false));
        s.restart(node, s.dice().between(1, whileMs)); // too early: it fails again
        s.restart(node, whileMs + s.dice().between(1, 100));
    }
}
