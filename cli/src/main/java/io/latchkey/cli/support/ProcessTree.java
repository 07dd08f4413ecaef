package io.latchkey.cli.support;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Stops a user's shell command with everything that it has started. */
public final class ProcessTree {
    private static final Duration KILL_GRACE = Duration.ofSeconds(10);
    private static final long POLL_MILLIS = 20;

    private ProcessTree() {}

    /**
     * Sends the termination signal, and kills the processes that ignore it, even if their shell has exited. Returns once all
     * have exited or have been killed. An interrupt ends the grace period.
     */
    public static void terminate(Process shell) {
        List<ProcessHandle> all =
                Stream.concat(Stream.of(shell.toHandle()), shell.descendants()).toList();
        all.forEach(ProcessHandle::destroy);
        long end = System.nanoTime() + KILL_GRACE.toNanos();
        try {
            while (all.stream().anyMatch(ProcessHandle::isAlive) && System.nanoTime() - end < 0) {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        all.forEach(ProcessHandle::destroyForcibly);
    }
}
