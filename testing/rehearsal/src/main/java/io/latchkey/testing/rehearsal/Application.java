package io.latchkey.testing.rehearsal;

import io.latchkey.testing.rehearsal.application.PlainApplication;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One application instance. A deployment replaces its process. */
final class Application {
    enum Client {
        SPRING,
        JAVA,
        PYTHON,
        NODE,
        /** {@code latchkey sync}, which holds no locks and reports its state only in its log. */
        SYNC
    }

    static final String TOKEN_FILE = "orders.token";

    /** What a program would read when it reloads the synchronized files. */
    private static final String RELOAD = """
            now=$(python3 -c 'import time; print(time.monotonic_ns())')
            echo "@ READ $now $now $(cat conf/pool.max-size 2>/dev/null || echo 10)/$(cat conf/pool.timeout 2>/dev/null || echo 5s) LIVE"
            """;

    final String name;
    final Client client;

    private final Route route;
    private final Path module;
    private final Deployment deployment;
    private final Transcript transcript;
    private volatile @Nullable Process process;

    /** @param module the directory of this Maven module */
    Application(String name, Client client, Route route, Path module, Deployment deployment, Transcript transcript) {
        this.name = name;
        this.client = client;
        this.route = route;
        this.module = module;
        this.deployment = deployment;
        this.transcript = transcript;
    }

    /** Returns the lock that this instance holds for as long as it runs. */
    String dedicatedLock() {
        return "orders/" + name;
    }

    /** Stops the current process with SIGTERM, if there is one, and starts one with the installed version. */
    void deploy() throws IOException, InterruptedException {
        transcript.note("deploying " + name + " on the route " + route);
        Process previous = process;
        process = null;
        if (previous != null) {
            Deployment.terminate(previous, false, name);
        }
        Build build = deployment.build();
        ProcessBuilder builder = deployment.process(command(build));
        builder.environment().put("PYTHONPATH", build.sources() + "/integrations/python");
        builder.environment().put("LATCHKEY_TOKEN_FILE", TOKEN_FILE);
        builder.environment().put("LATCHKEY_API", deployment.topology.urls(route));
        Process started = builder.start();
        process = started;
        Thread reader = new Thread(() -> record(started), name);
        reader.setDaemon(true);
        reader.start();
    }

    /** A process that is being stopped closes its client, which ends its leases and its calls. That is not a failure. */
    private void record(Process source) {
        source.inputReader(StandardCharsets.UTF_8)
                .lines()
                .map(line -> Observation.parse(name, line, transcript.origin))
                .filter(seen -> source.equals(process) || !seen.isFailure())
                .forEach(transcript::add);
    }

    private List<String> command(Build build) {
        String servers = deployment.topology.connectString(route);
        return switch (client) {
            case SPRING ->
                java(
                        build,
                        "io.latchkey.samples.orders.OrdersApplication",
                        dedicatedLock(),
                        "--latchkey.servers=" + servers,
                        "--rehearsal.clock-lag=" + (name.endsWith("1") ? "50ms" : "450ms"),
                        "--latchkey.scope=", // The other applications have none, and must use the same locks.
                        "--latchkey.tls.ca=ca.crt");
            case JAVA -> java(build, PlainApplication.class.getName(), dedicatedLock(), servers);
            case PYTHON -> List.of("python3", "-B", module + "/src/main/python/application.py", dedicatedLock());
            case NODE ->
                List.of(
                        "node",
                        module + "/src/main/node/application.mjs",
                        dedicatedLock(),
                        build.sources() + "/integrations/node/latchkey.mjs");
            case SYNC ->
                List.of(
                        build.archive() + "/bin/latchkey",
                        "sync",
                        "orders",
                        "conf",
                        "--token-file=" + TOKEN_FILE,
                        "--exec=" + RELOAD);
        };
    }

    private List<String> java(Build build, String... arguments) {
        Path sample = build.sources().resolve("samples/spring-boot/target");
        Stream<String> jvm = Stream.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                Build.JVM_OPTION,
                "--class-path=" + module + "/target/classes:" + sample + "/*:" + sample + "/lib/*");
        return Stream.concat(jvm, Stream.of(arguments)).toList();
    }
}
