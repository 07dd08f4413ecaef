package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutEvent.Cause;
import io.latchkey.server.api.rollout.RolloutEvent.Transition;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.delivery.GrayTargeting;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides a rollout's next transition: when it starts, and when a restore pauses it. {@link StepPolicy} decides the rest.
 * A pure function: it has no state, clock or I/O.
 */
record RolloutPolicy(Rollout rollout, Observation seen) {
    /** A scheduled change may be unwelcome after its maintenance window. */
    static final long LATE_MS_MAX = 10 * 60_000;

    /** How long a due schedule waits for other rollouts. */
    static final long WAIT_MS_MAX = 24 * 60 * 60_000;

    /** Returns null if nothing is to be done yet. */
    static @Nullable Decision decide(Rollout rollout, Observation seen) {
        RolloutPolicy policy = new RolloutPolicy(rollout, seen);
        return !rollout.state().isActive()
                ? null
                : rollout.isScheduled() ? policy.whenScheduled() : policy.whenInProgress();
    }

    /** Returns the decision to take because the server rejected the previous one. */
    static Decision afterFailure(Rollout rollout, long nowMs, String reason) {
        boolean scheduled = rollout.isScheduled();
        return new Decision(rollout.after(RolloutEvent.of(
                        scheduled ? Transition.CANCELLED : Transition.PAUSED,
                        nowMs,
                        rollout.step(),
                        scheduled ? "cannot publish" : "cannot continue")
                .withCause(Cause.FAILED)
                .withReason("", reason)));
    }

    private RolloutEvent event(Transition type, String summary) {
        return RolloutEvent.of(type, seen.round().wallMs(), rollout.step(), summary);
    }

    private Decision transition(RolloutEvent event) {
        return new Decision(rollout.after(event));
    }

    /** The rollout may have been aborted after the backup was taken, and what it knows of its instances is outdated. */
    private Decision pauseAfterRestore() {
        return new Decision(rollout.after(
                        event(Transition.PAUSED, "a backup was restored").withCause(Cause.FAILED))
                .withCanaries(Canaries.NONE.withExposed(rollout.canaries().exposed()))
                .withCoverage(rollout.canaries().coverage()));
    }

    private @Nullable Decision whenScheduled() {
        if (seen.restored()) {
            return pauseAfterRestore();
        }
        RolloutPlan plan = rollout.spec().plan();
        // A schedule that is resumed after its time is due at once.
        long dueMs = Math.max(
                Objects.requireNonNull(plan.at()).toEpochMilli(),
                rollout.latest().timeMs());
        long lateMs = seen.round().wallMs() - dueMs;
        if (rollout.state() == RolloutState.PAUSED
                || lateMs < 0
                || !seen.round().clockTrusted()) {
            return null;
        } else if (rollout.latest().awaiting() && lateMs > WAIT_MS_MAX) {
            return transition(event(Transition.CANCELLED, "it waited 24 hours for another rollout"));
        } else if (!rollout.latest().awaiting() && lateMs > LATE_MS_MAX) {
            return transition(
                    event(Transition.CANCELLED, "the cluster could not start it within 10 minutes of its time"));
        }
        return transition(
                plan.steps().isEmpty()
                        ? event(Transition.COMPLETED, "published")
                        : event(Transition.STARTED, "started"));
    }

    private @Nullable Decision whenInProgress() {
        GrayTargeting audience = seen.audience();
        if (audience == null) {
            return transition(event(Transition.ABORTED, "its gray release or its namespace was deleted"));
        } else if (seen.restored()) {
            return pauseAfterRestore();
        }
        Rollout updated = rollout.withCanaries(rollout.canaries().updatedBy(seen.evidence()));
        Decision decision = new StepPolicy(updated, seen, audience).decide();
        return decision != null || updated.canaries().equals(rollout.canaries()) ? decision : new Decision(updated);
    }
}
