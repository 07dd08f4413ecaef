package io.latchkey.cli.support;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Stops a user's shell command with everything that it has started. */
public final class ProcessTree {
    private static final Duration KILL_GRACE = Duration.ofSeconds(10);

    private ProcessTree() {}

    /**
     * Sends the termination signal, and kills the processes that ignore it, even if their shell has exited.
     *
     * @return a future that completes once all have exited or have been killed
     */
    public static CompletableFuture<Void> terminate(Process shell) {
        List<ProcessHandle> all =
                Stream.concat(Stream.of(shell.toHandle()), shell.descendants()).toList();
        all.forEach(ProcessHandle::destroy);
        return CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .thenApply(exited -> true)
                .completeOnTimeout(false, KILL_GRACE.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(() -> all.forEach(ProcessHandle::destroyForcibly));
    }
}
