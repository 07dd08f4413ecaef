package io.latchkey.bench;

import static io.latchkey.bench.GrowthCase.constant;
import static io.latchkey.bench.GrowthCase.linear;
import static io.latchkey.bench.GrowthFixture.PROBE;
import static io.latchkey.bench.GrowthFixture.TIMEOUT_SECONDS;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.latchkey.bench.GrowthCase.Operation;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Watcher;

/** The cases of the growth benchmark. */
final class GrowthCases {
    private static final String KEYS = "keys";
    private static final String RELEASED = "keys in the release";
    private static final String LOCKS = "held locks";
    private static final String WAITERS = "waiters";
    private static final String INSTANCES = "instances";
    private static final String[] ADMIN = {"Authorization", "Bearer " + AdminApi.KEY};
    private static final Duration TIMEOUT = Duration.ofSeconds(TIMEOUT_SECONDS);

    private GrowthCases() {}

    /** @param valueBytes the size of the value in a fan-out */
    static List<GrowthCase> all(int valueBytes) {
        return Stream.of(
                        ui(),
                        http(),
                        clientPort(),
                        javaClient(),
                        cli(),
                        applications(),
                        adapters(),
                        fanOuts(valueBytes))
                .flatMap(List::stream)
                .toList();
    }

    /** The requests behind the admin UI's lists. They come first, because some see the data of all earlier cases. */
    private static List<GrowthCase> ui() {
        return List.of(
                linear("ui/search", 1_000, KEYS, f -> f.keys().getAll("search?q=nowhere")),
                linear("ui/namespaces", 50, "namespaces", GrowthCases::namespaces),
                constant("ui/keys", 1_000, KEYS, f -> afterChange(f.keys(), f.get("NS/keys?limit=100"))),
                constant("ui/deleted-keys", 1_000, KEYS, f -> afterChange(f.keys(), f.get("NS/deleted"))),
                constant("ui/attention", 1_000, KEYS, f -> afterChange(f.keys(), f.get("attention"))),
                constant("ui/releases", 100, "releases", f -> f.releases().get("NS/releases?limit=20")),
                constant("ui/audit", 100, "releases", f -> audit(f.releases())),
                linear("ui/history", 10, "versions", f -> f.releases().get("NS/history/" + PROBE)),
                linear(
                        "ui/drafts",
                        50,
                        "drafts",
                        f -> posted(f, "/drafts", f.changes(0, f.size)).get("NS/drafts")),
                linear(
                        "ui/gray",
                        50,
                        "gray keys",
                        f -> posted(f.keys(), "/gray", gray(f, f.size)).get("NS/gray")),
                linear("ui/clients", 50, INSTANCES, f -> instances(f.keys()).get("NS/clients")),
                linear("ui/instances", 50, INSTANCES, f -> instances(f.keys()).get("instances")),
                linear("ui/tree", 1_000, "children", f -> f.keys().get("tree?path=/config/" + f.namespace)),
                linear("ui/sessions", 50, "sessions", GrowthCases::sessions),
                linear("ui/locks", 500, LOCKS, f -> f.locks().get("locks?order=waiting&limit=100")),
                linear("ui/deadlocks", 500, LOCKS, f -> f.locks().get("locks/deadlocks")));
    }

