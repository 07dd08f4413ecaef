package io.latchkey.testing.e2e;

import io.latchkey.client.testing.Repository;
import io.latchkey.samples.Samples;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A child process whose output goes to a file. {@link #close} always kills it. */
final class Program implements AutoCloseable {
    static final Path JAR = Repository.DISTRIBUTION.resolve("target/latchkey.jar");

    /** As in jvm.options. A class archive works only with the kind of headers that it was created with. */
    private static final String COMPACT_HEADERS = "-XX:+UseCompactObjectHeaders";

    /** Most processes here are short-lived, so expensive JIT compilation does not pay off. */
    static final List<String> SHORT_LIVED = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:CICompilerCount=1",
            "-XX:C1MaxInlineSize=10",
            "-XX:-UsePerfData",
            COMPACT_HEADERS,
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseTransparentHugePages");

    /** Runs a server that exits as soon as it has served, because no process has that PID. */
    private static final List<String> REHEARSAL = List.of(
            "server",
            "--data-dir",
            "SCRATCH/data",
            "--client-port",
            "0",
            "--http-port",
            "0",
            "--rehearse",
            "--end-with",
            String.valueOf(Integer.MAX_VALUE));

    private final Process process;
    private final Path outputFile;
    /** The output at the time of {@link #close}. */
    private volatile @Nullable String lastOutput;

    private Program(Process process, Path output) {
        this.process = process;
        this.outputFile = output;
    }

    /** Starts the shipped jar. */
    static Program latchkey(Path output, List<String> arguments) {
        List<String> java = new ArrayList<>(List.of(java(), "-Xmx256m"));
        java.addAll(SHORT_LIVED);
        java.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "-jar", JAR.toString()));
        List<String> command = new ArrayList<>(java);
        command.addAll(1, archive(java, arguments.get(0)));
        command.addAll(arguments);
        return start(output, command, Map.of());
    }

    /**
     * Starts a server with this heap size and the shipped JVM options, with which it exits when it runs out of memory.
     */
    static Program server(Path output, int heapMib, Path config) {
        List<String> command = new ArrayList<>(List.of(java()));
        try (Stream<String> shipped = Files.lines(Repository.DISTRIBUTION.resolve("conf/jvm.options"))) {
            shipped.filter(line -> line.startsWith("-")).forEach(command::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        command.addAll(archive(List.of(java(), "-Xmx256m", COMPACT_HEADERS, "-jar", JAR.toString()), "server"));
        command.addAll(List.of("-Xmx" + heapMib + "m", "-XX:TieredStopAtLevel=1", "-jar", JAR.toString()));
        command.addAll(List.of("server", "--config", config.toString()));
        return start(output, command, Map.of());
    }

    /** Returns the options for a class archive: one for servers, and a smaller one for all other commands. */
    private static List<String> archive(List<String> java, String command) {
        return List.of("server", "dev").contains(command)
                ? ClassArchive.options("server", java, JAR, REHEARSAL)
                : ClassArchive.options("command", java, JAR, List.of("status", "--api", "http://127.0.0.1:1"));
    }

    /** Starts a class from the test class path. */
    static Program java(Path output, String mainClass, List<String> arguments) {
        List<String> command = TestClassPath.java(mainClass);
        command.addAll(arguments);
        return start(output, command, Map.of());
    }

    /** Starts a sample, given its name and options. */
    static Program sample(Path output, String server, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--server", server));
        if (!all.contains("--session")) {
            all.addAll(List.of("--session", String.valueOf(TolerantClients.SESSION.toSeconds())));
        }
        return java(output, Samples.class.getName(), all);
    }

    static Program start(Path output, List<String> command, Map<String, String> environment) {
        List<String> all = new ArrayList<>(Signals.restoringPrefix());
        all.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(all)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("LATCHKEY_"));
        builder.environment().put("LC_ALL", "C.UTF-8"); // arguments are decoded by the locale
        builder.environment().putAll(environment);
        try {
            Program program = new Program(builder.start(), output);
            FailureOutputExtension.remember(program);
            return program;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String java() {
        return ProcessHandle.current().info().command().orElse("java");
    }

    long pid() {
        return process.pid();
    }

    boolean running() {
        return process.isAlive();
    }

    /** Returns all output so far. */
    String output() {
        try {
            return Files.readString(outputFile, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the output even if its file has been deleted; empty if the process was never closed, as for a server that
     * was killed and restarted.
     */
    String lastOutput() {
        String last = lastOutput;
        return last != null ? last : Files.exists(outputFile) ? output() : "";
    }

    @Override
    public String toString() {
        return outputFile.getFileName() + ", process " + process.pid();
    }

    /** Waits until the output contains the text. */
    void awaitOutput(String text) {
        Waiting.until("the process prints '" + text + "'", this::output, () -> output().contains(text) || !running());
        if (!output().contains(text)) {
            throw new AssertionError(
                    "exited with " + process.exitValue() + " before printing '" + text + "':\n" + output());
        }
    }

    /** Waits for the process to exit, and returns its exit code. */
    int awaitExit() throws InterruptedException {
        return awaitExit(Waiting.DEADLINE);
    }

    /** Waits with a longer timeout, for example for a build. */
    int awaitExit(Duration timeout) throws InterruptedException {
        if (!process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("still running; output:\n" + output());
        }
        return process.exitValue();
    }

    /** Sends SIGINT, as Ctrl-C does. */
    void interrupt() throws IOException, InterruptedException {
        signal("INT");
    }

    /** Sends SIGTERM, as init systems do. */
    void terminate() throws IOException, InterruptedException {
        signal("TERM");
    }

    private void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid()))
                .inheritIO()
                .start()
                .waitFor();
    }

    /** Pauses the process until {@link #thaw}, as a long GC pause or system sleep does. */
    void freeze() throws IOException, InterruptedException {
        signal("STOP");
    }

    void thaw() throws IOException, InterruptedException {
        signal("CONT");
    }

    /** Writes a line to standard input. */
    void sendLine(String line) throws IOException {
        process.outputWriter().write(line + "\n");
        process.outputWriter().flush();
    }

    /** Sends SIGKILL. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        try {
            process.waitFor();
            if (Files.exists(outputFile)) {
                lastOutput = output();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
