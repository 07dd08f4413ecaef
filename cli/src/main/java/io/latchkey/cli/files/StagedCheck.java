package io.latchkey.cli.files;

import io.latchkey.client.internal.config.SharedMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Runs the {@code --check} command on a private copy of the files that a change would produce. */
record StagedCheck(String command, ShellRunner shell) {
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(3);

    /** Called periodically while the command runs. */
    interface Progress {
        void stillRunning() throws InterruptedException;
    }

    /** Returns the exit code of the command, or 0 if the change produces no file to check. */
    int run(MirroredFiles target, SharedMap<String, FileContent> values, Progress progress)
            throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("latchkey-sync-"); // readable only by its owner
        try {
            Path staged = target.stage(directory, values);
            if (!Files.exists(staged)) {
                return 0;
            }
            CompletableFuture<Integer> run = shell.start(command, Map.of("LATCHKEY_STAGED", staged.toString()));
            while (ShellRunner.await(run, PROGRESS_INTERVAL).isEmpty()) {
                progress.stillRunning();
            }
            return run.join();
        } finally {
            try (Stream<Path> all = Files.walk(directory)) {
                for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(each);
                }
            }
        }
    }
}