    private static List<GrowthCase> http() {
        return List.of(
                constant("http/get", 1_000, KEYS, f -> f.keys().get("NS/keys/" + PROBE)),
                constant("http/publish", 1_000, KEYS, f -> f.keys()::publish),
                constant("http/add-and-list", 1_000, KEYS, f -> addAndList(f.keys())),
                constant("http/rollback", 1_000, KEYS, f -> rollback(f.keys())),
                linear("http/release", 200, RELEASED, f -> () -> posted(f, "/releases", f.changes(0, f.size))),
                linear("http/keys", 1_000, KEYS, f -> afterChange(f.keys(), f.getAll("NS/keys?limit=100"))),
                linear("http/values", 1_000, KEYS, f -> f.keys().getAll("NS/values?limit=100")),
                linear(
                        "http/values-at",
                        1_000,
                        KEYS,
                        f -> f.keys().getAll("NS/values?limit=100&at=" + (f.size + 999) / 1_000)),
                constant("http/gray", 1_000, KEYS, f -> grayAndPromote(f.keys(), 1)),
                linear("http/gray-keys", 50, "gray keys", f -> grayAndPromote(f.keys(), f.size)),
                constant("http/delivery", 1_000, KEYS, f -> afterChange(f.keys(), f.get("NS/delivery"))),
                linear(
                        "http/delivery-instances",
                        50,
                        INSTANCES,
                        f -> instances(f.keys()).get("NS/delivery")),
                constant("http/subscription-change", 1_000, KEYS, f -> catchUp(f.keys())),
                linear("http/subscription-load", 5_000, KEYS, f -> load(f.keys())),
                constant("http/lock", 500, LOCKS, f -> httpLock(f.locks())),
                linear("http/locks", 500, LOCKS, f -> f.locks().getAll("locks?limit=100")),
                constant("webhook/change", 1_000, KEYS, f -> webhook(f.keys(), 1)),
                linear("webhook/release", 200, RELEASED, f -> webhook(f, f.size)));
    }

    private static List<GrowthCase> clientPort() {
        return List.of(
                constant("client-port/set-data", 1_000, KEYS, f -> {
                    CuratorFramework client = f.keys().curator();
                    return () -> client.setData()
                            .forPath(path(f) + "/" + PROBE, f.newValue().getBytes(UTF_8));
                }),
                linear("client-port/get-children", 1_000, KEYS, f -> {
                    CuratorFramework client = f.keys().curator();
                    return () -> client.getChildren().forPath(path(f));
                }),
                constant("client-port/lock", 500, LOCKS, f -> {
                    InterProcessMutex mutex =
                            new InterProcessMutex(f.locks().curator(), "/locks/" + f.namespace + "/own");
                    return () -> {
                        mutex.acquire();
                        mutex.release();
                    };
                }),
                linear("client-port/watched-release", 20, "watchers of 1,000 keys", GrowthCases::watchedRelease));
    }

    private static List<GrowthCase> javaClient() {
        return List.of(
                linear("java/load", 2_000, KEYS, f -> {
                    ConfigClient client = f.keys().configClient();
                    return () -> client.view(f.namespace).ready(TIMEOUT).close();
                }),
                constant("java/change", 1_000, KEYS, f -> javaChange(f.keys(), 1)),
                linear("java/release", 200, RELEASED, f -> javaChange(f.keys(), f.size)),
                constant("java/lock", 500, LOCKS, f -> {
                    LockClient client = f.locks().lockClient();
                    return () -> client.lock(f.namespace + "/own").acquire().close();
                }),
                constant("java/lock-queue", 100, WAITERS, f -> handoff(f, f.lockClient())),
                linear("java/inspect-queue", 100, WAITERS, f -> {
                    LockClient client = f.lockClient();
                    handoff(f, client).run();
                    return client.lock(f.namespace + "/queue")::inspect;
                }));
    }

    private static List<GrowthCase> cli() {
        return List.of(
                constant("cli/get", 2_000, KEYS, f -> f.keys().cli("get NS/" + PROBE)),
                constant("cli/put", 2_000, KEYS, f -> f.keys().cli("put NS/" + PROBE + " VALUE")),
                linear("cli/ls", 2_000, KEYS, f -> f.keys().cli("ls NS")),
                linear("cli/search", 2_000, KEYS, f -> f.keys().cli("search --limit 1 " + f.namespace + " " + PROBE)),
                linear("cli/history", 10, "versions", f -> f.releases().cli("history NS/" + PROBE)),
                constant("cli/releases", 100, "releases", f -> f.releases().cli("releases NS")),
                linear("cli/export", 2_000, KEYS, f -> f.keys().cli("export NS VALUE.properties --format properties")),
                linear("cli/diff", 2_000, KEYS, f -> f.keys().cli("diff NS NS --at 1", 1)),
                linear("cli/diff-lines", 2_000, "changed lines", GrowthCases::diffLines),
                linear("cli/apply", 200, "files", f -> after(f::files, f.cli("apply -f files"))),
                linear(
                        "cli/import",
                        200,
                        "files",
                        f -> after(f::files, f.cli("import NS files/NS --on-conflict overwrite"))),
                linear("cli/locks", 500, LOCKS, f -> f.locks().cli("locks --limit 100000")),
                constant("cli/lock", 500, LOCKS, f -> f.locks().cli("lock NS/own -- true")),
                linear("sync/load", 200, "files", f -> f.keys().cli("sync NS VALUE --once")),
                constant("sync/change", 200, "files", f -> sync(f.keys())));
    }

