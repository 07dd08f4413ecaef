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
 * Ends tokens that have expired, and sign-ins of browsers that are old or idle. The leader decides this with a
 * transaction. So all servers agree, whatever their clocks say, and everything ends that was begun with such a token or
 * sign-in. Loop only.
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
     * What lasts how long.
     *
     * @param idleMs after how long without use the sign-in of a browser ends; 0 for never
     * @param unseenDays as in {@link TokenLifetimePolicy}
     */
    public record Limits(long idleMs, int unseenDays) {}

    /**
     * Ends nothing until {@link #look} is called.
     *
     * @param wallMs time of day, in ms since 1970
     * @param nanos as {@link System#nanoTime}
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
     * Calls {@link #look} every few seconds on this loop, as long as Vert.x runs.
     *
     * @param attention is told when the clock has jumped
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

    /** Ends everything that is overdue, if this server leads. */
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
     * The time of day without its jumps. One server uses it to decide for all servers what has ended. When the clock
     * has jumped, the time goes on as before for a day, so that somebody can put the clock right. Belongs to one
     * thread.
     */
    static final class SteadyTime {
        private static final Logger log = LoggerFactory.getLogger(SteadyTime.class);
        private static final String TROUBLE = "clock";
        private static final long STEP_MS_MAX = TimeUnit.MINUTES.toMillis(1);
        private static final long DOUBTED_MS = TimeUnit.DAYS.toMillis(1);

        private final LongSupplier wallMs;
        private final LongSupplier nanos;
        private final ActiveAlerts attention;
        /** The time of day minus the time of the clock that never jumps. */
        private long offsetMs;

        private boolean doubts;
        private long doubtsSinceMs;

        /**
         * Takes the present time of day as right.
         *
         * @param wallMs since 1970
         * @param nanos a clock that never jumps; it may start anywhere
         * @param attention is told of a jump for as long as the time of before counts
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

        /** Has to be called often: it sees a jump only as a difference from the call before. */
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
