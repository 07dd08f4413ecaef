package io.latchkey.server.api.rollout;

/** The state of a rollout. The external names are stored. */
public enum RolloutState {
    SCHEDULED,
    RUNNING,
    PAUSED,
    COMPLETED,
    /** Ended automatically because the values caused harm. */
    ROLLED_BACK,
    /** Ended by a user. */
    ABORTED,
    /** Ended because one of its keys was published. */
    SUPERSEDED,
    /** Could not start at its scheduled time. */
    CANCELLED;

    public boolean isActive() {
        return this == SCHEDULED || isInProgress();
    }

    /** Returns whether it is running or paused. */
    public boolean isInProgress() {
        return this == RUNNING || this == PAUSED;
    }

    @Override
    public String toString() {
        return EnumNames.of(this);
    }
}
