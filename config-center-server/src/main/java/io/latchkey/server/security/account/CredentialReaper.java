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
    private static final long SWEEP_INTERVAL_MS = TimeUnit.SECONDS.toMillis(3);

    private final LocalTreeView view;
    private final AccessStore access = new AccessStore();
    private final AccessWriter writer;
    private final Limits limits;
    private final JumpFilteringClock time;
    private boolean ending;

    /**
     * Credential lifetimes.
     *
     * @param idleMs the idle timeout of a browser session, or 0 for none
     * @param unseenDays see {@link TokenLifetimePolicy}
     */
    public record Limits(long idleMs, int unseenDays) {}

    /**
     * Nothing expires until {@link #sweep} is called.
     *
     * @param wallMs the wall clock, in epoch milliseconds
     * @param nanos a clock like {@link System#nanoTime}
     */
    public CredentialReaper(LocalTreeView view, Limits limits, LongSupplier wallMs, LongSupplier nanos) {
        this(view, limits, new JumpFilteringClock(wallMs, nanos, new ActiveAlerts()));
    }

    private CredentialReaper(LocalTreeView view, Limits limits, JumpFilteringClock time) {
        this.view = view;
        this.writer = new AccessWriter(view);
        this.limits = limits;
        this.time = time;
    }

    /**
     * Calls {@link #sweep} every few seconds on the given event loop, until Vert.x closes.
     *
     * @param attention receives an alert when the clock jumps
     */
    public static void schedule(Vertx vertx, Context loop, ZabServer engine, Limits limits, ActiveAlerts attention) {
        LocalTreeView view = LocalTreeView.attach(loop, engine);
        view.setEager(false);
        CredentialReaper overdue = new CredentialReaper(
                view, limits, new JumpFilteringClock(WallClock::nowMs, System::nanoTime, attention));
        vertx.setPeriodic(SWEEP_INTERVAL_MS, timer -> overdue.sweep());
    }

    private boolean isAnyExpired(long nowMs) {
        AccessPolicy policy = access.of(view.tree());
        TokenLineage families = new TokenLineage(policy);
        return policy.tokens().stream().anyMatch(token -> token.isPastRetention(nowMs) || token.isOverlapDue(nowMs))
                || !families.dueForExpiry(nowMs, limits.unseenDays()).isEmpty()
                || !families.usersWithoutRecordedSignIn().isEmpty()
                || !AccessStore.expiredSessions(view.tree(), nowMs, limits.idleMs(), 1)
                        .isEmpty();
    }

    /** Ends all expired credentials if this server is the leader. */
    public Future<?> sweep() {
        long nowMs = time.nowMs();
        view.catchUp();
        if (ending || !view.state().serving() || !view.state().leading() || !isAnyExpired(nowMs)) {
            return Future.succeededFuture();
        }
        ending = true;
        return writer.perform(RequestAttribution.SERVER, change -> change.endExpired(nowMs, limits))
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
    static final class JumpFilteringClock {
        private static final Logger log = LoggerFactory.getLogger(JumpFilteringClock.class);
        private static final String ALERT = "clock";
        private static final long STEP_MS_MAX = TimeUnit.MINUTES.toMillis(1);
        private static final long JUMP_GRACE_MS = TimeUnit.DAYS.toMillis(1);

        private final LongSupplier wallMs;
        private final LongSupplier nanos;
        private final ActiveAlerts attention;
        /** Wall-clock time minus monotonic time. */
        private long offsetMs;

        private boolean jumpSuspected;
        private long jumpSuspectedSinceMs;

        /**
         * Assumes that the current wall-clock time is correct.
         *
         * @param wallMs the wall clock, in epoch milliseconds
         * @param nanos a monotonic clock with an arbitrary origin
         * @param attention holds an alert while a jump is being ignored
         */
        JumpFilteringClock(LongSupplier wallMs, LongSupplier nanos, ActiveAlerts attention) {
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
                acceptWallClock(offsetNowMs);
            } else if (!jumpSuspected) {
                jumpSuspected = true;
                jumpSuspectedSinceMs = elapsedMs;
                String what = "this server's clock jumped by " + TimeUnit.MILLISECONDS.toSeconds(jumpMs)
                        + " s; token expiry ignores the jump for one day. Correct the clock if it is wrong";
                attention.raise(ALERT, what);
                log.warn("{}", what);
            } else if (elapsedMs - jumpSuspectedSinceMs >= JUMP_GRACE_MS) {
                acceptWallClock(offsetNowMs);
            }
            return elapsedMs + offsetMs;
        }

        private void acceptWallClock(long offsetNowMs) {
            offsetMs = offsetNowMs;
            if (jumpSuspected) {
                jumpSuspected = false;
                attention.clear(ALERT);
            }
        }
    }
}
