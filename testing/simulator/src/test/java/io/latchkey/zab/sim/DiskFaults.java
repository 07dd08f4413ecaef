package io.latchkey.zab.sim;

/** Disk faults. */
final class DiskFaults {
    private static final int SYNC_MAX_MS = 10;

    private DiskFaults() {}

    static void slow(FaultInjection s) {
        int slowness =
                s.random().oneIn(3) ? s.random().between(10, 60) : s.random().between(2, 8);
        slow(s, slowness, s.random().between(1, 20));
    }

    static void crawl(FaultInjection s) {
        slow(s, s.random().between(60, 1000), s.random().between(1, 5));
    }

    private static void slow(FaultInjection s, int slowness, int syncMaxMs) {
        SimNode node = s.any();
        node.disk().queue().setSpeed(slowness, syncMaxMs);
        s.later(s.durationMs(), () -> node.disk().queue().setSpeed(1, SYNC_MAX_MS));
    }

    static void failSync(FaultInjection s) {
        SimNode node = s.any();
        node.disk().queue().failNextSync();
        s.restart(node, s.durationMs());
    }

    static void fill(FaultInjection s) {
        SimNode node = s.any();
        node.disk().queue().setFull(true);
        int durationMs = s.durationMs();
        s.later(durationMs, () -> node.disk().queue().setFull(false));
        s.restart(node, s.random().between(1, durationMs)); // the disk is still full, so this start fails
        s.restart(node, durationMs + s.random().between(1, 100));
    }
}
