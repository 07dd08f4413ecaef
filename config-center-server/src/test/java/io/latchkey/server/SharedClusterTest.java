package io.latchkey.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.ServerClock;
import io.latchkey.server.http.support.ConnectionGate;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.zk.authn.ClientAuthenticator;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.MemoryStorage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The team "mail" exhausts a resource of a small server, while the team "pay" and the administrator keep working. */
@Tag("e2e")
class SharedClusterTest {
    private static final MemoryBudget MEMORY = new MemoryBudget(4 << 20);
    private static final int HTTP_CONNECTIONS_MAX = 48;
    private static final int ATTEMPTS_MAX = 10_000;
    private static final String LEASE = "{\"ttlMs\":40000}";
    private static final AcquireOptions ONCE =
            AcquireOptions.within(Duration.ZERO).withMinHold(Duration.ofDays(1));

    private final EmbeddedNodes nodes = EmbeddedNodes.standalone();
    private final ApiUser admin = new ApiUser(nodes, "admin");
    private final List<AutoCloseable> clients = new ArrayList<>();
    private final PausableClock clock = new PausableClock();
    private JsonObject mail = new JsonObject();
    private JsonObject pay = new JsonObject();

    private static final class PausableClock implements ServerClock {
        private volatile long pausedAtMs = Long.MAX_VALUE;
        private volatile long aheadMs;

        @Override
        public long wallMs() {
            return SYSTEM.wallMs() + aheadMs;
        }

        @Override
        public long monotonicMs() {
            return Math.min(pausedAtMs, SYSTEM.monotonicMs());
        }

        @Override
        public void every(Vertx vertx, long periodMs, Supplier<Future<?>> task) {
            SYSTEM.every(vertx, periodMs, task);
        }
    }

    @BeforeEach
    void start() throws Exception {
        MemoryStorage storage = MemoryStorage.empty();
        var config = nodes.config(
                1,
                Path.of("memory"),
                Map.of(
                        Settings.HTTP_ADMIN_KEY,
                        ApiUser.ADMIN_KEY,
                        Settings.HTTP_CONNECTIONS_MAX,
                        Integer.toString(HTTP_CONNECTIONS_MAX),
                        Settings.CLIENT_MAX_PER_ADDRESS,
                        "0"));
        nodes.start(1, config, new NodeEnvironment() {
            @Override
            public MemoryStorage open(DiskConfig config) {
                return storage;
            }

            @Override
            public MemoryBudget memory() {
                return MEMORY;
            }

            @Override
            public ServerClock clock() {
                return clock;
            }
        });
        admin.ok("PUT", "access/users/ann", "{\"password\":\"ann-secret-12\",\"roles\":[\"admin\"]}");
        mail = token("mail", "service", "editor");
        pay = token("pay", "service", "editor:pay");
        admin.ok("PUT", "namespaces/pay/keys/limit", "1");
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
        nodes.close();
    }

    private JsonObject token(String name, String... roles) {
        return new ApiUser(nodes, "ann")
                .ok(
                        "POST",
                        "access/tokens",
                        JsonObject.of("name", name, "roles", List.of(roles)).encode());
    }

    private LockClient connect(JsonObject token) {
        LockClient client = LockClient.connect(
                ClientOptions.builder("127.0.0.1:" + nodes.node(1).clientPort())
                        .sessionTimeout(Duration.ofSeconds(40))
                        .connectTimeout(Duration.ofMinutes(1))
                        .token(token.getString("token"))
                        .build());
        clients.add(client);
        return client;
    }

    private int send(JsonObject token, String method, String path, String body) {
        HttpRequest.Builder request = nodes.request(1, "/api/v1/" + path)
                .header("Authorization", "Bearer " + token.getString("token"))
                .header("Content-Type", body.startsWith("{") ? "application/json" : "text/plain")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return EmbeddedNodes.send(1, request, HttpResponse.BodyHandlers.ofString())
                .statusCode();
    }

    private Socket socket(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout((int) Waiting.BOUND.toMillis());
        clients.add(socket);
        return socket;
    }

    /** Returns the status of a request on a new connection, which stays open. */
    private int leakRequest(String secret, String method, String path) throws IOException {
        return request(socket(nodes.node(1).httpPort()), secret, method, path);
    }

    private static int request(Socket socket, String secret, String method, String path) throws IOException {
        socket.getOutputStream()
                .write((method + " /api/v1/" + path + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + secret
                                + "\r\n\r\n")
                        .getBytes(UTF_8));
        return Integer.parseInt(new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                .readLine()
                .substring(9, 12));
    }

    private void assertOtherTeamWorks() throws Exception {
        assertThat(send(pay, "PUT", "namespaces/pay/keys/limit", "x".repeat(5_000)))
                .isEqualTo(200);
        assertThat(send(pay, "POST", "leases", LEASE)).isEqualTo(201);
        connect(pay).lock("pay/settle").acquire().close();
    }

