package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
import io.latchkey.testing.e2e.RequestType.Sample;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.condition.OS;

/** A cluster with a given heap, the data that floods refer to, and the checks that must hold under any load. */
final class MemoryHarness implements AutoCloseable {
    static final String NAMESPACES = "/api/v1/namespaces/";
    private static final int LARGE_BYTES = 900_000;
    private static final int WIDE_VALUE_BYTES = 480_000;
    private static final int LEASE_MS = 300_000;
    private static final long RESIDENT_SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final Pattern ACCOUNT =
            Pattern.compile("latchkey_memory_account_bytes\\{account=\"(\\w+)\"} (\\S+)");

    /** The memory limit in the Kubernetes manifest, and the heap that the JVM takes of it. */
    record Container(int limitMib, int heapMib) {
        static Container ofManifest() throws IOException {
            String manifest;
            try (Stream<Path> files = Files.list(Repository.DISTRIBUTION.resolve("kubernetes/base"))) {
                manifest = Files.readString(
                        files.filter(file -> file.getFileName().toString().startsWith("stateful"))
                                .findFirst()
                                .orElseThrow());
            }
            int limitMib = 1_024 * number(manifest, "limits: \\{memory: (\\d+)Gi}");
            return new Container(limitMib, limitMib * number(manifest, "MaxRAMPercentage=(\\d+)") / 100);
        }

        /** A server with a smaller heap gets the same allowance for memory outside the heap. */
        int limitMibFor(int otherHeapMib) {
            return limitMib - heapMib + otherHeapMib;
        }
    }

    record Response(int status, String body) {
        JsonObject json() {
            assertThat(status).as(body).isLessThan(300);
            return new JsonObject(body);
        }
    }

    private final Cluster cluster;
    private final int heapMib;
    private final int residentMibMax;
    private final List<String> history = new ArrayList<>();
    private String token = "";
    private String lease = "";
    private int published;
    private int filled;
    private int locks;
    private int residentMibPeak;
    private long sampledNanos = System.nanoTime();

    MemoryHarness(Path dir, int servers, int heapMib) throws IOException {
        this.cluster = new Cluster(dir, servers);
        this.heapMib = heapMib;
        this.residentMibMax = Container.ofManifest().limitMibFor(heapMib);
        for (int serverId = 1; serverId <= servers; serverId++) {
            cluster.configure(
                    serverId,
                    "http:\n  adapters: [spring-cloud-config, apollo, nacos]\n  nacosGrpcPort: " + Ports.free() + "\n");
        }
    }

    void start() throws IOException {
        cluster.startAllWithHeap(heapMib);
        String key = Files.readString(cluster.dataDir(1).resolve("admin.key")).strip();
        JsonObject admin =
                new JsonObject().put("password", "harness-password-1").put("roles", new JsonArray().add("admin"));
        send("PUT", "/api/v1/access/users/admin", "Bearer " + key, admin).json();
        String basic = Base64.getEncoder().encodeToString("admin:harness-password-1".getBytes(StandardCharsets.UTF_8));
        JsonObject tokenRequest = new JsonObject().put("name", "harness").put("roles", new JsonArray().add("admin"));
        token = send("POST", "/api/v1/access/tokens", "Basic " + basic, tokenRequest)
                .json()
                .getString("token");
        List<String> rules = List.of("read config:", "write config:", "lock lock:", "read path:/", "write path:/");
        call("PUT", "/api/v1/access/roles/anonymous", JsonObject.of("rules", rules))
                .json();
        lease = call("POST", "/api/v1/leases", new JsonObject().put("ttlMs", LEASE_MS))
                .json()
                .getString("lease");
        assertThat(publishLargeValue()).isEqualTo(201);
        for (int i = 0; i < heapMib / 16; i++) { // as much as may be sent in one response
            assertThat(call("PUT", NAMESPACES + Sample.WIDE_NAMESPACE + "/keys/k" + i, "w".repeat(WIDE_VALUE_BYTES))
                            .status())
                    .isEqualTo(201);
        }
        for (int i = 0; i < 10 * Sample.WRITE_NAMESPACES; i++) {
            assertThat(fillOne(100)).isEqualTo(201);
        }
    }

    int port(RequestType type) {
        return type.http() ? cluster.httpPort(1) : cluster.clientPort(1);
    }

    String clientAddress() {
        return cluster.server(1);
    }

