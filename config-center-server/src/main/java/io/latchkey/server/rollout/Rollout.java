package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.tree.Submission.Note;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The replicated record of a rollout. Its state follows from its latest event.
 *
 * @param number the sequence number within the namespace
 * @param gray the number of its gray release, or 0 if it has not had one
 * @param release the number of the release that completed it, or 0
 * @param events the latest transitions, oldest first; never empty
 * @param eventCount the number of all transitions
 * @param retained the values of a failed rollout in Base64, in the order of its keys; or empty. See {@link RetainedValues}
 */
public record Rollout(
        String namespace,
        int number,
        RolloutSpec spec,
        int gray,
        int release,
        Canaries canaries,
        List<RolloutEvent> events,
        int eventCount,
        List<String> retained) {
    private static final int EVENTS_MAX = 100;

    public Rollout {
        events = List.copyOf(events.subList(Math.max(0, events.size() - EVENTS_MAX), events.size()));
        retained = List.copyOf(retained);
    }

    /** Creates a rollout that is scheduled or, if its plan has no time, started. */
    static Rollout create(String namespace, int number, RolloutSpec spec, long nowMs) {
        Instant at = spec.plan().at();
        RolloutEvent first = at == null
                ? RolloutEvent.of(RolloutEvent.Transition.STARTED, nowMs, 0, "started")
                : RolloutEvent.of(RolloutEvent.Transition.SCHEDULED, nowMs, 0, "scheduled for " + at);
        return new Rollout(
                namespace,
                number,
                spec,
                0,
                0,
                Canaries.NONE,
                List.of(first.withAuthor(spec.provenance().author())),
                1,
                List.of());
    }

    public RolloutEvent latest() {
        return events.getLast();
    }

    public RolloutState state() {
        return latest().type().state;
    }

    /**
     * Returns the attribution of the latest transition. The start and the release belong to the author, who was
     * authorized when requesting them.
     */
    Provenance latestProvenance() {
        RolloutEvent event = latest();
        return state() == RolloutState.COMPLETED || event.type() == RolloutEvent.Transition.STARTED
                ? Provenance.of(spec.provenance().note(), spec.provenance().actor())
                : Provenance.of(
                        new Note(event.author(), "rollout " + number + " " + event.describe()),
                        RequestAttribution.SERVER);
    }

    /** Returns the current step, counted from 1, or 0 before the first. */
    public int step() {
        return latest().step();
    }

    /** Returns whether it is active and has not started. A schedule is paused after a backup is restored. */
    boolean isScheduled() {
        return state().isActive() && gray == 0;
    }

    public boolean isHolding() {
        return latest().type() == RolloutEvent.Transition.HOLDING;
    }

    boolean isAtGate() {
        return step() > 0 && spec.plan().steps().get(step() - 1).isGate();
    }

    /** Returns whether a user has asked for the current step to start again. */
    boolean isRepeated() {
        return latest().type() == RolloutEvent.Transition.REPEATED;
    }

    /** Returns whether it is paused because of harm or missing evidence. */
    public boolean isPausedUnproven() {
        RolloutEvent.Cause cause = latest().cause();
        return state() == RolloutState.PAUSED
                && cause != null
                && (cause.isHarm() || cause == RolloutEvent.Cause.NO_EVIDENCE);
    }

    /** Returns whether it has paused before its first step only because no instance was connected. */
    public boolean lacksInstances() {
        return isPausedUnproven()
                && step() == 0
                && latest().total() == 0
                && canaries.coverage().blocking().isEmpty()
                && !spec.plan().allowUnverified();
    }

    /** See {@link Coverage#unverified}. */
    public boolean isUnverified() {
        return canaries.coverage().unverified();
    }

    public boolean isRetryable() {
        return !retained.isEmpty();
    }

    /** Returns the rollout after a transition. */
    Rollout after(RolloutEvent event) {
        if (!state().isActive()) {
            throw new IllegalStateException(this + " has ended");
        }
        List<RolloutEvent> all = new ArrayList<>(events);
        all.add(event);
        Canaries next = event.type() == RolloutEvent.Transition.COMPLETED
                ? Canaries.NONE.withCoverage(canaries.coverage())
                : canaries;
        return new Rollout(namespace, number, spec, gray, release, next, all, eventCount + 1, retained);
    }

    Rollout withCanaries(Canaries next) {
        return new Rollout(namespace, number, spec, gray, release, next, events, eventCount, retained);
    }

    Rollout withCoverage(Coverage next) {
        return withCanaries(canaries.withCoverage(next));
    }

    Rollout withGray(int grayNumber) {
        return new Rollout(namespace, number, spec, grayNumber, release, canaries, events, eventCount, retained);
    }

    Rollout withRelease(int releaseNumber) {
        return new Rollout(namespace, number, spec, gray, releaseNumber, canaries, events, eventCount, retained);
    }

    Rollout withRetained(List<String> values) {
        return new Rollout(namespace, number, spec, gray, release, canaries, events, eventCount, values);
    }

    Rollout withKeys(List<RolloutSpec.Key> keys) {
        RolloutSpec next = new RolloutSpec(keys, spec.plan(), spec.provenance());
        return new Rollout(namespace, number, next, gray, release, canaries, events, eventCount, retained);
    }

    public List<ConfigKey> keys() {
        return spec.keys().stream()
                .map(key -> new ConfigKey(namespace, key.name()))
                .toList();
    }

    @Override
    public String toString() {
        return "rollout " + number + " of namespace '" + namespace + "'";
    }
}
