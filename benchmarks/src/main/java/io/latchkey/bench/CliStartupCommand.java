package io.latchkey.bench;

import io.latchkey.bench.Comparison.Rounds;
import io.latchkey.bench.Comparison.SliceRunner;
import io.latchkey.bench.MeasurementSeries.Slice;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures whole processes of the CLI, as a script would call them. */
@Command(
        name = "cli",
        usageHelpWidth = 110,
        description = "Measures CLI commands from process start to exit, alternating with a JVM that runs an empty"
                + " main method.")
final class CliStartupCommand extends MeasuringCommand {
    private static final int WARM_UP_ROUNDS = 3;

    private static final List<List<String>> COMMANDS = List.of(
            List.of("put", "bench/key", "value"),
            List.of("get", "bench/key"),
            List.of("get", "bench/key", "-o", "json"),
            List.of("lock", "bench", "--", "true"),
            List.of("status"));

    @Option(
            names = "--rounds",
            defaultValue = "20",
            paramLabel = "N",
            description = "Runs of each command. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--launcher",
            paramLabel = "FILE",
            description = "The bin/latchkey script to measure. Default: the one that the working tree ships.")
    private @Nullable Path script;

    /** The baseline. */
    static final class EmptyProgram {
        private EmptyProgram() {}

        public static void main(String[] args) {
            // Only the JVM's own startup and exit are measured.
        }
    }

    @Override
    void checkOptions() {
        check(rounds >= 1 && rounds <= 1_000, "--rounds must be between 1 and 1000, but is " + rounds);
        check(script == null || Files.isExecutable(script), "--launcher " + script + " must be an executable file");
    }

    @Override
    void measure(ServerProcessLauncher launcher) throws IOException, InterruptedException {
        try (BenchEnsemble server = launcher.startLatchkey("A", 1, List.of("--http-enabled", "true"))) {
            Map<String, String> environment = Map.of(
                    "LATCHKEY_SERVER", server.connectString(),
                    "LATCHKEY_API", ZooServers.httpUrl(server.processes().get(0)),
                    "LATCHKEY_LOGIN_FILE", launcher.dir().resolve("logins.json").toString());
            String classes = launcher.classPath().split(File.pathSeparator, 2)[0];
            List<SliceRunner> programs = new ArrayList<>();
            programs.add(
                    timed(List.of(launcher.java().toString(), "-cp", classes, EmptyProgram.class.getName()), Map.of()));
            String program = (script == null ? launcher.script() : script).toString();
            new ProcessBuilder(program, "--create-cache").inheritIO().start().waitFor();
            for (List<String> arguments : COMMANDS) {
                List<String> line = new ArrayList<>(List.of(program));
                line.addAll(arguments);
                programs.add(timed(line, environment));
            }
            Rounds.of(WARM_UP_ROUNDS, 0, 0, programs);
            print(Rounds.of(rounds, 0, 0, programs).series());
        }
    }

    private static SliceRunner timed(List<String> command, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        return (warmUp, measured) -> {
            long start = System.nanoTime();
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IOException("'" + String.join(" ", command) + "' failed: " + output.strip());
            }
            return Slice.ofOne(System.nanoTime() - start, Double.NaN);
        };
    }

    private static void print(List<MeasurementSeries> results) {
        MeasurementSeries bare = results.get(0);
        System.out.println("| program | median ms | **bare JVM starts** |");
        System.out.println("| --- | ---: | :---: |");
        System.out.printf(Locale.ROOT, "| bare JVM | %,.0f | - |%n", bare.micros(50) / 1e3);
        for (int i = 0; i < COMMANDS.size(); i++) {
            MeasurementSeries command = results.get(i + 1);
            System.out.printf(
                    Locale.ROOT,
                    "| `latchkey %s` | %,.0f | %s |%n",
                    String.join(" ", COMMANDS.get(i)),
                    command.micros(50) / 1e3,
                    bare.speedRatio(command));
        }
    }
}
