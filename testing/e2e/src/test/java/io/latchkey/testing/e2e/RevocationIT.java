package io.latchkey.testing.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Tools;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * Revokes the tokens of lock holders at random times while the leader of three TLS servers is killed. No lock may
 * outlive the documented bound, no two holders may overlap, and no valid session may be lost.
 */
@Tag("e2e")
class RevocationIT {
    private static final int REVOKED_TIMEOUT_MS = 6_000;
    private static final int VALID_TIMEOUT_MS = 15_000;
    /** The documented bound, from the revocation or the next leader's election, whichever is later. */
    private static final int BOUND_MS = REVOKED_TIMEOUT_MS + 2_000;
    /** The kill and the revocations happen within this time. */
    private static final int ROUND_MS = 1_500;

    private static final String ADMIN_KEY = "the admin key of this test";

    private final List<Integer> tlsPorts = List.of(Ports.free(), Ports.free(), Ports.free());
    private final ScheduledExecutorService timers = Executors.newScheduledThreadPool(8);
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();
    private Cluster cluster;
    private Path certificate;
    private HttpClient http;

    private enum Kind {
        CONNECTED,
        RECONNECTING,
        PARTITIONED,
        STOCK,
        LEASE
    }

    /**
     * @param holds whether the client considers itself the holder
     * @param alive whether the client has not been notified of a loss
     * @param disturb runs just before the revocation
     */
    private record Holder(BooleanSupplier holds, BooleanSupplier alive, Runnable disturb, AutoCloseable client) {}

    private record Handoff(long nanos, boolean overlapped) {}

    private record Victim(Kind kind, Holder holder, String tokenId, CompletableFuture<Handoff> handoff) {}

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        Path key = dir.resolve("server.key");
        certificate = dir.resolve("server.crt");
        String openssl = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=server"
                + " -addext subjectAltName=IP:127.0.0.1,DNS:localhost";
        Tools.require("openssl");
        List<String> command = new ArrayList<>(List.of(openssl.split(" ")));
        command.addAll(List.of("-keyout", key.toString(), "-out", certificate.toString()));
        try (Program program = Program.start(dir.resolve("openssl.log"), command, Map.of())) {
            assertThat(program.awaitExit()).as(program.output()).isZero();
        }
        http = HttpClient.newBuilder().sslContext(trusting(certificate)).build();

