package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.change.ConfigChange;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.ServerClock;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.write.Authority;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.NotServingException;
import io.latchkey.server.rollout.RolloutEvaluator.Proposal;
import io.latchkey.server.rollout.RolloutEvaluator.Round;
import io.latchkey.zab.runtime.ZabServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances the rollouts while this server is the leader. It keeps no state that a rollout depends on, so any leader can
 * continue. Confined to one event loop; records are read and decisions are computed on a worker, one round at a time.
 */
public final class RolloutDriver {
    private static final Logger log = LoggerFactory.getLogger(RolloutDriver.class);

    private static final long TICK_MS = 200;

    /** A longer gap between two ticks means that this server has observed nothing for a while. */
    private static final long STALL_MS = 5_000;

    private static final long CLOCK_JUMP_MS = 60_000;

    private final Vertx vertx;
    private final ServerClock clock;
    private final LocalTreeView view;
    private final ConfigWriter writer;
    private final ClusterView cluster;
    private final DeliveryTable deliveries;
    private final ActiveAlerts alerts;
    private final RolloutEvaluator evaluator;

    /** The records whose decisions are being committed. A slow validation must not delay the rollback of another rollout. */
    private final Set<String> committing = new HashSet<>();

    private boolean busy;
    private boolean syncing;

    /** The zxid at which the last successful gossip sync started. */
    private long syncedZxid;

    private long tickMs;
    private long faultMs;
    private long epoch;
    private long peerResets;
    private long clockOffsetMs;
    private long clockTrustedFromMs;

    private RolloutDriver(
            Vertx vertx,
            ServerClock clock,
            ConfigWriter writer,
            ClusterView cluster,
            DeliveryTable deliveries,
            ActiveAlerts alerts,
            long graceMs) {
        this.vertx = vertx;
        this.clock = clock;
        this.view = writer.view();
        this.writer = writer;
        this.cluster = cluster;
        this.deliveries = deliveries;
        this.alerts = alerts;
        this.evaluator = new RolloutEvaluator(deliveries, graceMs);
        tickMs = clock.monotonicMs();
        faultMs = tickMs;
        clockOffsetMs = clock.wallMs() - tickMs;
        clockTrustedFromMs = tickMs;
    }

    /**
     * Runs a driver until the calling verticle is undeployed. Must be called on the writer's event loop.
     *
     * @param graceMs how long an instance may be disconnected before it counts as crashed
     */
    public static void start(
            Vertx vertx,
            ServerClock clock,
            ConfigWriter writer,
            ClusterView cluster,
            DeliveryTable deliveries,
            ActiveAlerts alerts,
            long graceMs) {
        RolloutDriver driver = new RolloutDriver(vertx, clock, writer, cluster, deliveries, alerts, graceMs);
        alerts.addSource(ActiveAlerts.ROLLOUT, driver.evaluator::warnings);
        clock.every(vertx, TICK_MS, driver::syncGossip);
        clock.every(vertx, TICK_MS, driver::tick);
    }

    private Future<?> tick() {
        view.catchUp();
        Round round = nextRound();
        if (busy || round.tree().node(RolloutStore.ROOT) == null) {
            return Future.succeededFuture();
        }
        busy = true;
        long synced = syncedZxid;
        return WorkerPool.ROLLOUTS
                .run(vertx, () -> evaluator.evaluate(round, synced))
                .andThen(evaluated -> busy = false)
                .compose(proposals ->
                        Future.join(proposals.stream().map(this::commitOnce).toList()))
                .onFailure(failure -> {
                    // A new leader, or this one once it serves again, decides again.
                    if (!(failure instanceof NotServingException)) {
                        alerts.raiseTransient("rollouts", "cannot update a rollout; retrying: " + failure);
                    }
                });
    }

    /** Rounds do not wait for the sync, because an unresponsive server must not delay a rollback. */
    private Future<?> syncGossip() {
        view.catchUp();
        long zxid = view.tree().zxid();
        boolean leading = view.state().serving() && view.state().leading();
        if (!leading || syncing || zxid <= syncedZxid || view.tree().node(RolloutStore.ROOT) == null) {
            return Future.succeededFuture();
        }
        syncing = true;
        return cluster.syncGossip().get().andThen(result -> {
            syncing = false;
            if (result.succeeded()) {
                syncedZxid = zxid;
            }
        });
    }

    private Future<?> commitOnce(Proposal proposal) {
        String record = proposal.before().toString();
        return committing.add(record)
                ? commit(proposal).andThen(done -> committing.remove(record))
                : Future.succeededFuture();
    }

    private Round nextRound() {
        long nowMs = clock.monotonicMs();
        long wallMs = clock.wallMs();
        ZabServer.ServerState state = view.state();
        boolean leading = state.serving() && state.leading();
        long resets = deliveries.peerResets();
        if (!leading || state.epoch() != epoch || resets != peerResets || nowMs - tickMs > STALL_MS) {
            faultMs = nowMs;
        }
        if (Math.abs(wallMs - nowMs - clockOffsetMs) > CLOCK_JUMP_MS) {
            // Long enough that a change which the jump made due is cancelled instead of published early.
            clockTrustedFromMs = nowMs + RolloutPolicy.LATE_MS_MAX + CLOCK_JUMP_MS;
        }
        clockOffsetMs = wallMs - nowMs;
        epoch = state.epoch();
        peerResets = resets;
        tickMs = nowMs;
        // One other server with a wrong clock must not block the schedule.
        int skewed = cluster.status().clockSkew().alerts().size();
        boolean clockTrusted = nowMs >= clockTrustedFromMs
                && 2 * skewed <= cluster.status().all().size();
        return new Round(view.tree(), leading, nowMs, faultMs, wallMs, clockTrusted);
    }

    private Future<?> commit(Proposal proposal) {
        Rollout before = proposal.before();

        return submit(before, proposal.commit()).recover(failure -> {
            if (!(failure instanceof ConfigWriteException rejection)) {
                return Future.failedFuture(failure);
            } else if (rejection.reason() == ConfigFailureReason.CHANGED_SINCE
                    || rejection.reason() == ConfigFailureReason.TOO_CONTENDED) {
                return Future.succeededFuture(); // The next round sees the concurrent update.
            } else if (!exposes(proposal)) {
                return Future.failedFuture(failure); // A rollback is retried until it succeeds.
            }
            Decision halt = RolloutPolicy.afterFailure(
                    before, clock.wallMs(), rejection.revealing(key -> true).detail());
            return submit(
                    before, new RolloutWrite.Commit(halt, proposal.commit().seen()));
        });
    }

    /** Returns whether a decision can expose the values, so that its rejection must stop the rollout. */
    private static boolean exposes(Proposal proposal) {
        Decision decision = proposal.commit().decision();
        RolloutState next = decision.next().state();
        return next == RolloutState.RUNNING
                || next == RolloutState.COMPLETED
                || (decision.audience() != null && decision.next().latest().awaiting());
    }

    private Future<Void> submit(Rollout before, RolloutWrite.Commit commit) {
        Rollout next = commit.decision().next();
        RolloutEvent event = next.latest();
        String description = event.describe();
        Provenance by = next.latestProvenance();
        return writer.perform(new ConfigChange(
                        commit, by, Authority.SERVER, by.actor().caller()))
                .onSuccess(done -> {
                    if (next.eventCount() != before.eventCount()) {
                        log.info("{} {}", next, description.replaceAll("\\p{Cntrl}", "?"));
                    }
                })
                .mapEmpty();
    }
}
