package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.server.ThreeServerTestBase;
import io.latchkey.server.security.tls.TestCertificate;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.io.EOFException;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.security.auth.Subject;
import javax.security.sasl.SaslClient;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.SetSASLResponse;
import org.apache.zookeeper.util.SecurityUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Client port permissions that are granted on one server and enforced on the others. */
@Tag("e2e")
class ClusterClientPermissionsTest extends ThreeServerTestBase {
    private static final String TOKEN = "latchkey";
    private static final byte[] ONE = {1};

    private final Map<Integer, Integer> tlsPorts = new HashMap<>();
    private TestCertificate certificate;
    private TestCertificate robot;

    @Override
    protected Map<Setting<?>, String> settings(int id, Path dir) throws Exception {
        if (certificate == null) {
            certificate = TestCertificate.create(dir, "server", "ip:127.0.0.1,dns:localhost");
            robot = TestCertificate.create(dir, "robot", "dns:robot");
        }
        tlsPorts.put(id, Ports.free());
        return Map.of(
                Settings.HTTP_PROXIES,
                "127.0.0.1",
                Settings.CLIENT_TLS_PORT,
                tlsPorts.get(id).toString(),
                Settings.CLIENT_TLS_CERTIFICATE.file(),
                certificate.certificate().toString(),
                Settings.CLIENT_TLS_CERTIFICATE.key(),
                certificate.key().toString(),
                Settings.CLIENT_TLS_AUTHORITY.file(),
                robot.certificate().toString(),
                Settings.CLIENT_TLS_CLIENT_AUTH,
                "need");
    }

    private LockClient locks(int id, JsonObject token) {
        return LockClient.connect(ClientOptions.builder("127.0.0.1:" + clientPort(id))
                .connectTimeout(Waiting.BOUND)
                .sessionTimeout(Duration.ofSeconds(40))
                .token(token.getString("token"))
                .build());
    }

    @Test
    @Tag("access-19")
    @Tag("access-23")
    void revoking_the_holders_token_passes_the_lock_to_a_client_of_another_server() throws Exception {
        JsonObject ownerToken = token("owner", "lock shop/");
        try (LockClient owner = locks(2, ownerToken);
                LockClient next = locks(3, token("next", "lock shop/"))) {
            LockLease held = owner.lock("shop/1").acquire();
            assertThat(next.lock("shop/1").tryAcquire()).isEmpty();
            assertThatThrownBy(() -> next.lock("billing/1").acquire())
                    .isInstanceOf(LatchkeyException.class)
                    .hasMessageContaining("NO_AUTH");
            assertThat(status(1, "DELETE", ACCESS + "tokens/" + ownerToken.getString("id"), ADMIN_KEY_HEADER))
                    .isEqualTo(204);
            assertThat(Waiting.get(held.lost())).isNotNull();
            next.lock("shop/1").acquire().close();
        }
    }

