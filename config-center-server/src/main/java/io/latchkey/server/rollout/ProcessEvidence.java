package io.latchkey.server.rollout;

/**
 * What the leader has observed of one process.
 *
 * @param exposed whether it was selected while it was connected
 * @param canary whether it is exposed, can be observed, and was not waived by a user
 * @param original whether it became a canary before any canary of its application exited in this step
 * @param newcomer whether it started during the rollout, so that a deployment in progress will not replace it again
 * @param supervisor whether it may be a parent process that does not use the values: it says so, or another process with its
 *     name has exited without a successor
 * @param representative whether its last response makes it a witness: it uses the values, or overrides them like all other
 *     canaries of its application
 * @param statusMs how long it has been pending, or has given the same response without interruption
 */
record ProcessEvidence(
        ProcessReport report,
        State state,
        boolean exposed,
        boolean canary,
        boolean original,
        boolean newcomer,
        boolean supervisor,
        boolean representative,
        long statusMs) {
    enum State {
        CONNECTED,
        /** Disconnected without a clean exit, and may still return. */
        LOST,
        CRASHED,
        EXITED,
        /** Did not return, but a server failure may have hidden a clean exit. */
        MISSING;

        boolean isRunning() {
            return this == CONNECTED || this == LOST;
        }
    }

    String name() {
        return report.name();
    }

    boolean isConnected() {
        return state == State.CONNECTED;
    }

    boolean isCanaryWith(ProcessReport.Status status) {
        return canary && isConnected() && report.status() == status;
    }

    /** Returns whether its health is evidence about the values. */
    boolean isWitness() {
        return representative && isConnected() && report.status() != ProcessReport.Status.PENDING;
    }

    /** Returns whether a step can select it by name. */
    boolean isCandidate() {
        return isConnected() && !report.selected() && !report.name().isBlank();
    }
}
