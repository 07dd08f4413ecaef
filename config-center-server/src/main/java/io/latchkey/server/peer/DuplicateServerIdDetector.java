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
 * event loop of the links, except for {@link #found}.
 */
final class DuplicateServerIdDetector {
    private static final int MEETINGS_MIN = 3;
    /** The number of consecutive rejections, which together outlast a half-open link. */
    private static final int REFUSALS_MIN = 20;

    private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int self;
    private final RateLimitedLogger log;
    private final LongSupplier nanoClock;
    private final ActiveAlerts attention = new ActiveAlerts();
    private final Map<Integer, Meetings> met = new HashMap<>();
    private final Map<Integer, Integer> refusals = new HashMap<>();

    /** The conflicts recorded for one ID. */
    private static final class Meetings {
        private int count;
        private long lastNanos;
        /** The last rejected address, pending evidence that the linked server is alive. */
        private @Nullable String turnedAway;
    }

    DuplicateServerIdDetector(int self, RateLimitedLogger log, LongSupplier nanoClock) {
        this.self = self;
        this.log = log;
        this.nanoClock = nanoClock;
    }

    /** Returns the alerts. Thread-safe. */
    List<String> found() {
        return attention.now();
    }

    private Meetings of(int id) {
        return met.computeIfAbsent(id, ignored -> new Meetings());
    }

    /** Records a connection rejected because a link to that ID exists. */
    void turnedAway(int id, String from) {
        of(id).turnedAway = from;
    }

    /** Records a message from the linked server. */
    void alive(int id, String at) {
        Meetings meetings = met.get(id);
        if (meetings != null && meetings.turnedAway != null) {
            String from = meetings.turnedAway;
            meetings.turnedAway = null;
            meet(id, from, at);
        }
    }

    /** The link is down, so the rejected connection may have come from the same server. */
    void lost(int id) {
        of(id).turnedAway = null;
    }

    /** Records a connection under the ID of a linked server. */
    void meet(int id, String from, String at) {
        Meetings meetings = of(id);
        long now = nanoClock.getAsLong();
        meetings.count = now - meetings.lastNanos > FORGET_NANOS ? 1 : meetings.count + 1;
        meetings.lastNanos = now;
        if (meetings.count >= MEETINGS_MIN) {
            tell(
                    id,
                    "two servers use ID " + id + ", at " + at + " and " + from + "; each server must have a unique ID");
        }
    }

    /** Records that another server rejected this one because it already has a link to this ID. */
    void refusedBy(int server) {
        if (refusals.merge(server, 1, Integer::sum) >= REFUSALS_MIN) {
            tell(
                    self,
                    "server " + server + " rejects this server because it is connected to another server with ID "
                            + self + "; each server must have a unique ID");
        }
    }

    void linkedTo(int server) {
        refusals.remove(server);
    }

    private void tell(int id, String what) {
        attention.happens("id " + id, what);
        log.warn("id " + id, what);
    }
}
