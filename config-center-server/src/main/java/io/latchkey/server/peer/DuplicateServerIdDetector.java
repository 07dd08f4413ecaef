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
 * Notices when two servers bear one id: somebody comes under the id of a server that is linked and alive, again and
 * again. Once or twice is usual: both servers have dialed, or one has lost its end of the link and the other does not
 * know yet. Belongs to the loop of the links, but for {@link #found}.
 */
final class DuplicateServerIdDetector {
    private static final int MEETINGS_MIN = 3;
    /** In a row. They last longer than a link whose other end is gone. */
    private static final int REFUSALS_MIN = 20;

    private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int self;
    private final RateLimitedLogger log;
    private final LongSupplier nanoClock;
    private final ActiveAlerts attention = new ActiveAlerts();
    private final Map<Integer, Meetings> met = new HashMap<>();
    private final Map<Integer, Integer> refusals = new HashMap<>();

    /** Of those who come under one id. */
    private static final class Meetings {
        private int count;
        private long lastNanos;
        /** Who was turned away last, until the server that is linked shows that it is alive. */
        private @Nullable String turnedAway;
    }

    DuplicateServerIdDetector(int self, RateLimitedLogger log, LongSupplier nanoClock) {
        this.self = self;
        this.log = log;
        this.nanoClock = nanoClock;
    }

    /** What people should know of it. Any thread. */
    List<String> found() {
        return attention.now();
    }

    private Meetings of(int id) {
        return met.computeIfAbsent(id, ignored -> new Meetings());
    }

    /** Somebody was turned away since there is a link to that id. */
    void turnedAway(int id, String from) {
        of(id).turnedAway = from;
    }

    /** The server that is linked has said something. */
    void alive(int id, String at) {
        Meetings meetings = met.get(id);
        if (meetings != null && meetings.turnedAway != null) {
            String from = meetings.turnedAway;
            meetings.turnedAway = null;
            meet(id, from, at);
        }
    }

    /** The link is down, so whoever was turned away may have been the same server. */
    void lost(int id) {
        of(id).turnedAway = null;
    }

    /** Somebody has come under the id of a server that is linked. */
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

    /** Another server has refused this one since it has a link to this id. */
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
