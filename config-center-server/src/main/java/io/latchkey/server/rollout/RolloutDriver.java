package io.latchkey.server.rollout;

import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.ConfigWriter;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.membership.Feature;
import io.latchkey.server.monitoring.ClusterView;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.NotServingException;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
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

    /** How long instances are given to confirm that they have dropped the values of an ended rollout. */
    private static final long CONFIRM_MS = 60_000;

    private static final long CLOCK_JUMP_MS = 60_000;

    private final Vertx vertx;
    private final LocalTreeView view;
    private final ClusterView cluster;
    private final DeliveryTable deliveries;
    private final ActiveAlerts alerts;
    private final long graceMs;
    private final RolloutIndex index = new RolloutIndex();

    /** By record path. Accessed only by the round in progress. */
    private final Map<String, EvidenceCollector> collectors = new HashMap<>();

    private volatile List<String> warnings = List.of();
    private boolean busy;
    private long tickMs = monotonicMs();
    private long faultMs = tickMs;
    private long epoch;
    private long peerResets;
    private long clockOffsetMs = WallClock.nowMs() - tickMs;
    private long clockTrustedFromMs = tickMs;

    /** The inputs that all decisions of one round share. */
    private record Round(
            DataTree tree,
            boolean leading,
            long nowMs,
            long faultMs,
            long wallMs,
            boolean clockTrusted,
            boolean supported) {}

    private record Proposal(Rollout before, RolloutWrite.Commit commit) {}

    private RolloutDriver(
            Vertx vertx,
            LocalTreeView view,
            ClusterView cluster,
            DeliveryTable deliveries,
            ActiveAlerts alerts,
            long graceMs) {
        this.vertx = vertx;
        this.view = view;
        this.cluster = cluster;
        this.deliveries = deliveries;
        this.alerts = alerts;
        this.graceMs = graceMs;
    }

    /**
     * Runs a driver until the calling verticle is undeployed. Must be called on the view's event loop.
     *
     * @param graceMs how long an instance may be disconnected before it counts as crashed
     */
    public static void start(
            Vertx vertx,
            LocalTreeView view,
            ClusterView cluster,
            DeliveryTable deliveries,
            ActiveAlerts alerts,
            long graceMs) {
        RolloutDriver driver = new RolloutDriver(vertx, view, cluster, deliveries, alerts, graceMs);
        alerts.addSource(() -> driver.warnings);
        vertx.setPeriodic(TICK_MS, timer -> driver.tick());
    }

    private static long monotonicMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void tick() {
        view.catchUp();
        Round round = nextRound();
        if (busy || round.tree().node(RolloutStore.ROOT) == null) {
            return;
        }
        busy = true;
        WorkerPool.ROLLOUTS
                .run(vertx, () -> decide(round))
                .compose(proposals ->
                        Future.join(proposals.stream().map(this::commit).toList()))
                .onComplete(done -> {
                    busy = false;
                    // A new leader, or this one once it serves again, decides again.
                    if (done.failed() && !(done.cause() instanceof NotServingException)) {
                        alerts.raiseTransient("rollouts", "cannot update a rollout; retrying: " + done.cause());
                    }
                });
    }

    private Round nextRound() {
        long nowMs = monotonicMs();
        long wallMs = WallClock.nowMs();
        ZabServer.ServerState state = view.state();
        boolean leading = state.serving() && state.leading();
        boolean supported = leading
                && cluster.status()
                        .features()
                        .supports(Feature.ROLLOUTS, cluster.membership().of(view.tree()));
        long resets = deliveries.peerResets();
        if (!supported || state.epoch() != epoch || resets != peerResets || nowMs - tickMs > STALL_MS) {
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
        return new Round(view.tree(), leading, nowMs, faultMs, wallMs, clockTrusted, supported);
    }

    private List<Proposal> decide(Round round) {
        warnings = index.alerts(round.tree(), round.wallMs());
        List<Proposal> proposals = new ArrayList<>();
        Set<String> driven = new HashSet<>();
        for (RolloutIndex.Entry entry : round.leading() ? index.entries(round.tree()) : List.<RolloutIndex.Entry>of()) {
            boolean confirming =
                    entry.unconfirmed() && round.wallMs() - entry.latest().timeMs() < CONFIRM_MS;
            if (entry.state().isActive() || confirming) {
                RolloutStore store = new RolloutStore(round.tree(), entry.namespace());
                String path = store.path(entry.number());
                Rollout rollout = store.require(entry.number());
                Decision decision = rollout.state().isActive()
                        ? RolloutPolicy.decide(rollout, observe(round, store, rollout))
                        : confirmEnd(store, rollout);
                if (decision != null) {
                    int version = new ConfigTree(round.tree()).writeCount(path);
                    proposals.add(new Proposal(rollout, new RolloutWrite.Commit(decision, version)));
                }
                driven.add(path);
            }
        }
        collectors.keySet().retainAll(driven);
        return proposals;
    }

    private Observation observe(Round round, RolloutStore store, Rollout rollout) {
        ConfigTree center = new ConfigTree(round.tree());
        GrayRelease gray = store.gray(rollout);
        String changedKey = gray != null
                ? GrayReleaseStore.rewrittenKey(center, gray)
                : rollout.spec().keys().stream()
                        .filter(key -> key.base() != center.liveVersion(new ConfigKey(rollout.namespace(), key.name())))
                        .map(RolloutSpec.Key::name)
                        .findFirst()
                        .orElse(null);
        Evidence evidence = gray == null
                ? Evidence.NONE
                : collectors
                        .computeIfAbsent(store.path(rollout.number()), path -> new EvidenceCollector(graceMs))
                        .observe(
                                rollout,
                                InstanceReport.of(deliveries.withDeparted(rollout.namespace()), gray),
                                round.nowMs(),
                                round.faultMs());
        return new Observation(
                round.wallMs(),
                round.clockTrusted(),
                round.supported(),
                changedKey,
                gray == null || !center.hasNamespace(rollout.namespace()) ? null : gray.audience(),
                graceMs,
                evidence);
    }

    /** Removes the instances that have dropped the values, so that the record names only those that may have them. */
    private @Nullable Decision confirmEnd(RolloutStore store, Rollout rollout) {
        Canaries remaining = rollout.canaries()
                .without(InstanceReport.caughtUp(
                        deliveries.withDeparted(rollout.namespace()),
                        GrayReleaseStore.changedAt(store.tree(), rollout.namespace())));
        return remaining.equals(rollout.canaries()) ? null : new Decision(rollout.withCanaries(remaining));
    }

    private Future<?> commit(Proposal proposal) {
        Rollout before = proposal.before();
        RolloutState next = proposal.commit().decision().next().state();
        return submit(before, proposal.commit()).recover(failure -> {
            if (!(failure instanceof ConfigWriteException rejection)) {
                return Future.failedFuture(failure);
            } else if (rejection.reason() == ConfigFailureReason.CHANGED_SINCE
                    || rejection.reason() == ConfigFailureReason.TOO_CONTENDED) {
                return Future.succeededFuture(); // The next round sees the concurrent update.
            } else if (next != RolloutState.RUNNING && next != RolloutState.COMPLETED) {
                return Future.failedFuture(failure); // A rollback is retried until it succeeds.
            }
            Decision halt = RolloutPolicy.afterFailure(before, WallClock.nowMs(), rejection.detail());
            return submit(
                    before, new RolloutWrite.Commit(halt, proposal.commit().seen()));
        });
    }

    private Future<Void> submit(Rollout before, RolloutWrite.Commit commit) {
        Rollout next = commit.decision().next();
        RolloutEvent event = next.latest();
        String description = EnumNames.of(event.type()).replace('-', ' ') + ": " + event.summary();
        // The release and the start of the gray release belong to the author. The history shows the other notes.
        Note note = next.state() == RolloutState.COMPLETED || event.type() == RolloutEvent.Type.STARTED
                ? new Note(next.spec().author(), next.spec().comment())
                : new Note(event.author(), "rollout " + next.number() + " " + description);
        return new ConfigWriter(view)
                .perform(commit, note, RequestAttribution.SERVER.caller())
                .onSuccess(done -> {
                    if (next.eventCount() != before.eventCount()) {
                        log.info("{} {}", next, description.replaceAll("\\p{Cntrl}", "?"));
                    }
                })
                .mapEmpty();
    }
}
