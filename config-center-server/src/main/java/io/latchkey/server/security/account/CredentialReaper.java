package io.latchkey.server.security.account;

import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.TokenLineage;
import io.latchkey.zab.runtime.ZabServer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends expired tokens, and browser sessions that are too old or idle. The leader does this in a transaction, so that
 * all servers agree regardless of their clocks and everything that depends on the credential ends with it. Confined to
 * the event loop.
 */
public final class CredentialReaper {
    private static final Logger log = LoggerFactory.getLogger(CredentialReaper.class);
    private static final long LOOK_MS = TimeUnit.SECONDS.toMillis(3);

    private final LocalTreeView view;
    private final AccessStore access = new AccessStore();
    private final AccessWriter writer;
    private final Limits limits;
    private final SteadyTime time;
    private boolean ending;

    /**
     * Credential lifetimes.
     *
     * @param idleMs the idle timeout of a browser session, or 0 for none
     * @param unseenDays see {@link TokenLifetimePolicy}
     */
    public record Limits(long idleMs, int unseenDays) {}

    /**
     * Nothing expires until {@link #look} is called.
     *
     * @param wallMs the wall clock, in epoch milliseconds
     * @param nanos a clock like {@link System#nanoTime}
     */
    public CredentialReaper(LocalTreeView view, Limits limits, LongSupplier wallMs, LongSupplier nanos) {
        this(view, limits, new SteadyTime(wallMs, nanos, new ActiveAlerts()));
    }

    private CredentialReaper(LocalTreeView view, Limits limits, SteadyTime time) {
        this.view = view;
        this.writer = new AccessWriter(view);
        this.limits = limits;
        this.time = time;
    }

    /**
     * Calls {@link #look} every few seconds on the given event loop, until Vert.x closes.
     *
     * @param attention receives an alert when the clock jumps
     */
    public static void end(Vertx vertx, Context loop, ZabServer engine, Limits limits, ActiveAlerts attention) {
        LocalTreeView view = LocalTreeView.attach(loop, engine);
        view.setEager(false);
        CredentialReaper overdue =
                new CredentialReaper(view, limits, new SteadyTime(WallClock::nowMs, System::nanoTime, attention));
        vertx.setPeriodic(LOOK_MS, timer -> overdue.look());
    }

    private boolean isAnyOverdue(long nowMs) {
        AccessPolicy rights = access.of(view.tree());
        TokenLineage families = new TokenLineage(rights);
        return rights.tokens().stream().anyMatch(token -> token.isOld(nowMs))
                || !families.due(nowMs, limits.unseenDays()).isEmpty()
                || !families.neverSeen().isEmpty()
                || !AccessStore.overdueSessions(view.tree(), nowMs, limits.idleMs(), 1)
                        .isEmpty();
    }

    /** Ends all expired credentials if this server is the leader. */
    public Future<?> look() {
        long nowMs = time.nowMs();
        view.catchUp();
        if (ending || !view.state().serving() || !view.state().leading() || !isAnyOverdue(nowMs)) {
            return Future.succeededFuture();
        }
        ending = true;
        return writer.perform(RequestAttribution.SERVER, change -> change.endOverdue(nowMs, limits))
                .onComplete(done -> {
                    ending = false;
                    if (done.failed()) {
                        log.warn(
                                "cannot revoke expired tokens; will retry: {}",
                                done.cause().toString());
                    }
                });
    }

    /**
     * A wall clock that filters out jumps, because one server decides expiry for the whole cluster. After a jump, it
     * keeps to the previous time for a day, so that an operator can correct the clock. Confined to one thread.
     */
    static final class SteadyTime {
        private static final Logger log = LoggerFactory.getLogger(SteadyTime.class);
        private static final String TROUBLE = "clock";
        private static final long STEP_MS_MAX = TimeUnit.MINUTES.toMillis(1);
        private static final long DOUBTED_MS = TimeUnit.DAYS.toMillis(1);

        private final LongSupplier wallMs;
        private final LongSupplier nanos;
        private final ActiveAlerts attention;
        /** Wall-clock time minus monotonic time. */
        private long offsetMs;

        private boolean doubts;
        private long doubtsSinceMs;

        /**
         * Assumes that the current wall-clock time is correct.
         *
         * @param wallMs the wall clock, in epoch milliseconds
         * @param nanos a monotonic clock with an arbitrary origin
         * @param attention holds an alert while a jump is being ignored
         */
        SteadyTime(LongSupplier wallMs, LongSupplier nanos, ActiveAlerts attention) {
            this.attention = attention;
            this.wallMs = wallMs;
            this.nanos = nanos;
            offsetMs = wallMs.getAsLong() - elapsedMs();
        }

        private long elapsedMs() {
            return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
        }

        /** Must be called frequently, because a jump is detected only relative to the previous call. */
        long nowMs() {
            long elapsedMs = elapsedMs();
            long offsetNowMs = wallMs.getAsLong() - elapsedMs;
            long jumpMs = offsetNowMs - offsetMs;
            if (Math.abs(jumpMs) <= STEP_MS_MAX) {
                believe(offsetNowMs);
            } else if (!doubts) {
                doubts = true;
                doubtsSinceMs = elapsedMs;
                String what = "this server's clock jumped by " + TimeUnit.MILLISECONDS.toSeconds(jumpMs)
                        + " s; token expiry ignores the jump for one day. Correct the clock if it is wrong";
                attention.lasts(TROUBLE, what);
                log.warn("{}", what);
            } else if (elapsedMs - doubtsSinceMs >= DOUBTED_MS) {
                believe(offsetNowMs);
            }
            return elapsedMs + offsetMs;
        }

        private void believe(long offsetNowMs) {
            offsetMs = offsetNowMs;
            if (doubts) {
                doubts = false;
                attention.over(TROUBLE);
            }
        }
    }
}
