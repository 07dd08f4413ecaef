package io.latchkey.testing.faults.cluster;

/** Waits for child processes. */
public final class Processes {
    private Processes() {}

    /** Waits even if the thread is interrupted, without the common pool that {@link Process#onExit} depends on. */
    public static void awaitExit(Process process) {
        boolean interrupted = false;
        while (process.isAlive()) {
            try {
                process.waitFor();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
