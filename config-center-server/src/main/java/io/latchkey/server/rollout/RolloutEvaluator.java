package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.SubscriberEntry;
import io.latchkey.server.delivery.SubscriberPresence;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Observes all rollouts and returns the decisions to commit. It has no clock or I/O. Rounds must not overlap. */
final class RolloutEvaluator {
    /** How long instances are given to confirm that they have dropped the values of an ended rollout. */
    private static final long CONFIRM_MS = 60_000;

    private final DeliveryTable deliveries;
    private final RolloutTimeouts timeouts;
    private final GrayReleaseStore grayReleases = new GrayReleaseStore();
    private final RolloutIndex index = new RolloutIndex();

    /** By record path. */
    private final Map<String, Driven> driven = new HashMap<>();

    /** What the leader keeps for one rollout between rounds. Decoding records would otherwise dominate each round. */
    private static final class Driven {
        private final EvidenceCollector collector;
        private @Nullable Rollout rollout;
        private long recordZxid;

        /** The last tree in which its keys and namespace were found unchanged. */
        private long checkedZxid;

        /** The records of the namespace when the schedule was last found to be blocked. */
        private @Nullable ZNode blockedIn;
        /** The disconnected clients that had no report in the last round. */
        private Set<Long> uninvolved = Set.of();

        Driven(EvidenceCollector collector) {
            this.collector = collector;
        }

        /**
         * Reports reflect the current permissions. A process that had already ended when its role gained access to the
         * keys is omitted, because it would appear as a canary that has just exited.
         */
        List<ProcessReport> reports(List<SubscriberEntry> subscriptions, GrayRelease gray) {
            List<ProcessReport> reports = ProcessReport.of(subscriptions, gray).stream()
                    .filter(each -> each.isConnected() || each.status().isHarm() || !uninvolved.contains(each.id()))
                    .toList();
            uninvolved = new HashSet<>();
            for (SubscriberEntry entry : subscriptions) {
                if (entry.receipt().presence() != SubscriberPresence.CONNECTED) {
                    uninvolved.add(entry.subscriber().client());
                }
            }
            reports.forEach(each -> uninvolved.remove(each.id()));
            return reports;
        }

        Rollout rollout(RolloutStore store, RolloutIndex.Entry entry) {
            if (rollout == null || recordZxid != entry.zxid()) {
                rollout = store.require(entry.number());
                recordZxid = entry.zxid();
            }
            return rollout;
        }
    }

    private volatile List<String> warnings = List.of();

    /**
     * The inputs that all decisions of one round share.
     *
     * @param nowMs a monotonic time
     * @param faultMs when the leader last changed, stalled, or lost or regained a peer. A server's failure disconnects its
     *     clients, so disconnections around that time are not crashes
     * @param wallMs the wall clock, which only timestamps events and starts scheduled rollouts
     * @param clockTrusted false after a jump of that clock, or while it disagrees with the other servers
     */
    record Round(DataTree tree, boolean leading, long nowMs, long faultMs, long wallMs, boolean clockTrusted) {}

    record Proposal(Rollout before, RolloutWrite.Commit commit) {}

    RolloutEvaluator(DeliveryTable deliveries, long graceMs) {
        this.deliveries = deliveries;
        this.timeouts = new RolloutTimeouts(graceMs);
    }

    /** Returns the warnings as of the last round. Thread-safe. */
    List<String> warnings() {
        return warnings;
    }

