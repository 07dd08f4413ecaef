package io.latchkey.cli.files;

import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.settings.IoErrorMessages;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command after changes, one run at a time. Any number of changes during a run trigger one more run. A marker
 * file exists until the command succeeds, so that the next process reruns it.
 */
final class ChangeHook {
    static final String DUE = ".latchkey-sync.due";
    private static final String DUE_TEXT = "the command has not succeeded since the last change\n";

    private final @Nullable String command;
    private final Path folder;
    private final Path mark;
    private final ShellRunner shell;
    private final Consumer<String> output;
    /** The changes since the last run started, including those that triggered it. */
    private final AtomicInteger changes = new AtomicInteger();

    private CompletableFuture<Integer> last = CompletableFuture.completedFuture(0);

    /**
     * @param command the shell command, or null for none
     * @param mark the marker file
     * @param atMost the timeout of a run
     */
    ChangeHook(@Nullable String command, Path mark, Duration atMost, Consumer<String> output) {
        this.shell = new ShellRunner(atMost, output);
        this.command = command;
        this.mark = mark;
        this.folder = Objects.requireNonNull(mark.getParent(), "the marker file has a parent directory");
        this.output = output;
    }

    boolean hasCommand() {
        return command != null;
    }

    /** Returns whether the command has not succeeded since the last change, also of an earlier process. */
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
            return shell.start(line, Map.of("LATCHKEY_DIR", folder.toString()))
                    .thenCompose(exitCode -> ended(line, seen, exitCode));
        } catch (IOException e) {
            output.accept("cannot run the command: " + e.getMessage());
            changes.set(0);
            return CompletableFuture.completedFuture(ExitCode.FAILED);
        }
    }

    private CompletableFuture<Integer> ended(String line, int seen, int exitCode) {
        if (exitCode != 0) {
            output.accept(
                    "the command exited with " + exitCode + "; it will run again after the next change or restart");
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
            output.accept("cannot record the result of the command: " + IoErrorMessages.describe(e));
        }
    }

    /** Waits for all runs and returns the last exit code, or 0 if there was no run. */
    int await() {
        return last.join();
    }

    /** Like {@link #await}, but returns empty if a run is still in progress after the timeout. */
    OptionalInt await(Duration timeout) throws InterruptedException {
        return ShellRunner.await(last, timeout);
    }
}
