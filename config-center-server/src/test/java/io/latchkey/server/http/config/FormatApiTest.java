package io.latchkey.server.http.config;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.HttpTestServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Values that do not match their key's declared format, on every write path. */
class FormatApiTest {
    private static final String API = "/api/v1/namespaces/";
    private static final String BROKEN = "a: 1\n b: 2";

    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpResponse<String> put(String key, String value, String... headers) {
        return server.put(API + key, value, headers);
    }

    private static void formats(String namespace, String settings) {
        HttpResponse<String> set =
                server.put(API + namespace + "/formats", settings, "Content-Type", "application/json");
        assertThat(set.statusCode()).as(set.body()).isEqualTo(200);
        assertThat(json(server.get(API + namespace + "/formats"))).isEqualTo(json(set));
    }

    private static JsonObject release(String key, String value) {
        return new JsonObject()
                .put(
                        "changes",
                        new JsonArray().add(new JsonObject().put("key", key).put("value", value)));
    }

    private static void assertMalformed(HttpResponse<String> response, int line, int column) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(422);
        assertThat(json(response).getString("type")).endsWith(":malformed");
        assertThat(json(response).getString("detail"))
                .contains("line " + line + ", column " + column, "nothing was changed");
        JsonObject finding = json(response).getJsonArray("findings").getJsonObject(0);
        assertThat(finding.getInteger("line")).isEqualTo(line);
        assertThat(finding.getInteger("column")).isEqualTo(column);
    }

    @Test
    void malformed_value_is_stored_with_a_warning_by_default() {
        HttpResponse<String> written = put("old/keys/app.yaml", BROKEN);
        assertThat(written.statusCode()).isEqualTo(201);
        assertThat(json(written).getJsonArray("warnings").getJsonObject(0).getMap())
                .containsEntry("key", "app.yaml")
                .containsEntry("format", "yaml")
                .containsEntry("line", 2)
                .containsEntry("column", 3);
        assertThat(server.get(API + "old/keys/app.yaml?raw").body()).isEqualTo(BROKEN);
        assertThat(json(put("old/keys/app.yaml", "a: 1")).containsKey("warnings"))
                .isFalse();
    }

    @Test
    void check_header_makes_a_malformed_value_fail_with_422() {
        assertMalformed(put("asked/keys/app.yaml", BROKEN, "Latchkey-Check", "refuse"), 2, 3);
        assertMalformed(
                server.post(API + "asked/releases", release("a.json", "{\n\"a\":}"), "Latchkey-Check", "refuse"), 2, 5);
        assertThat(server.get(API + "asked/keys").statusCode()).isEqualTo(404);
        assertThat(put("asked/keys/a", "1", "Latchkey-Check", "perhaps").statusCode())
                .isEqualTo(400);
    }

    @Test
    void strict_namespace_rejects_new_malformed_values_unless_overridden() {
        put("strict/keys/old.json", "no JSON, since long");
        formats("strict", "{\"check\": \"refuse\", \"keys\": {\"raw/*\": {\"format\": \"any\"}}}");
        assertMalformed(put("strict/keys/app.yaml", BROKEN), 2, 3);
        assertMalformed(server.post(API + "strict/releases", release("app.yaml", BROKEN)), 2, 3);
        assertThat(put("strict/keys/raw/app.yaml", BROKEN).statusCode()).isEqualTo(201);
        assertThat(put("strict/keys/app.yaml", BROKEN, "Latchkey-Check", "warn").statusCode())
                .isEqualTo(201);
        // An already stored value does not block a release that republishes it, nor a rollback to it.
        JsonObject both = release("old.json", "no JSON, since long");
        both.getJsonArray("changes").add(new JsonObject().put("key", "b").put("value", "1"));
        assertThat(server.post(API + "strict/releases", both).statusCode()).isEqualTo(201);
        assertThat(put("strict/keys/app.yaml", "a: 1").statusCode()).isEqualTo(200);
        assertThat(server.post(API + "strict/rollback/app.yaml", new JsonObject().put("version", 1))
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void dry_run_reports_the_same_findings_and_changes_nothing() {
        JsonObject release = release("app.yaml", BROKEN).put("dryRun", true);
        assertMalformed(server.post(API + "dry/releases", release, "Latchkey-Check", "refuse"), 2, 3);
        assertThat(json(server.post(API + "dry/releases", release)).getJsonArray("warnings"))
                .hasSize(1);
        release.getJsonArray("changes").getJsonObject(0).put("ifVersion", 3);
        assertThat(server.post(API + "dry/releases", release).statusCode()).isEqualTo(409);
        assertThat(server.get(API + "dry/keys").statusCode()).isEqualTo(404);
    }

    @Test
    void malformed_draft_can_be_saved_but_not_published() {
        put("drafted/keys/a", "1");
        formats("drafted", "{\"check\": \"refuse\"}");
        HttpResponse<String> saved = put("drafted/drafts/app.yaml", BROKEN);
        assertThat(saved.statusCode()).as(saved.body()).isEqualTo(201);
        assertThat(json(saved).getJsonArray("warnings")).hasSize(1);
        assertMalformed(server.post(API + "drafted/releases", new JsonObject().put("drafts", true)), 2, 3);
    }

    @Test
    void gray_release_values_are_format_checked() {
        put("some/keys/app.yaml", "a: 1");
        JsonObject gray = release("app.yaml", BROKEN).put("percent", 10);
        assertMalformed(server.post(API + "some/gray", gray, "Latchkey-Check", "refuse"), 2, 3);
        assertThat(json(server.post(API + "some/gray", gray)).getJsonArray("warnings"))
                .hasSize(1);
    }

    @Test
    void schema_violations_and_invalid_format_settings_are_rejected() {
        put("schemas/keys/a", "1");
        formats(
                "schemas",
                "{\"check\": \"refuse\", \"keys\": {\"teams/*\": {\"format\": \"yaml\", \"schema\":"
                        + " {\"properties\": {\"max\": {\"type\": \"integer\"}}}}}}");
        HttpResponse<String> rejected = put("schemas/keys/teams/a", "max: many");
        assertThat(rejected.statusCode()).isEqualTo(422);
        assertThat(json(rejected).getString("detail")).contains("'teams/a'", "schema", "at max", "integer");
        assertThat(put("schemas/keys/teams/a", "max: 3").statusCode()).isEqualTo(201);
        for (String wrong : new String[] {
            "{\"keys\": {\"a\": {\"format\": \"ini\"}}}",
            "{\"keys\": {\"a\": {\"schema\": {\"type\": \"objct\"}}}}",
            "{\"keys\": {\"a\": {}}}",
            "{\"check\": \"never\"}"
        }) {
            HttpResponse<String> response =
                    server.put(API + "schemas/formats", wrong, "Content-Type", "application/json");
            assertThat(response.statusCode()).as(wrong).isEqualTo(400);
        }
    }

    @Test
    void a_schema_binds_every_writer_without_a_check_level() throws Exception {
        put("bound/keys/pool.max", "5");
        formats("bound", "{\"keys\": {\"pool*\": {\"schema\": {\"type\": \"integer\"}}}}");

        assertThat(put("bound/keys/pool.max", "many").statusCode()).isEqualTo(422);
        assertThat(put("bound/keys/pool.json", "{broken").statusCode()).isEqualTo(422);
        assertThat(server.put(
                                "/api/v1/tree?path=/config/bound/pool.min",
                                "{\"value\": \"few\"}",
                                "Content-Type",
                                "application/json")
                        .statusCode())
                .isEqualTo(422);
        CountDownLatch connected = new CountDownLatch(1);
        try (ZooKeeper stock =
                new ZooKeeper("127.0.0.1:" + server.clientPort(), 20_000, event -> connected.countDown())) {
            connected.await();
            assertThat(errorCode(() -> stock.setData("/config/bound/pool.max", "many".getBytes(), -1)))
                    .isEqualTo(KeeperException.Code.BADARGUMENTS);
            stock.setData("/config/bound/pool.max", "6".getBytes(), -1);
        }
        assertThat(server.get(API + "bound/keys/pool.max?raw").body()).isEqualTo("6");
    }

    @Test
    void check_mode_everywhere_also_validates_client_port_writes() throws Exception {
        put("everywhere/keys/app.yaml", "a: 1");
        put("everywhere/keys/plain", "1");
        String address = "127.0.0.1:" + server.clientPort();
        CountDownLatch connected = new CountDownLatch(1);
        try (ZooKeeper stock = new ZooKeeper(address, 20_000, event -> connected.countDown())) {
            connected.await();
            formats("everywhere", "{\"check\": \"refuse\"}");
            stock.setData("/config/everywhere/app.yaml", BROKEN.getBytes(), -1);
            formats("everywhere", "{\"check\": \"everywhere\"}");
            assertThat(errorCode(() -> stock.setData(
                            "/config/everywhere/app.yaml", BROKEN.concat(" ").getBytes(), -1)))
                    .isEqualTo(KeeperException.Code.BADARGUMENTS);
            assertThat(errorCode(() -> stock.multi(
                            List.of(Op.setData("/config/everywhere/plain", new byte[1], -1), created("b.json", "{]")))))
                    .isEqualTo(KeeperException.Code.BADARGUMENTS);
            stock.multi(List.of(created("b.json", "{}"), created("c.toml", "c = 1")));
            // Writes keep their order, although the first takes longest to validate.
            List<Stat> order = new CopyOnWriteArrayList<>();
            CountDownLatch completed = new CountDownLatch(3);
            for (String value : List.of("a: [" + "1, ".repeat(50_000) + "1]", "a: 2", "a: 3")) {
                stock.setData(
                        "/config/everywhere/app.yaml",
                        value.getBytes(),
                        -1,
                        (code, path, context, stat) -> {
                            order.add(stat);
                            completed.countDown();
                        },
                        null);
            }
            completed.await();
            assertThat(order).extracting(Stat::getVersion).containsExactly(2, 3, 4);
            assertThat(stock.getData("/config/everywhere/app.yaml", false, null))
                    .isEqualTo("a: 3".getBytes());
            stock.setData("/config/everywhere/plain", "2".getBytes(), -1);
            stock.delete("/config/everywhere/app.yaml", -1);
            assertThat(put("everywhere/keys/app.yaml", "a: 2").statusCode()).isEqualTo(201);
        }
    }

    private static Op created(String key, String value) {
        return Op.create(
                "/config/everywhere/" + key, value.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    /** A ZooKeeper call that may fail. */
    private interface Attempt {
        void run() throws KeeperException, InterruptedException;
    }

    private static KeeperException.Code errorCode(Attempt attempt) throws InterruptedException {
        try {
            attempt.run();
            return KeeperException.Code.OK;
        } catch (KeeperException e) {
            return e.code();
        }
    }
}