    private long percentUsed() {
        return 100 * admin.get("memory").getLong("dataBytes") / MEMORY.data();
    }

    private interface Attempt {
        void run(int number) throws Exception;
    }

    private void fill(Attempt attempt) {
        assertThatThrownBy(() -> {
                    for (int i = 0; i < ATTEMPTS_MAX; i++) {
                        attempt.run(i);
                    }
                })
                .hasStackTraceContaining("the data limit")
                .hasStackTraceContaining("latchkey memory");
        assertThat(percentUsed()).isBetween(99L, 102L);
    }

    private static void hold(LockClient client, String name) throws Exception {
        Waiting.get(client.lock(name).acquireAsync(ONCE).thenCompose(LockLease::releaseAsync));
    }

    private JsonObject clear(String prefix, boolean withData) {
        return admin.ok(
                "POST",
                "locks/clear",
                JsonObject.of("prefix", prefix, "reason", "a bug", "withData", withData)
                        .encode());
    }

    @ParameterizedTest
    @CsvSource({"mail/message/%d, mail/message", "message-%d, message-*", "m%d/send, m*"})
    void minimum_holds_leave_the_reserve_to_others_and_can_be_cleared(String names, String prefix) throws Exception {
        LockClient client = connect(mail);
        fill(i -> hold(client, names.formatted(i)));
        assertOtherTeamWorks();
        connect(pay).lock("unscoped").acquire().close();
        JsonObject largest = admin.get("memory").getJsonArray("scopes").getJsonObject(0);
        assertThat(largest.getLong("minHoldBytes")).isBetween(largest.getLong("bytes") / 4, largest.getLong("bytes"));

        assertThat(clear(prefix, false).getBoolean("more")).isFalse();
        assertThat(percentUsed()).isLessThan(10);
        hold(client, names.formatted(0));
        assertThat(admin.get("access/audit").encode()).contains("cleared " + prefix + ": a bug");
    }

    @Test
    void leaked_locks_leave_the_reserve_to_others_and_their_scope_is_named() throws Exception {
        LockClient client = connect(mail);
        fill(i -> clients.add(client.lock("mail/" + i).acquire()));

        assertOtherTeamWorks();
        hold(connect(pay), "pay/nightly");
        HttpResponse<String> rejected = admin.send(
                "POST",
                "locks/acquire/mail/more",
                JsonObject.of("lease", admin.ok("POST", "leases", LEASE).getString("lease"))
                        .encode());
        assertThat(rejected.statusCode()).isEqualTo(409);
        assertThat(rejected.body()).contains("data limit of", "latchkey memory");
        assertThat(admin.get("memory").getJsonArray("scopes").getJsonObject(0).getString("path"))
                .isEqualTo("/locks/mail");
    }

    @Test
    void several_namespaces_of_one_team_leave_the_reserve_to_others() throws Exception {
        admin.ok("PUT", "namespaces/mail0/keys/mode", "good".repeat(2_000));
        admin.ok("PUT", "namespaces/mail0/keys/mode", "bad");
        int keys = 0;
        while (send(mail, "PUT", "namespaces/mail" + keys % 3 + "/keys/k" + keys, "x".repeat(4_000)) == 201) {
            assertThat(++keys).isLessThan(ATTEMPTS_MAX);
        }
        assertThat(percentUsed()).isBetween(99L, 104L);
        assertThat(send(mail, "POST", "namespaces/mail0/releases/2/undo", "{}")).isBetween(200, 201);
        assertOtherTeamWorks();
    }

    @Test
    void leaked_leases_leave_the_reserve_to_others_and_are_listed_with_their_credential() throws Exception {
        admin.ok("PUT", "namespaces/a/keys/ballast", "x".repeat(330_000));
        admin.ok("PUT", "namespaces/b/keys/ballast", "x".repeat(330_000));
        for (int leases = 0; send(mail, "POST", "leases", LEASE) == 201; leases++) {
            assertThat(leases).isLessThan(ATTEMPTS_MAX);
        }
        assertThat(admin.get("sessions").getJsonArray("sessions").stream()
                        .map(session -> ((JsonObject) session).getString("user")))
                .containsOnly("token " + mail.getString("id"));
        assertOtherTeamWorks();
    }

