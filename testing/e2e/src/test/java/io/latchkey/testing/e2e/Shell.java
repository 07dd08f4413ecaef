package io.latchkey.testing.e2e;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs Latchkey commands against the first server of a cluster. */
record Shell(Path dir, Cluster cluster) {
    /** A shell command that runs until the test terminates it. */
    static final String RUN_UNTIL_KILLED = "sleep 3600";

    /** Starts a command as a process. */
    Program start(String... command) {
        return Program.latchkey(dir.resolve(command[0] + "-" + System.nanoTime()), arguments(command));
    }

    /** Starts a command inside a script, which runs it as {@code "$@"}. */
    Program startInScript(String script, String... command) {
        List<String> all = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        all.addAll(List.of(Program.java(), "-jar", Program.JAR.toString()));
        all.addAll(arguments(command));
        return Program.start(dir.resolve(command[0] + "-" + System.nanoTime()), all, Map.of());
    }

    /** Runs a command in a separate process. */
    CommandResult run(String... command) throws InterruptedException {
        return CommandResult.ofProcess(dir, arguments(command));
    }

    /** Runs a command in this process. */
    CommandResult runInProcess(String... command) {
        return CommandResult.inProcess(arguments(command));
    }

    /**
     * Adds the server and, for {@code lock} and {@code elect}, a session timeout that survives a busy machine's pauses.
     */
    private List<String> arguments(String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        int options = arguments.contains("--") ? arguments.indexOf("--") : arguments.size();
        if (!List.of("lock", "elect").contains(command[0])) {
            arguments.addAll(options, List.of("--api", cluster.api(1)));
            return arguments;
        }
        arguments.addAll(options, List.of("--server", cluster.server(1)));
        if (!arguments.contains("--session")) {
            arguments.addAll(options, List.of("--session", TolerantClients.SESSION.toSeconds() + "s"));
        }
        return arguments;
    }
}
