package io.latchkey.server.peer;

import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.RateLimitedLogger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects two servers with the same ID, from repeated connections under the ID of a linked, live server. One or two are
 * normal: both servers may dial, or one may have lost its end of the link before the other notices. Confined to the
 * event loop of the links, except for {@link #alerts}.
 */
final class DuplicateServerIdDetector {
    private static final int CONFLICTS_MIN = 3;
    /** The number of consecutive rejections, which together outlast a half-open link. */
    private static final int REJECTIONS_MIN = 20;

    private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int self;
    private final RateLimitedLogger log;
    private final LongSupplier nanoClock;
    private final ActiveAlerts activeAlerts = new ActiveAlerts();
    private final Map<Integer, Conflicts> conflicts = new HashMap<>();
    private final Map<Integer, Integer> rejections = new HashMap<>();

    /** The conflicts recorded for one ID. */
    private static final class Conflicts {
        private int count;
        private long lastNanos;
        /** The last rejected address, pending evidence that the linked server is alive. */
        private @Nullable String rejected;
    }

    DuplicateServerIdDetector(int self, RateLimitedLogger log, LongSupplier nanoClock) {
        this.self = self;
        this.log = log;
        this.nanoClock = nanoClock;
    }

    /** Returns the alerts. Thread-safe. */
    List<String> alerts() {
        return activeAlerts.active();
    }

    private Conflicts of(int id) {
        return conflicts.computeIfAbsent(id, ignored -> new Conflicts());
    }

    /** Records a connection rejected because a link to that ID exists. */
    void rejected(int id, String from) {
        of(id).rejected = from;
    }

    /** Records a message from the linked server. */
    void alive(int id, String at) {
        Conflicts recentConflicts = conflicts.get(id);
        if (recentConflicts != null && recentConflicts.rejected != null) {
            String from = recentConflicts.rejected;
            recentConflicts.rejected = null;
            recordConflict(id, from, at);
        }
    }

    /** The link is down, so the rejected connection may have come from the same server. */
    void lost(int id) {
        of(id).rejected = null;
    }

    /** Records a connection under the ID of a linked server. */
    void recordConflict(int id, String from, String at) {
        Conflicts conflicts = of(id);
        long now = nanoClock.getAsLong();
        conflicts.count = now - conflicts.lastNanos > FORGET_NANOS ? 1 : conflicts.count + 1;
        conflicts.lastNanos = now;
        if (conflicts.count >= CONFLICTS_MIN) {
            report(
                    id,
                    "two servers use ID " + id + ", at " + at + " and " + from + "; each server must have a unique ID");
        }
    }

    /** Records that another server rejected this one because it already has a link to this ID. */
    void rejectedBy(int server) {
        if (rejections.merge(server, 1, Integer::sum) >= REJECTIONS_MIN) {
            report(
                    self,
                    "server " + server + " rejects this server because it is connected to another server with ID "
                            + self + "; each server must have a unique ID");
        }
    }

    void linkedTo(int server) {
        rejections.remove(server);
    }

    private void report(int id, String what) {
        activeAlerts.raiseTransient("id " + id, what);
        log.warn("id " + id, what);
    }
}