    @Test
    void clearing_spares_holders_and_other_prefixes_and_deletes_data_only_on_request() throws Exception {
        LockClient client = connect(mail);
        hold(client, "mail/1");
        hold(client, "mailer/1");
        clients.add(Waiting.get(client.lock("mail/2").acquireAsync(ONCE)));
        client.counter("seen").increment();

        assertThat(send(pay, "POST", "locks/clear", "{\"prefix\":\"mail\",\"reason\":\"x\"}"))
                .isEqualTo(403);
        for (String prefix : List.of("", "/", "/config", "../config", "a//b")) {
            assertThat(admin.send(
                                    "POST",
                                    "locks/clear",
                                    JsonObject.of("prefix", prefix, "reason", "x")
                                            .encode())
                            .statusCode())
                    .as(prefix)
                    .isEqualTo(400);
        }
        assertThat(clear("mail", true).getInteger("minHolds")).isEqualTo(1);
        assertThat(admin.get("locks").encode()).contains("mailer/1", "mail/2").doesNotContain("mail/1");
        clear("_counters", false);
        assertThat(client.counter("seen").get()).isEqualTo(1);
        clear("_counters", true);
        assertThat(client.counter("seen").get()).isZero();
    }

    @Test
    void clearing_spares_the_lock_delay_of_an_expired_holder() throws Exception {
        clients.add(Waiting.get(connect(mail).lock("mail/1").acquireAsync(ONCE.withLockDelay(Duration.ofMinutes(1)))));
        String session =
                admin.get("sessions").getJsonArray("sessions").getJsonObject(0).getString("id");
        assertThat(leakRequest(ApiUser.ADMIN_KEY, "DELETE", "sessions/" + session))
                .isEqualTo(204);

        assertThat(clear("mail", true).getInteger("minHolds")).isZero();
        clock.aheadMs = 61_000;
        assertThat(clear("mail", false).getInteger("minHolds")).isEqualTo(1);
    }

    @Test
    void burst_of_connections_does_not_close_one_whose_request_is_unread() throws Exception {
        clock.pausedAtMs = clock.monotonicMs();
        int port = nodes.node(1).httpPort();
        for (int i = 0; i < HTTP_CONNECTIONS_MAX; i++) {
            socket(port);
        }
        Socket operator = socket(port);
        for (int i = 0; i < ConnectionGate.RESERVE; i++) {
            socket(port);
        }

        assertThat(leakRequest(pay.getString("token"), "GET", "namespaces/pay/keys/limit"))
                .isEqualTo(200);
        assertThat(request(operator, ApiUser.ADMIN_KEY, "DELETE", "access/tokens/" + mail.getString("id")))
                .isEqualTo(204);
    }

    @ParameterizedTest
    @ValueSource(strings = {"events", "keys/limit"})
    void leaked_http_clients_block_only_their_own_credential(String leaked) throws Exception {
        for (int i = 0; i < 2 * HTTP_CONNECTIONS_MAX; i++) {
            int status = leakRequest(mail.getString("token"), "GET", "namespaces/pay/" + leaked);
            assertThat(status).isIn(200, i < HTTP_CONNECTIONS_MAX * 3 / 4 ? 200 : 503);
        }
        for (int i = 0; i < HTTP_CONNECTIONS_MAX / 4; i++) {
            assertThat(leakRequest(pay.getString("token"), "GET", "namespaces/pay/events"))
                    .isEqualTo(200);
        }
        assertOtherTeamWorks();
        assertThat(leakRequest(mail.getString("token"), "GET", "namespaces/pay/events"))
                .isEqualTo(503);
        assertThat(admin.get("cluster").getJsonArray("attention").encode()).contains(mail.getString("id") + " (mail)");
        assertThat(send(mail, "POST", "namespaces/pay/releases/2/undo", "{}")).isBetween(200, 201);
        assertThat(leakRequest(ApiUser.ADMIN_KEY, "GET", "sessions")).isEqualTo(200);
        assertThat(leakRequest(ApiUser.ADMIN_KEY, "DELETE", "access/tokens/" + mail.getString("id")))
                .isEqualTo(204);
    }

    @Test
    void leaked_sessions_block_only_their_own_credential() throws Exception {
        int sessions = 0;
        while (leakSession()) {
            sessions++;
        }
        assertThat(sessions).isEqualTo(MEMORY.clients() * 15 / 16);
        assertOtherTeamWorks();
        assertThat(admin.get("cluster").getJsonArray("attention").encode()).contains(mail.getString("id") + " (mail)");
    }

    private boolean leakSession() throws IOException {
        Socket socket = socket(nodes.node(1).clientPort());
        try {
            exchange(socket, new ConnectRequest(0, 0, 40_000, 0, new byte[16], false));
            exchange(
                    socket,
                    new RequestHeader(-4, ZooDefs.OpCode.auth),
                    new AuthPacket(
                            0,
                            ClientAuthenticator.SCHEME,
                            mail.getString("token").getBytes(UTF_8)));
            return true;
        } catch (EOFException | SocketException closed) {
            return false;
        }
    }

    private static void exchange(Socket socket, Record... parts) throws IOException {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        for (Record part : parts) {
            part.serialize(BinaryOutputArchive.getArchive(frame), "");
        }
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES + frame.size())
                        .putInt(frame.size())
                        .put(frame.toByteArray())
                        .array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        in.readFully(new byte[in.readInt()]);
    }
}