    /** @param syncedZxid the delivery table includes every subscription that was acknowledged before this transaction */
    List<Proposal> evaluate(Round round, long syncedZxid) {
        warnings = index.alerts(round.tree(), round.wallMs());
        List<Proposal> proposals = new ArrayList<>();
        Set<String> paths = new HashSet<>();
        for (RolloutIndex.Entry entry : round.leading() ? index.entries(round.tree()) : List.<RolloutIndex.Entry>of()) {
            boolean confirming =
                    entry.unconfirmed() && round.wallMs() - entry.latest().timeMs() < CONFIRM_MS;
            if (entry.state().isActive() || confirming) {
                RolloutStore store = new RolloutStore(round.tree(), entry.namespace());
                String path = store.path(entry.number());
                Driven state = driven.computeIfAbsent(path, any -> new Driven(new EvidenceCollector(timeouts)));
                Rollout rollout = state.rollout(store, entry);
                paths.add(path);
                if (rollout.state().isActive() && rollout.step() == 0 && entry.zxid() > syncedZxid) {
                    continue; // The census could miss an application that has just subscribed on another server.
                }
                Decision decision =
                        rollout.state().isActive() ? decide(round, store, rollout, state) : confirmEnd(store, rollout);
                if (decision != null) {
                    int version = new ConfigTree(round.tree()).writeCount(path);
                    proposals.add(new Proposal(rollout, new RolloutWrite.Commit(decision, version)));
                }
            }
        }
        driven.keySet().retainAll(paths);
        return proposals;
    }

    private @Nullable Decision decide(Round round, RolloutStore store, Rollout rollout, Driven state) {
        if (state.checkedZxid != round.tree().zxid()) {
            RolloutEvent obsolete = new RolloutContext(store).obsolescence(rollout, round.wallMs());
            if (obsolete != null) {
                return new Decision(rollout.after(obsolete));
            }
            state.checkedZxid = round.tree().zxid();
        }
        Decision decision = RolloutPolicy.decide(rollout, observe(round, store, rollout, state));
        return decision != null && rollout.isScheduled() ? unlessBlocked(decision, store, rollout, state) : decision;
    }

    /** Replaces the start of a schedule with a wait, which is recorded once, while another rollout prevents it. */
    @SuppressWarnings("ReferenceEquality") // An unchanged subtree is the same object.
    private static @Nullable Decision unlessBlocked(
            Decision decision, RolloutStore store, Rollout rollout, Driven state) {
        RolloutState next = decision.next().state();
        ZNode records = store.tree().node(store.path());
        if (next != RolloutState.RUNNING && next != RolloutState.COMPLETED) {
            return decision;
        } else if (records == state.blockedIn) {
            return null;
        }
        Rollout blocker = new KeySchedules(store, rollout).blocker();
        if (blocker == null) {
            return decision;
        } else if (rollout.latest().awaiting()) {
            state.blockedIn = records;
            return null;
        }
        return new Decision(rollout.after(RolloutEvent.of(
                        RolloutEvent.Transition.SCHEDULED,
                        decision.next().latest().timeMs(),
                        0,
                        "due, and waiting for rollout " + blocker.number())
                .asAwaiting()));
    }

    private Observation observe(Round round, RolloutStore store, Rollout rollout, Driven state) {
        GrayRelease gray = grayReleases.of(round.tree(), rollout.namespace()).stream()
                .filter(release -> release.number() == rollout.gray())
                .findFirst()
                .orElse(null);
        boolean restored = store.isRestored(rollout.number());
        Evidence evidence = gray == null || restored
                ? Evidence.NONE
                : state.collector.observe(
                        rollout,
                        gray.zxid(),
                        state.reports(deliveries.withDeparted(round.tree(), rollout.namespace()), gray),
                        round);
        return new Observation(round, restored, gray == null ? null : gray.audience(), timeouts, evidence);
    }

    /** Removes the instances that have dropped the values, so that the record names only those that may have them. */
    private @Nullable Decision confirmEnd(RolloutStore store, Rollout rollout) {
        Canaries remaining = rollout.canaries()
                .without(ProcessReport.caughtUp(
                        deliveries.withDeparted(store.tree(), rollout.namespace()),
                        GrayReleaseStore.changedAt(store.tree(), rollout.namespace())));
        return remaining.equals(rollout.canaries()) ? null : new Decision(rollout.withCanaries(remaining));
    }
}