    private static List<GrowthCase> applications() {
        List<GrowthCase> cases = new ArrayList<>();
        for (String client : List.of("python", "node", "spring")) {
            cases.add(linear(client + "/load", 1_000, KEYS, f -> application(f.keys(), client, "load")));
            cases.add(constant(client + "/change", 1_000, KEYS, f -> application(f.keys(), client, "change")));
            cases.add(constant(client + "/lock", 500, LOCKS, f -> application(f.locks(), client, "lock")));
        }
        return cases;
    }

    private static List<GrowthCase> adapters() {
        return List.of(
                constant(
                        "nacos/get",
                        1_000,
                        KEYS,
                        f -> afterChange(
                                f.keys(),
                                f.get("/nacos/v1/cs/configs?group=DEFAULT_GROUP&dataId=" + PROBE + "&tenant="
                                        + f.namespace))),
                linear(
                        "nacos/search",
                        1_000,
                        KEYS,
                        f -> f.keys()
                                .get("/nacos/v1/cs/configs?search=blur&dataId=*7*&pageNo=1&pageSize=10&tenant="
                                        + f.namespace)),
                linear(
                        "apollo/load",
                        1_000,
                        KEYS,
                        f -> afterChange(f.keys(), f.get("/apollo/configs/" + f.namespace + "/default/application"))),
                linear(
                        "spring-cloud-config/load",
                        1_000,
                        KEYS,
                        f -> afterChange(f.keys(), f.get("/spring/" + f.namespace + "/default"))));
    }

    private static List<GrowthCase> fanOuts(int valueBytes) {
        record Kind(String name, int subscribers, boolean hasGray, GrowthFanOut.Protocol protocol) {}
        List<GrowthCase> cases = new ArrayList<>();
        // Real clients are fewer, because each has its own threads.
        for (Kind kind : List.of(
                new Kind("http/fan-out-subscriptions", 100, true, GrowthFanOut::subscriptions),
                new Kind("http/fan-out-changes", 100, false, GrowthFanOut::changes),
                new Kind("http/fan-out-events", 100, false, GrowthFanOut::events),
                new Kind("java/fan-out", 30, true, GrowthFanOut::javaClient),
                new Kind("client-port/fan-out", 30, false, GrowthFanOut::watches),
                new Kind("nacos/fan-out-http", 100, true, GrowthFanOut::nacosHttp),
                new Kind("nacos/fan-out-grpc", 10, true, GrowthFanOut::nacosGrpc),
                new Kind("apollo/fan-out", 100, true, GrowthFanOut::apollo),
                new Kind("spring-cloud-config/fan-out", 100, true, GrowthFanOut::springCloudConfig))) {
            for (boolean gray : kind.hasGray() ? List.of(false, true) : List.of(false)) {
                cases.add(linear(
                        kind.name() + (gray ? "-gray" : ""),
                        kind.subscribers(),
                        "subscribers",
                        f -> new GrowthFanOut(f, kind.protocol(), valueBytes, gray)));
            }
        }
        return cases;
    }

    // Configuration over HTTP.

    private static Operation after(Operation untimed, Operation timed) {
        return new Operation() {
            @Override
            public void reset() throws Exception {
                untimed.run();
            }

            @Override
            public void run() throws Exception {
                timed.run();
            }
        };
    }

    /** Keeps the server from answering out of a cache that any change would invalidate. */
    private static Operation afterChange(GrowthFixture f, Operation timed) {
        return after(f::publish, timed);
    }

    private static GrowthFixture posted(GrowthFixture f, String path, JsonObject body)
            throws IOException, InterruptedException {
        f.http.send("POST", f.api + path, body.encode());
        return f;
    }

    private static JsonObject gray(GrowthFixture f, int keys) {
        return f.changes(0, keys).put("percent", 50);
    }