    /** The samples of one flood. */
    IntFunction<Sample> samples(int nameLength, int valueLength) throws IOException {
        call("PUT", "/api/v1/leases/" + lease + "/keep-alive", "").json();
        long zxid = Long.parseLong(call("GET", "/api/v1/cluster", null).json().getString("committedZxid"));
        String prefix = "f" + history.size() + "-";
        String padding = "p".repeat(nameLength);
        String value = "x".repeat(valueLength);
        return number -> new Sample(number, prefix + number + padding, value, token, lease, zxid);
    }

    void note(String step) {
        history.add(step);
    }

    /** Changes the value that floods read and watch. The write may be rejected. */
    int publishLargeValue() throws IOException {
        return call(
                        "PUT",
                        NAMESPACES + Sample.READ_NAMESPACE + "/keys/" + Sample.LARGE_KEY,
                        published++ + "v".repeat(LARGE_BYTES))
                .status();
    }

    private int fillOne(int bytes) throws IOException {
        int number = filled++;
        return call(
                        "PUT",
                        NAMESPACES + "n" + number % Sample.WRITE_NAMESPACES + "/keys/fill" + number,
                        "y".repeat(bytes))
                .status();
    }

    /** Writes until even small values are rejected. */
    void fill() throws IOException {
        note("fill");
        for (int bytes : new int[] {400_000, 20_000, 500}) {
            int status = 0;
            for (int rejected = 0; rejected < Sample.WRITE_NAMESPACES; rejected += status == 409 ? 1 : 0) {
                status = fillOne(bytes);
                assertThat(status).as(this::toString).isIn(201, 409, 503);
            }
        }
        JsonObject room = call("GET", "/api/v1/cluster", null).json().getJsonObject("room");
        assertThat(100 * room.getLong("dataBytes") / room.getLong("dataBytesMax"))
                .as(this::toString)
                .isBetween(98L, 125L);
    }

    /** Checks that all servers are alive, within their memory limit, and serve probes and lease renewals. */
    void assertHealthy() throws IOException {
        measureResidentMemory();
        cluster.serverIds()
                .forEach(serverId -> assertThat(cluster.program(serverId).running())
                        .as(this::toString)
                        .isTrue());
        cluster.serverIds()
                .forEach(serverId -> assertThat(cluster.program(serverId).output())
                        .as("%s", history)
                        .doesNotContain("OutOfMemoryError", "OutOfDirectMemoryError", "LEAK:"));
        assertThat(residentMibPeak).as("resident MiB after %s", history).isLessThan(residentMibMax);
        assertThat(call("GET", "/livez", null).status()).as(this::toString).isEqualTo(200);
        assertThat(call("GET", "/metrics", null).status()).as(this::toString).isEqualTo(200);
        Response renewal = untilServed("PUT", "/api/v1/leases/" + lease + "/keep-alive", "");
        assertThat(renewal.status()).as(() -> renewal + " " + this).isEqualTo(200);
    }

    /** Acquires and releases a new lock over HTTP and with ZooKeeper's lock recipe. */
    void assertLocksWork() throws Exception {
        String name = "check-" + locks++;
        JsonObject holder = new JsonObject().put("lease", lease);
        String fencingToken = untilServed("POST", "/api/v1/locks/acquire/" + name, holder)
                .json()
                .getString("token");
        assertThat(untilServed("POST", "/api/v1/locks/release/" + name, holder.put("token", fencingToken))
                        .status())
                .isLessThan(300);
        try (ZooKeeper client = StockClients.connect(clientAddress())) {
            client.addAuthInfo("digest", "super:secret".getBytes(StandardCharsets.UTF_8));
            String entry = client.create(
                    "/locks/" + name + "-lock-",
                    new byte[0],
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.EPHEMERAL_SEQUENTIAL);
            assertThat(client.exists(entry, true)).isNotNull();
            client.delete(entry, -1);
        }
    }

    /**
     * Closes the sessions and leases that hold locks for floods, as their timeout would. They may use the lock reserve.
     */
    void endLockHolders() throws IOException {
        for (boolean found = true; found; ) {
            found = false;
            for (Object each :
                    untilServed("GET", "/api/v1/locks?places=1", null).json().getJsonArray("locks")) {
                JsonArray holders = ((JsonObject) each).getJsonArray("holders");
                String session =
                        holders.isEmpty() ? "0x0" : holders.getJsonObject(0).getString("session");
                found |= untilServed("DELETE", "/api/v1/sessions/" + session, null)
                                .status()
                        == 204;
            }
        }
        lease = untilServed("POST", "/api/v1/leases", new JsonObject().put("ttlMs", LEASE_MS))
                .json()
                .getString("lease");
    }

