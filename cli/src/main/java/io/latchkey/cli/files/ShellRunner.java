package io.latchkey.cli.files;

import io.latchkey.cli.support.Background;
import io.latchkey.cli.support.CommandJvmOptions;
import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ProcessTree;
import io.latchkey.zab.platform.Platform;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Runs shell commands with this process's standard streams.
 *
 * @param atMost the maximum run time of a command
 */
record ShellRunner(Duration atMost, Consumer<String> output) {
    private static final Duration LONG = Duration.ofSeconds(30);

    /** Starts a command. The future completes with its exit code. */
    CompletableFuture<Integer> start(String line, Map<String, String> environment) throws IOException {
        ProcessBuilder shell = new ProcessBuilder(Platform.current().shellCommand(line)).inheritIO();
        CommandJvmOptions.restoreVariables(shell);
        shell.environment().putAll(environment);
        Process process = shell.start();
        return Background.supply("shell", () -> supervise(process));
    }

    private int supervise(Process process) throws InterruptedException {
        Duration left = atMost;
        if (LONG.compareTo(atMost) < 0 && !process.waitFor(LONG)) {
            output.accept("the command is still running; it will be terminated after " + limit());
            left = atMost.minus(LONG);
        }
        if (!process.waitFor(left)) {
            output.accept("terminating the command after " + limit() + "; raise --exec-timeout to allow more time");
            ProcessTree.terminate(process);
        }
        return process.waitFor();
    }

    private String limit() {
        return DurationConverter.format(atMost.toMillis());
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
}
