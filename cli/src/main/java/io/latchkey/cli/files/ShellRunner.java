package io.latchkey.cli.files;

import io.latchkey.cli.support.CommandJvmOptions;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.zab.platform.Platform;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs shell commands with this process's standard streams.
 *
 * @param atMost the maximum run time of a command
 */
record ShellRunner(Duration atMost, Consumer<String> output) {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration KILL_GRACE = Duration.ofSeconds(10);

    /** Starts a command. The future completes with its exit code. */
    CompletableFuture<Integer> start(String line, Map<String, String> environment) throws IOException {
        ProcessBuilder shell = new ProcessBuilder(Platform.current().shellCommand(line)).inheritIO();
        CommandJvmOptions.restoreVariables(shell);
        shell.environment().putAll(environment);
        Process process = shell.start();
        List<ProcessHandle> terminated = new CopyOnWriteArrayList<>();
        enforceTimeout(process, terminated);
        return process.onExit()
                .thenCompose(shellProcess -> killSurvivors(terminated).thenApply(done -> shellProcess.exitValue()));
    }

    /** A descendant that ignores the termination signal outlives its shell, and must not overlap the next command. */
    private static CompletableFuture<Boolean> killSurvivors(List<ProcessHandle> terminated) {
        return CompletableFuture.allOf(
                        terminated.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .thenApply(exited -> true)
                .completeOnTimeout(false, KILL_GRACE.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((exited, failure) -> terminated.forEach(ProcessHandle::destroyForcibly));
    }

    /** Returns the exit code of a command, or empty if it is still running after the timeout. */
    static OptionalInt await(CompletableFuture<Integer> command, Duration timeout) throws InterruptedException {
        try {
            return OptionalInt.of(command.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return OptionalInt.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot wait for the command", e);
        }
    }

    /** Terminates the process and its descendants after the timeout. */
    private void enforceTimeout(Process process, List<ProcessHandle> terminated) {
        String limit = DurationConverter.format(atMost.toMillis());
        if (LONG.compareTo(atMost) < 0) {
            after(
                    LONG,
                    process,
                    () -> output.accept("the command is still running; it will be terminated after " + limit));
        }
        after(atMost, process, () -> {
            output.accept("terminating the command after " + limit + "; raise --exec-timeout to allow more time");
            List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .toList();
            terminated.addAll(all);
            all.forEach(ProcessHandle::destroy);
            after(KILL_GRACE, process, () -> all.forEach(ProcessHandle::destroyForcibly));
        });
    }

    private static void after(Duration time, Process process, Runnable then) {
        CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (process.isAlive()) {
                        then.run();
                    }
                });
    }
}
