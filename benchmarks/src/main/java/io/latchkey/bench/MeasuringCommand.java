package io.latchkey.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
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

    /** Runs the measurement and prints the results. */
    abstract void measure(ServerProcessLauncher launcher) throws Exception;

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
        tool().measureIn(dir(), this::measure);
        return 0;
    }

    /** Measures each kind of server in turn and prints a comparison table. */
    abstract static class ServersCommand extends MeasuringCommand {
        @Option(
                names = "--of",
                split = ",",
                defaultValue = "latchkey,zookeeper",
                paramLabel = "KIND",
                description = "Whose servers. Default: ${DEFAULT-VALUE}.")
        private List<String> kinds = List.of();

        /** Returns the first two lines of the table. */
        abstract String tableHeader();

        /** Returns the number of servers of each kind. */
        abstract int nodes();

        /** Customizes the launcher. */
        ServerProcessLauncher configureLauncher(ServerProcessLauncher usual) throws IOException {
            return usual;
        }

        abstract void measure(String kind, BenchEnsemble servers, ServerProcessLauncher launcher)
                throws IOException, InterruptedException;

        @Override
        void checkOptions() {
            check(
                    FailoverCommand.KINDS.containsAll(kinds),
                    "--of is latchkey or zookeeper, not " + String.join(",", kinds));
        }

        @Override
        final void measure(ServerProcessLauncher usual) throws IOException, InterruptedException {
            System.out.println("\n" + tableHeader());
            ServerProcessLauncher launcher = configureLauncher(usual);
            for (String kind : kinds) {
                System.err.println(kind + " ...");
                try (BenchEnsemble servers = launcher.start(kind, kind, nodes())) {
                    measure(kind, servers, launcher);
                }
            }
        }
    }
}
