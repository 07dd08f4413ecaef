package io.latchkey.samples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.test.LatchkeyServer;
import io.latchkey.test.LatchkeyTest;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the sample in its own JVM, as built normally and as processed by Spring AOT. */
@Tag("e2e")
@LatchkeyTest(perMethod = true, sessionTimeoutMillis = 30_000)
class OrdersApplicationTest {
    private static final String CLASS_PATH =
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    Path directory;

    private Process java(String classPath, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    private String log() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    private void await(Process application, String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!condition.call()) {
            if (application.waitFor(20, TimeUnit.MILLISECONDS) || System.nanoTime() - deadline > 0) {
                throw new AssertionError("did not observe " + what + ":\n" + log());
            }
        }
    }

    private void awaitLog(Process application, String text) throws Exception {
        await(application, text, () -> log().contains(text));
    }

    /** Does what the {@code process-aot} goal does, without a server. Returns the class path of the result. */
    private String processAheadOfTime() throws Exception {
        Path sources = directory.resolve("sources");
        Path classes = directory.resolve("classes");
        Process processor = java(
                CLASS_PATH,
                "-Dlatchkey.enabled=false",
                "org.springframework.boot.SpringApplicationAotProcessor",
                OrdersApplication.class.getName(),
                sources.toString(),
                directory.resolve("resources").toString(),
                classes.toString(),
                "io.latchkey",
                "orders");
        try {
            assertThat(processor.waitFor()).as(log()).isZero();
        } finally {
            processor.destroyForcibly();
        }
        String classPath = Files.createDirectories(classes) + File.pathSeparator + CLASS_PATH;
        List<String> arguments =
                new ArrayList<>(List.of("-proc:none", "-parameters", "-cp", classPath, "-d", classes.toString()));
        try (Stream<Path> files = Files.walk(sources)) {
            files.filter(Files::isRegularFile).forEach(file -> arguments.add(file.toString()));
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(exitCode).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        return classPath;
    }

    /** Publishes a key, and returns the instance's delivery status for it. */
    private String deliver(LatchkeyServer server, ConfigClient admin, Process application, String key, String value)
            throws Exception {
        long zxid = admin.release()
                .put("orders/" + key, value)
                .publish()
                .toCompletableFuture()
                .join();
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server.httpUrl() + "/api/v1/namespaces/orders/delivery?zxid=" + zxid))
                .build();
        List<String> states = new ArrayList<>();
        await(
                application,
                "the delivery of " + key,
                () -> states.addAll(Pattern.compile("\"state\":\"(?!pending|offline)(\\w+)")
                        .matcher(http.send(request, BodyHandlers.ofString()).body())
                        .results()
                        .map(match -> match.group(1))
                        .toList()));
        return states.get(0);
    }

    @ParameterizedTest(name = "AOT {0}")
    @ValueSource(booleans = {false, true})
    void sample_acquires_locks_is_elected_and_applies_config_changes(
            boolean aot, LatchkeyServer server, LockClient other, ConfigClient admin) throws Exception {
        String classPath = aot ? processAheadOfTime() : CLASS_PATH;
        admin.publish("orders/pool.max-size", "12").toCompletableFuture().join();
        LockLease lease = other.lock("dev/orders/report").acquire();
        Process application = java(
                classPath,
                "-Dspring.aot.enabled=" + aot,
                OrdersApplication.class.getName(),
                "--latchkey.servers=" + server.connectString(),
                "--report.delay=100ms");
        try {
            awaitLog(application, "Leading dispatcher");
            await(
                    application,
                    "a waiting job",
                    () -> other.lock("dev/orders/report").inspect().size() == 2);
            assertThat(log()).doesNotContain("Reporting on");
            assertThat(log().contains("Starting AOT-processed")).isEqualTo(aot);
            lease.close();
            awaitLog(application, "Reporting on 12 connections");

            assertThat(deliver(server, admin, application, "pool.max-size", "0"))
                    .isEqualTo("refused");
            assertThat(deliver(server, admin, application, "pool.max-size", "20"))
                    .isEqualTo("applied");
            awaitLog(application, "Reporting on 20 connections");
            assertThat(log()).doesNotContain("Reporting on 0");

            assertThat(deliver(server, admin, application, "greeting", "hi")).isEqualTo("applied");
            awaitLog(application, "Greeting with hi");
            assertThat(deliver(server, admin, application, "mail.threads", "2")).isEqualTo("unconfirmed");
            assertThat(deliver(server, admin, application, "fixed.size", "2")).isEqualTo("restart");

            application.destroy();
            application.waitFor();
            assertThat(log()).contains("No longer leading dispatcher");
        } finally {
            application.destroyForcibly();
        }
    }
}