    private static Operation namespaces(GrowthFixture f) throws IOException, InterruptedException {
        for (int i = 0; i < f.size; i++) {
            f.http.send("PUT", f.api + "-" + i + "/keys/" + PROBE, f.newValue());
        }
        return f.get("namespaces");
    }

    private static Operation audit(GrowthFixture f) {
        return () -> f.http.get("access/audit?limit=20", ADMIN);
    }

    private static Operation addAndList(GrowthFixture f) {
        return () -> {
            f.http.send("PUT", f.api + "/keys/" + f.newValue(), "new");
            f.http.get(f.api + "/keys?limit=10");
        };
    }

    private static Operation rollback(GrowthFixture f) {
        return after(f::publish, () -> {
            int version = new JsonObject(f.http.get(f.api + "/keys/" + PROBE)).getInteger("version");
            posted(f, "/rollback/" + PROBE, JsonObject.of("version", version - 1));
        });
    }

    private static Operation grayAndPromote(GrowthFixture f, int keys) {
        return () -> {
            JsonObject started = new JsonObject(
                    f.http.send("POST", f.api + "/gray", gray(f, keys).encode()));
            posted(f, "/gray/" + started.getInteger("number") + "/promote", new JsonObject());
        };
    }

    /** Returns the first request of a subscription. */
    private static JsonObject subscription() {
        String id = UUID.randomUUID().toString();
        return JsonObject.of("id", id, "instance", id, "sequence", 0);
    }

    /** Repeats the request until the subscription is current. */
    private static void poll(GrowthFixture f, JsonObject request) throws IOException, InterruptedException {
        for (boolean more = true; more; ) {
            request.put("sequence", request.getInteger("sequence") + 1);
            JsonObject response = new JsonObject(f.http.send("POST", f.api + "/subscriptions", request.encode()));
            request.put("cursor", response.getString("cursor"));
            more = response.getBoolean("more");
        }
    }

    private static GrowthFixture instances(GrowthFixture f) throws IOException, InterruptedException {
        for (int i = 0; i < f.size; i++) {
            poll(f, subscription().put("prefix", PROBE));
        }
        return f;
    }

    private static Operation load(GrowthFixture f) {
        return () -> poll(f, subscription());
    }

    private static Operation catchUp(GrowthFixture f) throws IOException, InterruptedException {
        JsonObject request = subscription();
        poll(f, request);
        return afterChange(f, () -> poll(f, request));
    }

