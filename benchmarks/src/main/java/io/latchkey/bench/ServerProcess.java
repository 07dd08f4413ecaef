package io.latchkey.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A server that this tool has started. Its process may end, and be started again on the same data. */
final class ServerProcess {
    private static final int WORD_WITHIN_MS = 2_000;
    private static final String MODE = "Mode: ";
    private static final String ZXID = "Zxid: ";
    private static final long LOOK_NANOS = 100_000;

    private final List<String> command;
    private final Path home;
    final InetSocketAddress address;
    private Process process;

    /** Starts it. */
    ServerProcess(List<String> command, Path home, InetSocketAddress address) throws IOException {
        this.command = command;
        this.home = home;
        this.address = address;
        process = run();
    }

    private Process run() throws IOException {
        return new ProcessBuilder(command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home.resolve("server.log").toFile()))
                .start();
    }

    /** Where it keeps what must survive. */
    Path data() {
        return home.resolve("data");
    }

    long pid() {
        return process.pid();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** After it has ended. */
    void startAgain() throws IOException {
        process = run();
    }

    /** Its role, as it says itself: leader, follower or standalone; empty if it does not serve. */
    String mode() {
        return figure(MODE);
    }

    /**
     * The last transaction that it has applied.
     *
     * @throws IOException if it does not serve
     */
    long zxid() throws IOException {
        String text = figure(ZXID);
        if (text.isEmpty()) {
            throw new IOException("the server at " + address + " does not serve");
        }
        return Long.decode(text);
    }

    /** The value in a line of its report; empty if it does not serve. */
    String figure(String line) {
        try (Socket s = new Socket(address.getAddress(), address.getPort())) {
            s.setSoTimeout(WORD_WITHIN_MS);
            s.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(s.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(l -> l.startsWith(line))
                    .map(l -> l.substring(line.length()))
                    .findFirst()
                    .orElse("");
        } catch (IOException notServing) {
            return "";
        }
    }

    /** SIGKILL; it may take a moment to be gone. */
    void kill() {
        process.destroyForcibly();
    }

    /**
     * SIGSTOP; returns when it stands still. The signal takes effect when the kernel gives one of its threads a
     * processor, which on a busy machine is some milliseconds after it was sent.
     */
    void freeze() throws IOException, InterruptedException {
        signal("STOP");
        Path stat = Path.of("/proc/" + pid() + "/stat"); // its name, in brackets, may have brackets of its own
        while (!Files.readString(stat).matches("(?s).*\\) T[^)]*")) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    /** User and system time that it has used, as the kernel counts it. */
    double cpuSeconds() {
        Duration used = process.info()
                .totalCpuDuration()
                .orElseThrow(() -> new UncheckedIOException("server process " + pid() + " is gone", new IOException()));
        return used.toMillis() / 1e3;
    }

    /** What is left in its memory after a collection, as jcmd counts it. */
    double liveHeapBytes(Path javaHome) throws IOException {
        String jcmd = javaHome.resolve("bin").resolve("jcmd").toString();
        Process asked = new ProcessBuilder(jcmd, Long.toString(pid()), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader out = asked.inputReader()) {
            String last = out.lines()
                    .filter(line -> line.startsWith("Total"))
                    .findFirst()
                    .orElseThrow(() -> new IOException(jcmd + " does not report the memory usage of process " + pid()));
            return Double.parseDouble(last.strip().split("\\s+", -1)[2]);
        }
    }

    /** Lets it go on after {@link #freeze}. */
    void thaw() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(String signal) throws IOException, InterruptedException {
        Process kill = new ProcessBuilder("kill", "-" + signal, Long.toString(pid()))
                .inheritIO()
                .start();
        if (kill.waitFor() != 0) {
            throw new IOException("kill -" + signal + " " + pid() + " failed");
        }
    }

    void awaitEnd() throws InterruptedException {
        process.waitFor();
    }

    /** Asks it to end, and makes it if it does not. */
    void end() {
        process.destroy();
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
