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
 * Runs a command after changes, one at a time. Changes that come while it runs are followed by one more run, however
 * many they are. A file says that it has not succeeded yet, so that the next process runs it again.
 */
final class ChangeHook {
    static final String DUE = ".latchkey-sync.due";
    private static final String DUE_TEXT = "the command has not succeeded since the last change\n";

    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration MERCY = Duration.ofSeconds(10);

    private final @Nullable String command;
    private final Path folder;
    private final Path mark;
    private final Duration atMost;
    private final Consumer<String> say;
    /** Changes since the last run began, with those that it was begun for. */
    private final AtomicInteger changes = new AtomicInteger();

    private CompletableFuture<Integer> last = CompletableFuture.completedFuture(0);

    /**
     * Runs nothing yet.
     *
     * @param command for the shell; null for none
     * @param mark    the file that is there until it has succeeded
     * @param atMost  how long a run may take
     */
    ChangeHook(@Nullable String command, Path mark, Duration atMost, Consumer<String> say) {
        this.atMost = atMost;
        this.command = command;
        this.mark = mark;
        this.folder = Objects.requireNonNull(mark.getParent(), "the marker file has a parent directory");
        this.say = say;
    }

    /** Whether the command has not succeeded since the last change. To be asked before the first change. */
    boolean isDue() {
        return command != null && Files.exists(mark);
    }

    /** Something has changed. Always the same thread. */
    void changed() {
        if (command != null && changes.getAndIncrement() == 0) {
            last = run(command, 1);
        }
    }

    /** Completes when there is nothing left to run the command for. */
    private CompletableFuture<Integer> run(String line, int seen) {
        note(true);
        try {
            ProcessBuilder shell = new ProcessBuilder(Platform.present().typed(line)).inheritIO();
            shell.environment().put("LATCHKEY_DIR", folder.toString());
            Process process = shell.start();
            limit(process);
            return process.onExit().thenCompose(over -> ended(line, seen, over.exitValue()));
        } catch (IOException e) {
            say.accept("cannot run the command: " + e.getMessage());
            changes.set(0);
            return CompletableFuture.completedFuture(ExitCode.FAILED);
        }
    }

    /** Nothing else is run until it has ended. */
    private void limit(Process process) {
        String limit = DurationConverter.of(atMost.toMillis());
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
            after(MERCY, process, () -> all.forEach(ProcessHandle::destroyForcibly));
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
            note(false); // before the count goes down, since then the next run may begin
        }
        int left = changes.addAndGet(-seen);
        return left > 0 ? run(line, left) : CompletableFuture.completedFuture(exitCode);
    }

    private void note(boolean due) {
        try {
            if (due) {
                Files.writeString(mark, DUE_TEXT);
            } else {
                RetryingFileOps.delete(mark);
            }
        } catch (IOException e) {
            say.accept("cannot record the result of the command: " + IoErrorMessages.why(e));
        }
    }

    /** The exit code of the last run, once all have ended; 0 if there was none. */
    int await() {
        return last.join();
    }
}
