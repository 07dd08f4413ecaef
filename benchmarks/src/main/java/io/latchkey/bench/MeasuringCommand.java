package io.latchkey.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** A command that starts servers in a dedicated directory and measures them. */
@Command(mixinStandardHelpOptions = true, sortOptions = false)
abstract class MeasuringCommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable BenchMain tool;

    /** Returns the servers' data directory, or null to use the tool's option. */
    @Nullable
    Path dir() {
        return null;
    }

    /** Validates the options before anything is started. */
    void checkOptions() {}

    /** Locates or builds the programs to measure, before any directory is created for their servers. */
    void prepare() throws IOException, InterruptedException {}

    /** Runs the measurement and prints the results. */
    abstract void measure(ServerProcessLauncher launcher) throws Exception;

    /** Returns the exit code after a completed measurement. */
    int exitCode() {
        return 0;
    }

    /** Returns another build of Latchkey; see {@link Build#of}. */
    final Build build(String revision) throws IOException, InterruptedException {
        return Build.of(revision, repository(), repository().resolve("benchmarks/target/commits"));
    }

    final Path repository() {
        return tool().repository();
    }

    final void check(boolean holds, String otherwise) {
        tool().check(holds, otherwise);
    }

    private BenchMain tool() {
        if (tool == null) {
            throw new IllegalStateException("a command of the load tool alone");
        }
        return tool;
    }

    @Override
    public final Integer call() throws Exception {
        checkOptions();
        prepare();
        tool().measureIn(dir(), this::measure);
        return exitCode();
    }
}