    private static Operation webhook(GrowthFixture f, int keys) throws IOException, InterruptedException {
        Semaphore received = new Semaphore(0);
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            try (exchange) {
                boolean own = new String(exchange.getRequestBody().readAllBytes(), UTF_8).contains(f.namespace);
                exchange.sendResponseHeaders(204, -1);
                received.release(own ? 1 : 0);
            }
        });
        receiver.start();
        f.own(() -> receiver.stop(0));
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort();
        JsonObject webhook = JsonObject.of("name", f.namespace, "url", url, "events", List.of("release.published"));
        f.http.send("POST", "webhooks", webhook.encode(), ADMIN);
        f.own(() -> f.http.send("DELETE", "webhooks/" + f.namespace, "", ADMIN));
        return released(f, keys, received, 1);
    }

    /** Publishes a release, and waits for the notifications. */
    private static Operation released(GrowthFixture f, int keys, Semaphore received, int expected) {
        return () -> {
            posted(f, "/releases", f.changes(0, keys));
            if (!received.tryAcquire(expected, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException(received.availablePermits() + " of " + expected + " notifications arrived");
            }
        };
    }

    // The client port.

    private static String path(GrowthFixture f) {
        return "/config/" + f.namespace;
    }

    private static Operation watchedRelease(GrowthFixture f) throws Exception {
        int keys = 1_000;
        posted(f, "/releases", f.changes(0, keys));
        Semaphore received = new Semaphore(0);
        for (int i = 0; i < f.size; i++) {
            Watcher watcher = event -> received.release(event.getPath() == null ? 0 : 1);
            f.curator()
                    .getZookeeperClient()
                    .getZooKeeper()
                    .addWatch(path(f), watcher, AddWatchMode.PERSISTENT_RECURSIVE);
        }
        return released(f, keys, received, keys * f.size);
    }

    private static Operation javaChange(GrowthFixture f, int keys) throws IOException, InterruptedException {
        Semaphore received = new Semaphore(0);
        ConfigView view = f.configClient().view(f.namespace).ready(TIMEOUT);
        view.onChange(_ -> received.release());
        return released(f, keys, received, 1);
    }

    // Locks.

    private static String lease(GrowthFixture f) throws IOException, InterruptedException {
        return new JsonObject(f.http.send("POST", "leases", "{\"ttlMs\": 40000}")).getString("lease");
    }

    private static Operation sessions(GrowthFixture f) throws IOException, InterruptedException {
        for (int i = 0; i < f.size; i++) {
            lease(f);
        }
        return f.getAll("sessions?limit=100");
    }

    private static Operation httpLock(GrowthFixture f) throws IOException, InterruptedException {
        String lease = lease(f);
        return after(() -> f.http.send("PUT", "leases/" + lease + "/keep-alive", ""), () -> {
            JsonObject request = JsonObject.of("lease", lease);
            JsonObject held =
                    new JsonObject(f.http.send("POST", "locks/acquire/" + f.namespace + "/own", request.encode()));
            request.put("token", held.getString("token"));
            f.http.send("POST", "locks/release/" + f.namespace + "/own", request.encode());
        });
    }

    /** The holder releases the lock and queues again. */
    private static Operation handoff(GrowthFixture f, LockClient client) {
        BlockingQueue<LockLease> granted = new LinkedBlockingQueue<>();
        Runnable enqueue = () -> {
            var _ = f.enqueue(client, "queue").thenAccept(granted::add);
        };
        for (int i = 0; i <= f.size; i++) {
            enqueue.run();
        }
        return () -> {
            LockLease holder = granted.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (holder == null) {
                throw new IOException("no waiter was granted the lock");
            }
            holder.close();
            enqueue.run();
        };
    }

    // Programs.

    private static Operation diffLines(GrowthFixture f) throws IOException, InterruptedException {
        f.http.send("PUT", f.api + "/keys/lines", lines(f));
        Files.writeString(f.dir.resolve("lines"), lines(f));
        return f.cli("diff NS/lines ./lines", 1);
    }

    private static String lines(GrowthFixture f) {
        String value = f.newValue();
        return IntStream.range(0, f.size).mapToObj(i -> value + i + "\n").collect(Collectors.joining());
    }

    private static Operation sync(GrowthFixture f) throws Exception {
        Process process = f.startCli("sync NS synced");
        Path file = f.dir.resolve("synced").resolve(PROBE);
        return () -> {
            String value = f.publish();
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            while (!Files.exists(file) || !Files.readString(file).equals(value)) {
                if (!process.isAlive() || System.nanoTime() > deadline) {
                    throw new IOException("sync did not write " + file);
                }
                TimeUnit.MILLISECONDS.sleep(1);
            }
        };
    }

    private static Operation application(GrowthFixture f, String client, String task) throws IOException {
        ServerProcessLauncher launcher = f.cluster.launcher();
        List<String> command = new ArrayList<>(
                switch (client) {
                    case "python" -> List.of("python3", "-B", script(f, "application.py"));
                    case "node" ->
                        List.of(
                                "node",
                                script(f, "application.mjs"),
                                f.cluster
                                        .repository()
                                        .resolve("integrations/node/latchkey.mjs")
                                        .toUri()
                                        .toString());
                    default ->
                        List.of(
                                launcher.java().toString(),
                                "-cp",
                                withoutApollo(launcher.classPath()),
                                "-Dlatchkey.servers=" + f.cluster.address(),
                                script(f, "Application.java"));
                });
        command.addAll(List.of(task, f.namespace));
        return f.application(command);
    }

    /** Apollo's client would register itself with Spring Boot. */
    private static String withoutApollo(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(entry -> !entry.contains("apollo-"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String script(GrowthFixture f, String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(GrowthCases.class.getResourceAsStream("/growth/" + name))) {
            Files.copy(in, f.dir.resolve(name));
        }
        return name;
    }
}