    /** After all floods are closed, every buffer that was charged must be released. */
    void assertBuffersReleased() {
        Set<String> buffers = Set.of("requests", "http", "responses", "sendBuffers", "clients");
        List<String> charged = new ArrayList<>();
        Waiting.until("the buffers are released", () -> charged + " after " + history, () -> {
            charged.clear();
            // Unlike /metrics, /api/v1/memory charges its own response if that is large.
            List<MatchResult> accounts = ACCOUNT.matcher(
                            untilServed("GET", "/metrics", null).body())
                    .results()
                    .toList();
            assertThat(accounts).extracting(account -> account.group(1)).containsAll(buffers);
            for (MatchResult account : accounts) {
                String name = account.group(1);
                double bytes = Double.parseDouble(account.group(2));
                long allowed = name.equals("httpClients") ? 1 << 16 : buffers.contains(name) ? 0 : Long.MAX_VALUE;
                if (bytes < 0 || bytes > allowed) {
                    charged.add(account.group());
                }
            }
            return charged.isEmpty();
        });
    }

    /** Kills all servers and starts them with the same heap. */
    void restart() throws InterruptedException {
        note("restart");
        cluster.kill(cluster.serverIds());
        cluster.startAllWithHeap(heapMib);
    }

    void assertMemoryCanBeFreed() throws IOException {
        note("free");
        untilServed("POST", "/api/v1/memory/free", new JsonObject().put("oldVersions", true))
                .json();
        JsonObject rest = untilServed(
                        "POST",
                        "/api/v1/memory/free",
                        new JsonObject().put("oldVersions", true).put("dryRun", true))
                .json();
        assertThat(rest.getLong("freedBytes")).as(this::toString).isZero();
    }

    /** Samples the anonymous resident memory, which is what a container's limit cannot reclaim. Linux only. */
    void measureResidentMemory() {
        if (System.nanoTime() - sampledNanos < RESIDENT_SAMPLE_NANOS || !OS.LINUX.isCurrentOs()) {
            return;
        }
        sampledNanos = System.nanoTime();
        cluster.serverIds().forEach(serverId -> {
            try {
                String status = Files.readString(
                        Path.of("/proc", Long.toString(cluster.program(serverId).pid()), "status"));
                residentMibPeak = Math.max(residentMibPeak, number(status, "RssAnon:\\s*(\\d+)") >> 10);
            } catch (IOException | NoSuchElementException e) {
                throw new AssertionError("server " + serverId + " has exited: " + this, e);
            }
        });
    }

    int httpPort() {
        return cluster.httpPort(1);
    }

    int heapMib() {
        return heapMib;
    }

    int residentMibPeak() {
        return residentMibPeak;
    }

    private static int number(String text, String pattern) {
        return Integer.parseInt(Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    /** Retries while the server reports overload, as clients do. */
    private Response untilServed(String method, String path, @Nullable Object body) {
        Response[] last = {new Response(0, "")};
        Waiting.until(method + " " + path + " is served", () -> last[0] + " " + this, () -> {
            last[0] = call(method, path, body);
            return last[0].status() != 503;
        });
        return last[0];
    }

    Response call(String method, String path, @Nullable Object body) throws IOException {
        return send(method, path, "Bearer " + token, body);
    }

    /** Uses a new connection each time, as a probe does. */
    private Response send(String method, String path, String authorization, @Nullable Object body) throws IOException {
        String text = body == null ? "" : body.toString();
        String head = method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nAuthorization: "
                + authorization + "\r\nContent-Type: "
                + (body instanceof JsonObject ? "application/json" : "text/plain") + "\r\nContent-Length: "
                + text.length() + "\r\n\r\n";
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), cluster.httpPort(1))) {
            socket.setSoTimeout((int) Waiting.DEADLINE.toMillis());
            socket.getOutputStream().write((head + text).getBytes(StandardCharsets.UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Response(
                    Integer.parseInt(response.substring(9, 12)), response.substring(response.indexOf("\r\n\r\n") + 4));
        } catch (IOException | IndexOutOfBoundsException e) {
            if (text.length() > 1_000 && cluster.program(1).running()) {
                return new Response(503, e.toString()); // a rejected upload can be reset before its response is read
            }
            throw new IOException(method + " " + path + " failed: " + this, e);
        }
    }

    @Override
    public String toString() {
        return heapMib + " MiB after " + history + ": "
                + cluster.serverIds()
                        .mapToObj(serverId -> cluster.program(serverId).lastOutput())
                        .toList();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
