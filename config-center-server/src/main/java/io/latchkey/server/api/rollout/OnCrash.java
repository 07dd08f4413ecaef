package io.latchkey.server.api.rollout;

/** What the crash of a canary does. */
public enum OnCrash {
    ROLLBACK,
    /** Applies only to a process that started with the values. */
    PAUSE,
    IGNORE;

    @Override
    public String toString() {
        return EnumNames.of(this);
    }
}
