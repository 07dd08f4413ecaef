package io.latchkey.bench;

import io.latchkey.bench.GrowthCase.Operation;
import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;

/** The data and clients of one case of the growth benchmark at one size, in a namespace of their own. */
final class GrowthFixture implements AutoCloseable {
    /** The key that operations change. */
    static final String PROBE = "probe";

    static final int TIMEOUT_SECONDS = 120;
    private static final int BATCH = 1_000;

    final GrowthCluster cluster;
    final int size;
    final String namespace = "n" + UUID.randomUUID().toString().substring(0, 8);
    /** The path of the namespace in the HTTP API. */
    final String api = "namespaces/" + namespace;

    final GrowthHttp http;
    final Path dir;
    private final Deque<AutoCloseable> owned = new ArrayDeque<>();
    private int values;

    GrowthFixture(GrowthCluster cluster, int size) throws IOException {
        this.cluster = cluster;
        this.size = size;
        this.dir = Files.createDirectory(cluster.launcher().dir().resolve(namespace));
        this.http = own(cluster.http());
    }

    /** Closes the resource with this fixture. */
    <T extends AutoCloseable> T own(T resource) {
        owned.push(resource);
        return resource;
    }

    /** Returns a value that no key has had. */
    String newValue() {
        return "value-" + ++values + "-";
    }

    static String key(int number) {
        return "service" + number % 50 + ".item" + number + ".url";
    }

    // Data.

    /** Publishes as many keys as the size, and the probe. */
    GrowthFixture keys() throws IOException, InterruptedException {
        for (int first = 0; first < size; first += BATCH) {
            http.send(
                    "POST",
                    api + "/releases",
                    changes(first, Math.min(size, first + BATCH)).encode());
        }
        publish();
        return this;
    }

    /** Returns a request that gives these keys a new value. */
    JsonObject changes(int from, int to) {
        String value = newValue();
        return JsonObject.of(
                "changes",
                new JsonArray(IntStream.range(from, to)
                        .mapToObj(i -> JsonObject.of("key", key(i), "value", value))
                        .toList()));
    }

    /** Changes the probe, and returns its value. */
    String publish() throws IOException, InterruptedException {
        String value = newValue();
        http.send("PUT", api + "/keys/" + PROBE, value);
        return value;
    }

    /** Publishes as many releases as the size, each with a version of the probe. */
    GrowthFixture releases() throws IOException, InterruptedException {
        for (int i = 0; i < size; i++) {
            publish();
        }
        return this;
    }

    /** Holds as many locks as the size. */
    GrowthFixture locks() throws IOException, InterruptedException, ExecutionException {
        LockClient client = lockClient();
        for (int first = 0; first < size; first += BATCH / 10) {
            CompletableFuture.allOf(IntStream.range(first, Math.min(size, first + BATCH / 10))
                            .mapToObj(i -> enqueue(client, "held-" + i))
                            .toArray(CompletableFuture<?>[]::new))
                    .get();
        }
        return this;
    }

    CompletableFuture<LockLease> enqueue(LockClient client, String lock) {
        return client.lock(namespace + "/" + lock)
                .acquireAsync(AcquireOptions.waitForever())
                .toCompletableFuture();
    }

    /** Writes as many files as the size into a directory that is named after the namespace. */
    void files() throws IOException {
        Path own = Files.createDirectories(dir.resolve("files").resolve(namespace));
        String value = newValue();
        for (int i = 0; i < size; i++) {
            Files.writeString(own.resolve(key(i)), value);
        }
    }

    // Clients.

    /** Returns a request for a path of the API, in which {@code NS} is the namespace's. */
    Operation get(String path) {
        return () -> http.get(path.replace("NS", api));
    }

    /** Returns the requests for all pages of a list. */
    Operation getAll(String path) {
        return () -> {
            String after = "";
            while (after != null) {
                String next = new JsonObject(http.get(path.replace("NS", api) + after)).getString("next");
                after = next == null ? null : "&after=" + URLEncoder.encode(next, StandardCharsets.UTF_8);
            }
        };
    }

    ClientOptions options() throws IOException {
        return cluster.deployment().clientOptions(cluster.first()).build();
    }

    LockClient lockClient() throws IOException {
        return own(LockClient.connect(options()));
    }

    ConfigClient configClient() throws IOException {
        return own(ConfigClient.connect(options()));
    }

    CuratorFramework curator() throws IOException, InterruptedException {
        return own(cluster.deployment().connectCurator(cluster.first()));
    }

    /** Returns a process whose environment selects the cluster. */
    private ProcessBuilder process(List<String> command) throws IOException {
        ProcessBuilder process = new ProcessBuilder(command)
                .directory(dir.toFile())
                .redirectError(dir.resolve("errors.log").toFile());
        Map<String, String> environment = process.environment();
        cluster.selectIn(environment);
        environment.put("JAVA_HOME", cluster.launcher().javaHome().toString());
        environment.put("LATCHKEY_LOGIN_FILE", dir.resolve("logins.json").toString());
        environment.put(
                "PYTHONPATH",
                cluster.repository().resolve("integrations/python").toString());
        return process;
    }

    private Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        own(() -> process.destroyForcibly().waitFor());
        return process;
    }

    private IOException failure(String command) throws IOException {
        return new IOException(command + " failed: "
                + Files.readString(dir.resolve("errors.log")).strip().replace('\n', ' '));
    }

    /** Starts the CLI with these arguments, in which {@code NS} is the namespace. */
    Process startCli(String arguments) throws IOException {
        Stream<String> words = Stream.of(arguments.replace("NS", namespace).split(" "));
        return start(process(Stream.concat(Stream.of(cluster.launcher().script().toString()), words)
                        .toList())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD));
    }

    /** Returns a run of the CLI, with a new value for {@code VALUE}; see {@link #startCli}. */
    Operation cli(String arguments) {
        return cli(arguments, 0);
    }

    Operation cli(String arguments, int exitCode) {
        return () -> {
            Process process = startCli(arguments.replace("VALUE", newValue()));
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != exitCode) {
                throw failure("latchkey " + arguments);
            }
        };
    }

    /** Starts an application that performs a task for each line of its input, and then prints {@code done}. */
    Operation application(List<String> command) throws IOException {
        Process process = start(process(command));
        Writer in = process.outputWriter();
        BlockingQueue<Boolean> done = new LinkedBlockingQueue<>();
        Thread.ofPlatform().daemon().start(() -> {
            try (Stream<String> out = process.inputReader().lines()) {
                out.filter("done"::equals).forEach(_ -> done.add(true));
            } catch (UncheckedIOException _) {
                // The process was killed, which closes its output.
            }
            done.add(false);
        });
        return () -> {
            in.append(newValue()).append('\n').flush();
            if (!Boolean.TRUE.equals(done.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS))) {
                throw failure(command.getFirst());
            }
        };
    }

    @Override
    public void close() throws IOException {
        try {
            while (!owned.isEmpty()) {
                owned.pop().close();
            }
        } catch (Exception e) {
            throw new IOException("cannot close a client: " + e, e);
        }
    }
}