        cluster = new Cluster(dir, 3);
        resources.add(cluster);
        String tls = "  tlsCertificate: " + certificate + "\n  tlsKey: " + key + "\n";
        Path adminKey = Files.writeString(dir.resolve("admin.key"), ADMIN_KEY);
        for (int server = 1; server <= 3; server++) {
            cluster.configure(server, "client:\n  tlsPort: " + tlsPorts.get(server - 1) + "\n" + tls);
            cluster.configure(server, "http:\n  adminKeyFile: " + adminKey + "\n" + tls);
            cluster.configure(server, "peers:\n  tlsCa: " + certificate + "\n" + tls);
        }
        cluster.startAll();
        JsonObject admin = new JsonObject().put("password", "correct horse").put("roles", List.of("admin"));
        callUntil(200, "PUT", "access/users/ann", ADMIN_KEY, admin);
        callUntil(200, "PUT", "access/roles/anonymous", ADMIN_KEY, new JsonObject().put("rules", new JsonArray()));
    }

    @AfterEach
    void stop() throws Exception {
        timers.shutdownNow();
        for (int i = resources.size() - 1; i >= 0; i--) {
            resources.get(i).close();
        }
    }

    /** Other tests share the CPU, so this allows for pauses. A holder that was not revoked would keep its lock. */
    @Test
    void revoked_holders_lose_their_locks_during_a_leader_kill() {
        Seeds.run("test.seed", Seeds.first(), () -> run(1, 3, Seeds.first()));
    }

    /** Runs alone, because it measures time. */
    @Test
    @Tag("long")
    @ResourceLock(Resources.GLOBAL)
    void revoked_holders_lose_their_locks_within_the_documented_bound_in_many_rounds() {
        Seeds.run("test.seed", Seeds.first(), () -> run(20, 1, Seeds.first()));
    }

    /** @param tolerance multiplies the bound and the timeout of the sessions that must survive */
    private void run(int rounds, int tolerance, long seed) throws Exception {
        Random random = new Random(seed);
        String validToken = token().getString("token");
        LockClient successor = javaClient(servers(), validToken, tolerance * VALID_TIMEOUT_MS);
        resources.add(successor);
        Map<Kind, Holder> valid = new EnumMap<>(Kind.class);
        for (Kind kind : List.of(Kind.CONNECTED, Kind.STOCK, Kind.LEASE)) {
            valid.put(kind, hold(kind, "valid/" + kind, validToken, tolerance * VALID_TIMEOUT_MS));
        }

        Map<Kind, Long> slowestMs = new EnumMap<>(Kind.class);
        for (int round = 0; round < rounds; round++) {
            List<Victim> victims = new ArrayList<>();
            for (Kind kind : Kind.values()) {
                victims.add(victim(kind, "revoked/" + round + "/" + kind, successor));
            }
            List<ScheduledFuture<Long>> revocations = victims.stream()
                    .map(victim -> timers.schedule(() -> revoke(victim), random.nextInt(ROUND_MS), MILLISECONDS))
                    .toList();
            long elected = timers.schedule(this::killLeader, random.nextInt(ROUND_MS), MILLISECONDS)
                    .get();

            for (int i = 0; i < victims.size(); i++) {
                Victim victim = victims.get(i);
                Handoff handoff = Waiting.get(victim.handoff());
                long ms = NANOSECONDS.toMillis(
                        handoff.nanos() - Math.max(revocations.get(i).get(), elected));
                String what = victim.kind() + " in round " + round;
                assertThat(handoff.overlapped()).as("overlap: " + what).isFalse();
                assertThat(ms).as("release time: " + what).isLessThan((long) tolerance * BOUND_MS);
                slowestMs.merge(victim.kind(), ms, Math::max);
                victim.holder().client().close();
            }
            cluster.startMissing();
        }

        valid.forEach((kind, holder) ->
                assertThat(holder.alive().getAsBoolean()).as("valid " + kind).isTrue());
        for (Kind kind : valid.keySet()) {
            assertThat(successor.lock("valid/" + kind).tryAcquire()).isEmpty();
        }
        System.out.printf(
                "%d leader kills, %d revocations; slowest release in ms: %s%n",
                rounds, rounds * Kind.values().length, slowestMs);
    }

    private Victim victim(Kind kind, String lock, LockClient successor) throws Exception {
        JsonObject token = token();
        Holder holder = hold(kind, lock, token.getString("token"), REVOKED_TIMEOUT_MS);
        CompletableFuture<Handoff> handoff = successor
                .lock(lock)
                .acquireAsync(AcquireOptions.waitForever())
                .thenApply(lease -> {
                    Handoff seen = new Handoff(System.nanoTime(), holder.holds().getAsBoolean());
                    lease.close();
                    return seen;
                })
                .toCompletableFuture();
        return new Victim(kind, holder, token.getString("id"), handoff);
    }

    /** Returns when the revocation was acknowledged. */
    private long revoke(Victim victim) {
        victim.holder().disturb().run();
        // A retry after an unknown outcome may find the token already gone.
        Waiting.until(
                "the token is revoked",
                () -> List.of(204, 404)
                        .contains(call("DELETE", "access/tokens/" + victim.tokenId(), ADMIN_KEY, new JsonObject())
                                .statusCode()));
        return System.nanoTime();
    }

    /** Returns when the next leader was seen. */
    private long killLeader() throws InterruptedException {
        cluster.kill(IntStream.of(cluster.leader()));
        cluster.leader();
        return System.nanoTime();
    }

    // Lock holders.

    private Holder hold(Kind kind, String lock, String token, int timeoutMs) throws Exception {
        Holder holder = switch (kind) {
            case CONNECTED -> holdWithJava(servers(), lock, token, timeoutMs, () -> {});
            case RECONNECTING, PARTITIONED -> holdThroughProxy(kind, lock, token, timeoutMs);
            case STOCK -> holdWithStockClient(lock, token, timeoutMs);
            case LEASE -> holdWithLease(lock, token, timeoutMs);
        };
        resources.add(holder.client());
        return holder;
    }

    private LockClient javaClient(String servers, String token, int timeoutMs) {
        return LockClient.connect(ClientOptions.builder(servers)
                .tls(certificate)
                .token(token)
                .connectTimeout(Waiting.DEADLINE)
                .sessionTimeout(Duration.ofMillis(timeoutMs))
                .build());
    }

    private Holder holdWithJava(String servers, String lock, String token, int timeoutMs, Runnable disturb)
            throws InterruptedException {
        LockClient client = javaClient(servers, token, timeoutMs);
        LockLease lease = client.lock(lock).acquire();
        return new Holder(lease::isValid, lease::isValid, disturb, client);
    }

    private Holder holdThroughProxy(Kind kind, String lock, String token, int timeoutMs) throws InterruptedException {
        List<FaultProxy> proxies =
                tlsPorts.stream().map(FaultProxy::forAnyProtocol).toList();
        resources.addAll(proxies);
        Runnable interrupt = () -> {
            proxies.forEach(FaultProxy::refuse);
            proxies.forEach(FaultProxy::cut);
            var unused = timers.schedule(() -> proxies.forEach(FaultProxy::heal), ROUND_MS, MILLISECONDS);
        };
        return holdWithJava(
                proxies.stream().map(FaultProxy::address).collect(Collectors.joining(",")),
                lock,
                token,
                timeoutMs,
                kind == Kind.PARTITIONED ? () -> proxies.forEach(FaultProxy::blackhole) : interrupt);
    }

    /** Like Curator, the client relies on its lock only while it is connected. */
    private Holder holdWithStockClient(String lock, String token, int timeoutMs) throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.ssl.trustStore.location", certificate.toString());
        config.setProperty("zookeeper.ssl.trustStore.type", "PEM");
        AtomicReference<KeeperState> state = new AtomicReference<>(KeeperState.Disconnected);
        ZooKeeper client = new ZooKeeper(servers(), timeoutMs, event -> state.set(event.getState()), config);
        client.addAuthInfo("digest", token.getBytes(UTF_8));
        Waiting.until("the stock client is connected", () -> state.get() == KeeperState.SyncConnected);
        String queue = client.create("/locks/" + lock, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.create(
                queue + "/_c_" + UUID.randomUUID() + "-lock-",
                null,
                Ids.OPEN_ACL_UNSAFE,
                CreateMode.EPHEMERAL_SEQUENTIAL);
        return new Holder(
                () -> state.get() == KeeperState.SyncConnected,
                () -> state.get() != KeeperState.Expired,
                () -> {},
                client::close);
    }

    /** The client relies on its lock for the TTL after it sent the last successful renewal. */
    private Holder holdWithLease(String lock, String token, int ttlMs) {
        AtomicLong renewedNanos = new AtomicLong(System.nanoTime());
        String lease = callUntil(201, "POST", "leases", token, new JsonObject().put("ttlMs", ttlMs))
                .getString("lease");
        JsonObject request = new JsonObject().put("lease", lease).put("attempt", "only");
        callUntil(200, "POST", "locks/acquire/" + lock, token, request);
        AtomicBoolean gone = new AtomicBoolean();
        Runnable renew = () -> {
            long sent = System.nanoTime();
            http.sendAsync(
                            request("PUT", "leases/" + lease + "/keep-alive", token, new JsonObject()),
                            BodyHandlers.discarding())
                    .thenAccept(response -> {
                        if (response.statusCode() == 200) {
                            renewedNanos.accumulateAndGet(sent, Math::max);
                        } else if (response.statusCode() == 410) {
                            gone.set(true);
                        }
                    })
                    .exceptionally(serverIsDown -> null);
        };
        ScheduledFuture<?> renewals = timers.scheduleWithFixedDelay(renew, 0, 500, MILLISECONDS);
        return new Holder(
                () -> System.nanoTime() - renewedNanos.get() < MILLISECONDS.toNanos(ttlMs),
                () -> !gone.get(),
                () -> {},
                () -> renewals.cancel(false));
    }

    // Servers.

    private String servers() {
        return tlsPorts.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    private JsonObject token() {
        JsonObject request = new JsonObject().put("name", "holder").put("roles", List.of("service"));
        return callUntil(201, "POST", "access/tokens", ADMIN_KEY, request);
    }

    /** Addresses the servers in turn. */
    private HttpRequest request(String method, String path, String token, JsonObject body) {
        int port = cluster.httpPort(1 + requests.incrementAndGet() % 3);
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + "/api/v1/" + path))
                .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body.encode()))
                .build();
    }

    private HttpResponse<String> call(String method, String path, String token, JsonObject body)
            throws IOException, InterruptedException {
        return http.send(request(method, path, token, body), BodyHandlers.ofString());
    }

    private JsonObject callUntil(int status, String method, String path, String token, JsonObject body) {
        AtomicReference<String> last = new AtomicReference<>("");
        Waiting.until(method + " " + path + " succeeds", last::get, () -> {
            HttpResponse<String> response = call(method, path, token, body);
            last.set(response.body());
            return response.statusCode() == status;
        });
        return new JsonObject(last.get());
    }

    private static SSLContext trusting(Path certificate) throws Exception {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(certificate)) {
            store.setCertificateEntry(
                    "server", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
