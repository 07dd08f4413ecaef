package io.latchkey.cli.files;

import io.latchkey.cli.support.DurationConverter;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.settings.IoErrorMessages;
import io.latchkey.zab.platform.Platform;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command after changes, one run at a time. Any number of changes during a run trigger one more run. A marker
 * file exists until the command succeeds, so that the next process reruns it.
 */
final class ChangeHook {
    static final String DUE = ".latchkey-sync.due";
    private static final String DUE_TEXT = "the command has not succeeded since the last change\n";

    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration KILL_GRACE = Duration.ofSeconds(10);

    private final @Nullable String command;
    private final Path folder;
    private final Path mark;
    private final Duration atMost;
    private final Consumer<String> say;
    /** The changes since the last run started, including those that triggered it. */
    private final AtomicInteger changes = new AtomicInteger();

    private CompletableFuture<Integer> last = CompletableFuture.completedFuture(0);

    /**
     * @param command the shell command, or null for none
     * @param mark the marker file
     * @param atMost the timeout of a run
     */
    ChangeHook(@Nullable String command, Path mark, Duration atMost, Consumer<String> say) {
        this.atMost = atMost;
        this.command = command;
        this.mark = mark;
        this.folder = Objects.requireNonNull(mark.getParent(), "the marker file has a parent directory");
        this.say = say;
    }

    /** Returns whether the command has not succeeded since the last change. Call before the first change. */
    boolean isDue() {
        return command != null && Files.exists(mark);
    }

    /** Signals a change. Must always be called from the same thread. */
    void changed() {
        if (command != null && changes.getAndIncrement() == 0) {
            last = run(command, 1);
        }
    }

    /** Completes when no further run is pending. */
    private CompletableFuture<Integer> run(String line, int seen) {
        setMarker(true);
        try {
            ProcessBuilder shell = new ProcessBuilder(Platform.current().shellCommand(line)).inheritIO();
            shell.environment().put("LATCHKEY_DIR", folder.toString());
            Process process = shell.start();
            enforceTimeout(process);
            return process.onExit().thenCompose(over -> ended(line, seen, over.exitValue()));
        } catch (IOException e) {
            say.accept("cannot run the command: " + e.getMessage());
            changes.set(0);
            return CompletableFuture.completedFuture(ExitCode.FAILED);
        }
    }

    /** Enforces the timeout, because no other run starts until the process exits. */
    private void enforceTimeout(Process process) {
        String limit = DurationConverter.format(atMost.toMillis());
        if (LONG.compareTo(atMost) < 0) {
            after(
                    LONG,
                    process,
                    () -> say.accept("the command is still running; it will be terminated after " + limit));
        }
        after(atMost, process, () -> {
            say.accept("terminating the command after " + limit + "; raise --exec-timeout to allow more time");
            List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .toList();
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

    private CompletableFuture<Integer> ended(String line, int seen, int exitCode) {
        if (exitCode != 0) {
            say.accept("the command exited with " + exitCode + "; it will run again after the next change or restart");
        } else {
            setMarker(false); // Update the marker before decrementing the count, which lets the next run start.
        }
        int left = changes.addAndGet(-seen);
        return left > 0 ? run(line, left) : CompletableFuture.completedFuture(exitCode);
    }

    private void setMarker(boolean due) {
        try {
            if (due) {
                Files.writeString(mark, DUE_TEXT);
            } else {
                RetryingFileOps.delete(mark);
            }
        } catch (IOException e) {
            say.accept("cannot record the result of the command: " + IoErrorMessages.describe(e));
        }
    }

    /** Waits for all runs and returns the last exit code, or 0 if there was no run. */
    int await() {
        return last.join();
    }
}
