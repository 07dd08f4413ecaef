package io.latchkey.bench;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Renews a lease continuously and times the renewals. It runs in its own process, because the pauses of a JVM with
 * hundreds of subscribers would otherwise count against the server.
 */
final class RenewalProbe implements AutoCloseable {
    private static final int INTERVAL_MS = 20;

    private final Process process;

    private RenewalProbe(Process process) {
        this.process = process;
    }

    static RenewalProbe start(GrowthCluster cluster) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        cluster.launcher().java().toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        cluster.launcher().classPath(),
                        RenewalProbe.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        cluster.selectIn(builder.environment());
        return new RenewalProbe(builder.start());
    }

    /** Waits for the current renewal, and returns the longest one since the previous call. */
    long longestMs() throws IOException {
        if (process.isAlive()) {
            process.outputWriter().append('\n').flush();
        }
        String line = process.inputReader().readLine();
        if (line == null) {
            throw new IOException("the renewal probe exited; see its error above");
        }
        return Long.parseLong(line);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    /** Answers each line of the input for {@link #longestMs}, until a renewal fails. */
    static void main() throws IOException, InterruptedException {
        String ca = System.getenv("LATCHKEY_CA");
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (GrowthHttp http = GrowthHttp.of(
                System.getenv("LATCHKEY_API"), ca == null ? null : Path.of(ca), System.getenv("LATCHKEY_TOKEN"))) {
            String lease = new JsonObject(http.send("POST", "leases", "{\"ttlMs\": 30000}")).getString("lease");
            long longest = 0;
            while (true) {
                long start = System.nanoTime();
                http.send("PUT", "leases/" + lease + "/keep-alive", "");
                longest = Math.max(longest, System.nanoTime() - start);
                if (in.ready() && in.readLine() != null) {
                    System.out.println(TimeUnit.NANOSECONDS.toMillis(longest));
                    longest = 0;
                }
                TimeUnit.MILLISECONDS.sleep(INTERVAL_MS);
            }
        }
    }
}
