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

/** A process of ours, with what it says in a file. Ended by {@link #close} whatever happens. */
final class Program implements AutoCloseable {
    static final Path JAR = Repository.DISTRIBUTION.resolve("target/latchkey.jar");

    /** Most programs here end soon, so what takes longer to compile does not pay. */
    static final List<String> SHORT_LIVED = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:CICompilerCount=1",
            "-XX:C1MaxInlineSize=10",
            "-XX:-UsePerfData",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseTransparentHugePages");

    /** A server that ends as soon as it has served, since there is no process of that number. */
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
    private final Path output;
    /** What it had said when it was closed. */
    private volatile @Nullable String lastSaid;

    private Program(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /** Starts the jar that is shipped. */
    static Program latchkey(Path output, List<String> arguments) {
        List<String> java = new ArrayList<>(List.of(java(), "-Xmx256m"));
        java.addAll(SHORT_LIVED);
        java.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "-jar", JAR.toString()));
        List<String> command = new ArrayList<>(java);
        command.addAll(1, archive(java, arguments.get(0)));
        command.addAll(arguments);
        return start(output, command, Map.of());
    }

    /** A server with so much heap, and otherwise the options that it is shipped with: it ends when that is not enough. */
    static Program server(Path output, int heapMib, Path config) {
        List<String> command = new ArrayList<>(List.of(java()));
        try (Stream<String> shipped = Files.lines(Repository.DISTRIBUTION.resolve("conf/jvm.options"))) {
            shipped.filter(line -> line.startsWith("-")).forEach(command::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        command.addAll(archive(List.of(java(), "-Xmx256m", "-jar", JAR.toString()), "server"));
        command.addAll(List.of("-Xmx" + heapMib + "m", "-XX:TieredStopAtLevel=1", "-jar", JAR.toString()));
        command.addAll(List.of("server", "--config", config.toString()));
        return start(output, command, Map.of());
    }

    /** One with what servers have, and a smaller one for all other commands. */
    private static List<String> archive(List<String> java, String command) {
        return List.of("server", "dev").contains(command)
                ? ClassArchive.options("server", java, JAR, REHEARSAL)
                : ClassArchive.options("command", java, JAR, List.of("status", "--api", "http://127.0.0.1:1"));
    }

    /** Starts a class of the test's own class path. */
    static Program java(Path output, String mainClass, List<String> arguments) {
        List<String> command = TestClassPath.java(mainClass);
        command.addAll(arguments);
        return start(output, command, Map.of());
    }

    /** Starts one of the samples, with its name and its options. */
    static Program sample(Path output, String server, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--server", server));
        if (!all.contains("--session")) {
            all.addAll(List.of("--session", String.valueOf(TolerantClients.SESSION.toSeconds())));
        }
        return java(output, Samples.class.getName(), all);
    }

    static Program start(Path output, List<String> command, Map<String, String> environment) {
        List<String> all = new ArrayList<>(Signals.heard());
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

    /** Everything it has said so far. */
    String said() {
        try {
            return Files.readString(output, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The same, also when its file is gone; nothing if it was never closed, as a server that was killed and started
     * again.
     */
    String lastSaid() {
        String last = lastSaid;
        return last != null ? last : Files.exists(output) ? said() : "";
    }

    @Override
    public String toString() {
        return output.getFileName() + ", process " + process.pid();
    }

    /** Waits until it has said something. */
    void awaitSaid(String words) {
        Waiting.until("it says '" + words + "'", this::said, () -> said().contains(words) || !running());
        if (!said().contains(words)) {
            throw new AssertionError(
                    "ended with " + process.exitValue() + " before it said '" + words + "':\n" + said());
        }
    }

    /** Waits for its end and returns its exit code. */
    int awaitEnd() throws InterruptedException {
        return awaitEnd(Waiting.DEADLINE);
    }

    /** For what takes longer than others, as building does. */
    int awaitEnd(Duration patience) throws InterruptedException {
        if (!process.waitFor(patience.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("still running; it said:\n" + said());
        }
        return process.exitValue();
    }

    /** Ctrl-C. */
    void interrupt() throws IOException, InterruptedException {
        signal("INT");
    }

    /** What init systems send. */
    void terminate() throws IOException, InterruptedException {
        signal("TERM");
    }

    private void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid()))
                .inheritIO()
                .start()
                .waitFor();
    }

    /**
     * As a long pause of the garbage collector does it, or a machine that sleeps: it stands still until {@link #thaw}.
     */
    void freeze() throws IOException, InterruptedException {
        signal("STOP");
    }

    void thaw() throws IOException, InterruptedException {
        signal("CONT");
    }

    /** A line for its standard input. */
    void tell(String line) throws IOException {
        process.outputWriter().write(line + "\n");
        process.outputWriter().flush();
    }

    /** The end without warning: SIGKILL. */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        try {
            process.waitFor();
            if (Files.exists(output)) {
                lastSaid = said();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
