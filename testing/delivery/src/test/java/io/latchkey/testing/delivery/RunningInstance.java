package io.latchkey.testing.delivery;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One process of {@link ReportingApplication}. */
final class RunningInstance {
    private static final long START_SECONDS_MAX = 300;
    /** The class path without the CLI and the browser driver, which applications do not have. */
    static final String CLASS_PATH = Stream.of(
                    System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                            .split(File.pathSeparator))
            .filter(entry -> !entry.matches(".*/(cli|distribution|e2e)/target/.*") && !entry.contains("selenium"))
            .collect(Collectors.joining(File.pathSeparator));

    final String kind;
    final String name;
    final String zone;
    /** A local greeting that overrides the published one; empty for none. */
    final String greeting;

    private final Path file;
    private final Path log;
    private final Process process;
    private boolean frozen;

    RunningInstance(Path directory, String kind, String servers, String name, String zone, String greeting)
            throws IOException {
        this.kind = kind;
        this.name = name;
        this.zone = zone;
        this.greeting = greeting;
        this.file = Files.createTempFile(directory, name + "-", ".uses");
        this.log = directory.resolve(name + ".log");
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx96m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                CLASS_PATH,
                ReportingApplication.class.getName(),
                kind,
                file.toString(),
                servers,
                name,
                zone));
        if (!greeting.isEmpty()) {
            command.add("--greeting=" + greeting);
        }
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    void awaitStart() throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS_MAX);
        while (uses().isEmpty()) {
            if (!process.isAlive() || System.nanoTime() > deadline) {
                throw new AssertionError(name + " did not start: " + output());
            }
            Thread.sleep(5);
        }
    }

    String output() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isFrozen() {
        return frozen;
    }

    /** Returns the values that the instance last wrote to its file. */
    Map<String, String> uses() {
        Map<String, String> uses = new TreeMap<>();
        try {
            Files.readAllLines(file).forEach(line -> {
                int at = line.indexOf('=');
                uses.put(line.substring(0, at), line.substring(at + 1));
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return uses;
    }

    /** Returns values that the instance wrote after this call started. */
    Map<String, String> usesNow() throws InterruptedException {
        Map<String, String> before = uses();
        while (!frozen) {
            Map<String, String> now = uses();
            // a write that was in progress may contain older values
            if (beat(now) >= beat(before) + 2) {
                return now;
            }
            if (!process.isAlive()) {
                throw new AssertionError(name + " has exited: " + output());
            }
            Thread.sleep(2);
        }
        return before;
    }

    private static int beat(Map<String, String> uses) {
        return Integer.parseInt(uses.getOrDefault("beat", "0"));
    }

    void freeze(boolean stop) throws IOException, InterruptedException {
        frozen = stop;
        signal(stop ? "STOP" : "CONT");
        boolean done = !stop;
        while (!done) {
            done = isStopped(); // on a busy machine, its threads keep running for a while
        }
    }

    private boolean isStopped() throws IOException, InterruptedException {
        Process ps = new ProcessBuilder("ps", "-o", "state=", "-p", String.valueOf(process.pid())).start();
        String state = new String(ps.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        return ps.waitFor() == 0 && state.strip().startsWith("T");
    }

    void terminate() throws IOException, InterruptedException {
        signal("TERM");
        process.waitFor();
    }

    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    private void signal(String name) throws IOException, InterruptedException {
        int code = new ProcessBuilder("kill", "-" + name, String.valueOf(process.pid()))
                .start()
                .waitFor();
        if (code != 0) {
            throw new AssertionError("kill exited with " + code);
        }
    }
}
