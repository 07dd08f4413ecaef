package io.latchkey.server.http.admin;

import static io.latchkey.server.http.HttpTestServer.bytes;
import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.EmbeddedNodes;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.http.Paging;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ClusterApiTest {
    private static final long BOB = 0xfedc_ba98_7654_3210L;

    private static HttpTestServer server;
    /** A connected client. Bob's session has no connection. */
    private static ZooKeeper annsClient;

    private static long ann;

    @BeforeAll
    static void start() throws Exception {
        server = new HttpTestServer();
        annsClient = EmbeddedNodes.connected(server.clientPort());
        ann = annsClient.getSessionId();
        server.submit(new Request.OpenSession(BOB, new byte[16], 900_000));
    }

    @AfterAll
    static void stop() throws Exception {
        annsClient.close();
        server.close();
    }

    private static void as(long id, Request request) {
        Session session = server.tree().session(id);
        server.submit(new Submission(id, session.attachment(), new Caller(List.of(), false), null, request));
    }

    private static void queueUp(long session, String lock) {
        String node = lock + "/_c_8a2f9a4e-0000-0000-0000-00000000000" + session % 10 + "-lock-";
        as(session, new Request.Create(node, bytes("host " + session % 10), Acl.OPEN, CreateMode.EPHEMERAL_SEQUENTIAL));
    }

    private static void container(String path) {
        server.submit(new Request.Create(path, null, Acl.OPEN, CreateMode.CONTAINER));
    }

    /** HTTP/1.0 has no chunks, so only the end of the connection can end a streamed body. */
    @Test
    void streamed_response_over_http_1_0_closes_the_connection_despite_keep_alive() throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write(bytes("GET /api/v1/cluster/backup HTTP/1.0\r\nConnection: keep-alive\r\n\r\n"));
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1))
                    .startsWith("HTTP/1.0 200")
                    .doesNotContainIgnoringCase("keep-alive");
        }
    }

    @Test
    void cluster_endpoint_reports_the_leader_and_each_servers_state() throws TimeoutException {
        Waiting.until(
                "the next tick has refreshed the status",
                () -> Long.parseLong(json(server.get("/api/v1/cluster")).getString("committedZxid")) > 0);
        JsonObject cluster = json(server.get("/api/v1/cluster"));
        assertThat(cluster.getBoolean("serving")).isTrue();
        assertThat(cluster.getInteger("serverId")).isEqualTo(1);
        assertThat(cluster.getInteger("leader")).isEqualTo(1);
        assertThat(cluster.getString("role")).isEqualTo("LEADING");
        assertThat(cluster.getInteger("sessions")).isEqualTo(2);
        JsonArray servers = cluster.getJsonArray("servers");
        assertThat(servers).hasSize(1);
        assertThat(servers.getJsonObject(0).getString("state")).isEqualTo("up");
        assertThat(servers.getJsonObject(0).getString("kind")).isEqualTo("VOTER");
        assertThat(servers.getJsonObject(0).getString("role")).isEqualTo("LEADING");
    }

    @Test
    void sessions_are_listed_with_address_and_ephemerals() {
        as(BOB, new Request.Create("/here", bytes("x"), Acl.OPEN, CreateMode.EPHEMERAL));
        JsonObject response = json(server.get("/api/v1/sessions?consistency=linearizable"));
        assertThat(response.getInteger("total")).isEqualTo(2);
        JsonArray sessions = response.getJsonArray("sessions");
        JsonObject bob = sessions.getJsonObject(0);
        JsonObject connected = sessions.getJsonObject(1);
        assertThat(connected.getString("id")).isEqualTo("0x" + Long.toHexString(ann));
        assertThat(connected.getString("address"))
                .matches("/127\\.0\\.0\\.1:\\d+")
                .isEqualTo(connected.getJsonObject("connection").getString("address"));
        assertThat(bob.getString("id")).isEqualTo("0xfedcba9876543210");
        assertThat(bob.getString("address")).isNull();
        assertThat(bob.getInteger("timeoutMs")).isEqualTo(900_000);
        assertThat(bob.getJsonArray("ephemerals")).contains("/here");
        Paging.assertPagesMakeUpList(
                query -> server.get("/api/v1/sessions?" + query), "after", "sessions", Paging.by("id"));
    }

    @Test
    void locks_show_holder_token_and_queue() {
        container("/locks/orders");
        container("/locks/orders/42");
        container("/locks/idle");
        queueUp(BOB, "/locks/orders/42");
        queueUp(ann, "/locks/orders/42");
        server.submit(new Request.Create("/elections", null, Acl.OPEN, CreateMode.PERSISTENT));
        container("/elections/boss");
        queueUp(ann, "/elections/boss");
        JsonObject response = json(server.get("/api/v1/locks?consistency=linearizable"));
        assertThat(response.getBoolean("complete")).isTrue();
        assertThat(response.getInteger("total")).isEqualTo(2);
        JsonArray locks = response.getJsonArray("locks");
        assertThat(locks).hasSize(2);
        JsonObject lock = locks.getJsonObject(0);
        assertThat(lock.getString("name")).isEqualTo("orders/42");
        assertThat(lock.getString("path")).isEqualTo("/locks/orders/42");
        assertThat(lock.getString("kind")).isEqualTo("LOCK");
        assertThat(lock.getInteger("held")).isEqualTo(1);
        JsonObject holder = lock.getJsonArray("holders").getJsonObject(0);
        assertThat(holder.getString("session")).isEqualTo("0xfedcba9876543210");
        assertThat(holder.getString("owner")).startsWith("host");
        assertThat(holder.getString("mode")).isEqualTo("MUTEX");
        String entry = server.tree().ephemerals(BOB).stream()
                .filter(path -> path.startsWith("/locks/"))
                .findFirst()
                .orElseThrow();
        assertThat("/locks/orders/42/" + holder.getString("entry")).isEqualTo(entry);
        assertThat(Long.parseLong(holder.getString("token")))
                .isEqualTo(server.tree().node(entry).stat().czxid());
        assertThat(holder.getLong("sinceMs"))
                .isEqualTo(server.tree().node(entry).stat().ctime())
                .isLessThanOrEqualTo(response.getLong("nowMs") + 1);
        assertThat(holder.getLong("heldSinceMs")).isEqualTo(holder.getLong("sinceMs"));
        assertThat(lock.getJsonArray("queue")).hasSize(1);
        assertThat(lock.getInteger("waiting")).isEqualTo(1);
        assertThat(lock.getJsonArray("queue").getJsonObject(0).getString("session"))
                .isEqualTo("0x" + Long.toHexString(ann));
        assertThat(locks.getJsonObject(1).getString("kind")).isEqualTo("ELECTION");
        JsonObject one = json(server.get("/api/v1/locks?path=/elections/boss"));
        assertThat(one.getJsonArray("locks")).containsExactly(locks.getJsonObject(1));
        assertThat(json(server.get("/api/v1/locks?path=/locks/idle")).getJsonArray("locks"))
                .isEmpty();
        assertThat(json(server.get("/api/v1/locks?order=waiting&limit=1")).getJsonArray("locks"))
                .containsExactly(lock);
        assertThat(server.get("/api/v1/locks?order=age").statusCode()).isEqualTo(400);
        assertThat(server.get("/api/v1/locks?limit=1000&places=1000").statusCode())
                .isEqualTo(400);
        container("/locks/paged");
        queueUp(BOB, "/locks/paged");
        for (String order : List.of("name", "waiting", "held")) {
            Paging.assertPagesMakeUpList(
                    query -> server.get("/api/v1/locks?order=" + order + "&" + query),
                    "after",
                    "locks",
                    Paging.by("path"));
        }
    }

    @Test
    void tree_endpoint_returns_any_znode_and_rejects_invalid_paths() {
        server.submit(new Request.Create("/tree", bytes("中"), Acl.OPEN, CreateMode.PERSISTENT));
        server.submit(new Request.Create("/tree/bin", new byte[] {-1, 0}, Acl.OPEN, CreateMode.PERSISTENT));
        JsonObject node = json(server.get("/api/v1/tree?path=%2Ftree&consistency=linearizable"));
        assertThat(node.getString("data")).isEqualTo("中");
        assertThat(node.getJsonArray("children")).containsExactly("bin");
        assertThat(node.getInteger("below")).isEqualTo(1);
        assertThat(node.getJsonObject("stat").getInteger("numChildren")).isEqualTo(1);
        assertThat(node.getJsonObject("stat").getString("ephemeralOwner")).isEqualTo("0x0");
        assertThat(json(server.get("/api/v1/tree?path=/tree/bin")).getString("encoding"))
                .isEqualTo("base64");
        JsonObject root = json(server.get("/api/v1/tree"));
        assertThat(root.getString("path")).isEqualTo("/");
        assertThat(root.getJsonArray("children")).contains("config", "latchkey");
        Paging.assertPagesMakeUpList(query -> server.get("/api/v1/tree?" + query), "after", "children", name -> name);
        assertThat(server.get("/api/v1/tree?path=/none").statusCode()).isEqualTo(404);
        for (String bad : List.of("x", "/a//b", "/a/", "/../x", "%00")) {
            HttpResponse<String> response = server.get("/api/v1/tree?path=" + bad);
            assertThat(response.statusCode()).as(bad).isEqualTo(400);
        }
    }

    @Test
    void health_endpoints_report_a_live_and_ready_server() {
        assertThat(server.get("/livez").statusCode()).isEqualTo(200);
        assertThat(server.get("/healthz").statusCode()).isEqualTo(200);
        JsonObject ready = json(server.get("/readyz?verbose"));
        assertThat(ready.getBoolean("ready")).isTrue();
        assertThat(ready.getString("role")).isEqualTo("LEADING");
    }
}
