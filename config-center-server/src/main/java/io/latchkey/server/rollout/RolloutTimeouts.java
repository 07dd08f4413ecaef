package io.latchkey.server.rollout;

/**
 * How long a rollout waits for its instances.
 *
 * @param graceMs how long a process may be disconnected before it counts as crashed
 */
record RolloutTimeouts(long graceMs) {
    private static final long TIMEOUT_MS_MIN = 60_000;

    /** Returns how long a canary has to answer, and how long a process has to succeed one that exited. */
    long timeoutMs() {
        return Math.max(TIMEOUT_MS_MIN, lastReplacementMs());
    }

    /** Returns the age at which a process is no longer taken for a short job. */
    long steadyMs() {
        return 3 * graceMs;
    }

    /** Returns how long the last replacement is reserved for a new process, which a deployment will not stop again. */
    long lastReplacementMs() {
        return 3 * graceMs;
    }
}