    @Test
    @Tag("access-25")
    @Tag("access-34")
    @Tag("access-35")
    void auth_applies_to_the_next_request_and_a_denied_op_fails_the_whole_multi() throws Exception {
        String token = token("writer", "read path:/", "write path:/").getString("token");
        for (int id : ALL) {
            String createdPath = "/made-at-" + id;
            String deniedPath = "/refused-at-" + id;
            try (ZooKeeper client = signedIn(id, "digest", "ann:wrong horse")) {
                assertThatThrownBy(() -> client.create(createdPath, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                        .isInstanceOf(NoAuthException.class);
                client.addAuthInfo(TOKEN, token.getBytes(StandardCharsets.UTF_8));
                client.create(createdPath, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                List<Op> ops = List.of(
                        Op.create(deniedPath, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                        Op.setData("/latchkey/access/users/ann", ONE, -1));
                assertThatThrownBy(() -> client.multi(ops)).isInstanceOf(NoAuthException.class);
            }
            int other = id % 3 + 1;
            sync(other);
            try (ZooKeeper client = signedIn(other, "ann")) {
                assertThat(client.exists(createdPath, false)).isNotNull();
                assertThat(client.exists(deniedPath, false)).isNull();
            }
        }
    }

    @Test
    @Tag("access-26")
    void watch_events_are_filtered_by_current_permissions_across_servers() throws Exception {
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        String token = token("watcher", "read orders/seen").getString("token");
        try (ZooKeeper watcher = signedIn(2, TOKEN, token)) {
            Watcher watch = event -> {
                if (event.getPath().startsWith("/config")) { // ignores the keys' history znodes
                    seen.add(event.getPath());
                }
            };
            watcher.addWatch("/", watch, AddWatchMode.PERSISTENT_RECURSIVE);
            for (String rule : List.of("read orders/seen", "read orders/later")) {
                role("of-watcher", rule);
                for (String key : List.of("hidden", "seen", "later")) {
                    assertThat(status(3, "PUT", KEYS + key, ADMIN_KEY_HEADER)).isIn(200, 201);
                }
            }
            assertThat(List.of(Waiting.take(seen), Waiting.take(seen)))
                    .containsExactly("/config/orders/seen", "/config/orders/later");
        }
        assertThat(seen).isEmpty();
    }

    /** Returns the response without its random parts. */
    private String response(int id, OpCode op, String path) throws IOException {
        try (RawClient client = new RawClient(clientPort(id))) {
            client.connectExtended(0, 0, new byte[16], ProtocolExtension.VERSION, 0);
            client.send(op, NoPermissionsTest.probe(op, path).body());
            client.send(OpCode.CLOSE_SESSION);
            RawClient.Reply reply = client.read();
            String body = op == OpCode.SASL ? "" : new String(reply.body(), StandardCharsets.ISO_8859_1);
            return op + " " + reply.err() + " " + body;
        }
    }

    @Test
    @Tag("access-27")
    @Tag("access-28")
    void unauthorized_client_gets_the_same_response_without_data_from_every_server() throws Exception {
        for (String path : List.of("/config/orders", "/latchkey/access/users")) {
            for (OpCode op : OpCode.values()) {
                List<String> responses = new ArrayList<>();
                for (int id : ALL) {
                    responses.add(response(id, op, path));
                }
                assertThat(responses.stream().distinct())
                        .singleElement()
                        .asString()
                        .doesNotContain("first", "ann", "pbkdf2");
            }
        }
    }

    @Test
    @Tag("access-30")
    void x509_acl_is_enforced_on_every_server() throws Exception {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.SECURE_CLIENT, "true");
        config.setProperty(ZKClientConfig.ZOOKEEPER_CLIENT_CNXN_SOCKET, "org.apache.zookeeper.ClientCnxnSocketNetty");
        config.setProperty("zookeeper.ssl.keyStore.location", robot.store().toString());
        config.setProperty("zookeeper.ssl.keyStore.password", TestCertificate.PASSWORD);
        config.setProperty(
                "zookeeper.ssl.trustStore.location", certificate.certificate().toString());
        config.setProperty("zookeeper.ssl.trustStore.type", "PEM");
        put(
                1,
                ACCESS + "roles/robots",
                new JsonObject().put("rules", List.of("read path:/", "write path:/")),
                ADMIN_KEY_HEADER);
        put(1, ACCESS + "users/robot", new JsonObject().put("roles", List.of("robots")), ADMIN_KEY_HEADER);
        // unlike List.of, supports contains(null)
        List<ACL> own = Collections.singletonList(new ACL(Perms.ALL, new Id("x509", "CN=robot")));
        for (int id : ALL) {
            sync(id);
            try (ZooKeeper client = new ZooKeeper("127.0.0.1:" + tlsPorts.get(id), 40_000, event -> {}, config)) {
                if (id == 1) {
                    client.create("/of-robot", ONE, own, CreateMode.PERSISTENT);
                }
                client.setData("/of-robot", ONE, id - 1);
            }
            try (ZooKeeper other = signedIn(id, "ann")) {
                assertThatThrownBy(() -> other.setData("/of-robot", ONE, id)).isInstanceOf(NoAuthException.class);
            }
        }
    }

    /** Authenticates as the stock client does. The stock client is not used because its SASL settings are JVM-wide. */
    private static int authenticateWithSasl(RawClient client, String name, String password) throws Exception {
        Subject subject = new Subject(false, Set.of(), Set.of(name), Set.of(password));
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty("zookeeper.fips-mode", "false");
        SaslClient sasl = SecurityUtils.createSaslClient(
                config, subject, "zookeeper", "zookeeper", "zk-sasl-md5", LoggerFactory.getLogger("sasl"), "Client");
        byte[] challenge = client.call(OpCode.SASL, new GetSASLRequest(new byte[0]))
                .as(new SetSASLResponse())
                .getToken();
        return client.call(OpCode.SASL, new GetSASLRequest(sasl.evaluateChallenge(challenge)))
                .err();
    }

    @Test
    @Tag("access-33")
    void new_user_can_immediately_authenticate_by_sasl_and_digest_on_every_server() throws Exception {
        GetDataRequest read = new GetDataRequest("/config/orders/first", false);
        for (int id : ALL) {
            String name = "kay" + id;
            try (RawClient bySasl = RawClient.opened(clientPort(id));
                    RawClient byDigest = RawClient.opened(clientPort(id))) {
                createSaslUser(name);
                assertThat(authenticateWithSasl(bySasl, name, PASSWORD)).isZero();
                assertThat(bySasl.call(OpCode.GET_DATA, read).err()).isZero();
                createSaslUser(name + "-too");
                byte[] digest = (name + "-too:" + PASSWORD).getBytes(StandardCharsets.UTF_8);
                assertThat(byDigest.call(OpCode.AUTH, new AuthPacket(0, "digest", digest))
                                .err())
                        .isZero();
                assertThat(byDigest.call(OpCode.GET_DATA, read).err()).isZero();
            }
        }
    }

    @Test
    void new_password_keeps_sasl_unless_the_request_disables_it() throws Exception {
        createSaslUser("sam");
        JsonObject change = JsonObject.of("password", "another horse");

        assertThat(put(1, ACCESS + "users/sam", change, ADMIN_KEY_HEADER).statusCode())
                .isEqualTo(200);

        try (RawClient client = RawClient.opened(clientPort(1))) {
            assertThat(authenticateWithSasl(client, "sam", "another horse")).isZero();
        }
        assertThat(json(put(1, ACCESS + "users/sam", change.put("sasl", false), ADMIN_KEY_HEADER))
                        .getBoolean("sasl"))
                .isFalse();
    }

    private void createSaslUser(String name) {
        assertThat(put(1, ACCESS + "users/" + name, user("viewer").put("sasl", true), ADMIN_KEY_HEADER)
                        .statusCode())
                .isEqualTo(200);
    }

    /** Throttled attempts are closed without a response, so that a client with the correct password retries. */
    @Test
    @Tag("access-11")
    void each_server_throttles_sasl_password_guessing() throws Exception {
        createSaslUser("una");
        for (int id : ALL) {
            int rejected = 0;
            try {
                while (rejected < 100) {
                    try (RawClient client = RawClient.opened(clientPort(id))) {
                        assertThat(authenticateWithSasl(client, "una", "horse " + rejected))
                                .isEqualTo(ErrorCode.AUTH_FAILED.code());
                        rejected++;
                    }
                }
            } catch (EOFException e) {
                // further attempts are throttled
            }
            assertThat(rejected).isBetween(1, 20);
            HttpResponse<String> owner = send(
                    id,
                    "GET",
                    ACCESS + "me",
                    "",
                    "Authorization",
                    basic("una", PASSWORD),
                    "X-Forwarded-For",
                    "192.0.2.1");
            assertThat(json(owner).getString("name"))
                    .as("from the user's usual address")
                    .isEqualTo("una");
        }
    }
}
