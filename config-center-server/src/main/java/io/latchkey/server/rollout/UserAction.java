package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.EnumNames;
import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutEvent.Transition;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.zab.tree.Submission.Note;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A transition that a user requests. Repeating one has no effect. */
public enum UserAction {
    PAUSE(Transition.PAUSED),
    RESUME(Transition.RESUMED),
    /** Starts a paused step again. Unlike a resume, it excuses no instance or application. */
    REPEAT(Transition.REPEATED),
    /** Publishes the values to all instances now. */
    PROMOTE(Transition.COMPLETED),
    ABORT(Transition.ABORTED);

    private final Transition type;

    UserAction(Transition type) {
        this.type = type;
    }

    /**
     * Returns the rollout after this action, or null if it is already in the requested state.
     *
     * @throws ConfigWriteException if its state does not allow the action
     */
    @Nullable
    Rollout applyTo(Rollout rollout, Note note, long nowMs) {
        RolloutState state = rollout.state();
        // Pausing a rollout that the evidence or a gate's check would continue makes the pause last.
        boolean mayContinue = rollout.latest().awaiting()
                || (state == RolloutState.PAUSED && rollout.latest().cause() == RolloutEvent.Cause.GATE);
        if (this == REPEAT && (state != RolloutState.PAUSED || rollout.step() == 0)) {
            if (rollout.isRepeated()) {
                return null;
            }
            throw new ConfigWriteException(
                    ConfigFailureReason.NOT_ACCEPTED,
                    "cannot repeat a step of " + rollout + ": it must be paused in a step, but "
                            + (state == RolloutState.PAUSED
                                    ? "has not started one"
                                    : "its state is " + EnumNames.of(state)));
        } else if (state == type.state && !mayContinue) {
            return null;
        } else if ((this == ABORT || this == PROMOTE) ? !state.isActive() : !state.isInProgress()) {
            throw new ConfigWriteException(
                    ConfigFailureReason.NOT_ACCEPTED,
                    "cannot " + EnumNames.of(this) + " " + rollout + ": its state is " + EnumNames.of(state)
                            + advice(rollout));
        }
        String author = note.author().isBlank() ? "anonymous" : note.author();
        boolean unproven = this == RESUME && rollout.isPausedUnproven();
        // If a resume passed the step, any writer could skip every hold by running one instance that never responds.
        Transition next = this == RESUME && rollout.isScheduled()
                ? Transition.SCHEDULED
                : unproven && rollout.step() > 0 ? Transition.REPEATED : type;
        RolloutEvent event =
                RolloutEvent.requested(next, nowMs, rollout.step(), author).withReason("", note.comment());
        if (this == REPEAT) {
            // Otherwise a later resume, for example at a gate, would waive the suspects of this pause.
            return rollout.after(event).withCanaries(rollout.canaries().withSuspects(List.of()));
        } else if (this != RESUME || rollout.isScheduled()) {
            return rollout.after(event);
        }
        Canaries canaries = rollout.canaries().waivingSuspects();
        return unproven
                ? rollout.after(event)
                        .withCanaries(canaries)
                        .withCoverage(canaries.coverage()
                                .afterResume(canaries.rosters().isEmpty()))
                : rollout.after(event.withCause(rollout.latest().cause())).withCanaries(canaries);
    }

    private static String advice(Rollout rollout) {
        if (rollout.state() == RolloutState.SCHEDULED) {
            return "; to prevent it from starting, run 'latchkey rollout abort " + rollout.namespace() + " "
                    + rollout.number() + "'";
        }
        if (rollout.isRetryable()) {
            return "; to start it again, run 'latchkey rollout retry " + rollout.namespace() + " " + rollout.number()
                    + "'";
        }
        return rollout.release() == 0
                ? ""
                : "; to revert it, run 'latchkey rollback " + rollout.namespace() + " --release " + rollout.release()
                        + "'";
    }
}
