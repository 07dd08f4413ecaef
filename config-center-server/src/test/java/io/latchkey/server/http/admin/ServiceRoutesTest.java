package io.latchkey.server.http.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.EmbeddedNodes;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.http.Paging;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The views of other libraries' znodes: service registrations and elections. */
class ServiceRoutesTest extends AuthenticatedServerTestBase {
    private static final String DUBBO_URL =
            "dubbo://user:secret@10.0.0.3:20880/shop.Stock?version=1.0&methods=" + "find,".repeat(2_000);

    private ZooKeeper client;

    private static String curatorInstance(String id, String host) {
        return """
                {"name":"orders","id":"%s","address":"%s","port":8080,"sslPort":null,"serviceType":"DYNAMIC",\
                "payload":{"@class":"ZookeeperInstance","metadata":{"zone":"a"}}}""".formatted(id, host);
    }

    private void create(String path, String data, CreateMode mode) throws Exception {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            if (client.exists(path.substring(0, slash), false) == null) {
                client.create(path.substring(0, slash), null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        }
        client.create(path, data.getBytes(UTF_8), Ids.OPEN_ACL_UNSAFE, mode);
    }

    @BeforeAll
    void register() throws Exception {
        client = EmbeddedNodes.connected(server.clientPort());
        client.addAuthInfo("digest", ("ann:" + PASSWORD).getBytes(UTF_8));
        create("/shop/registry/orders/a", curatorInstance("a", "10.0.0.1"), CreateMode.EPHEMERAL);
        create("/shop/registry/orders/b", curatorInstance("b", "fe80::1"), CreateMode.EPHEMERAL);
        create("/shop/registry/orders/broken", "{\"id\":", CreateMode.EPHEMERAL);
        create("/services/static/c", curatorInstance("c", "10.0.0.2"), CreateMode.PERSISTENT);
        create("/dubbo/shop.Stock/providers/" + URLEncoder.encode(DUBBO_URL, UTF_8), "", CreateMode.EPHEMERAL);
        create("/dubbo/shop.Stock/providers/100%", "", CreateMode.EPHEMERAL);
        create(
                "/dubbo/shop.Stock/consumers/" + URLEncoder.encode("consumer://10.0.0.4/x", UTF_8),
                "",
                CreateMode.EPHEMERAL);
        create("/locks/_groups/eu/workers/w1", "10.0.0.7:9000", CreateMode.EPHEMERAL);
        create("/flink/latch/_c_z-latch-", "first", CreateMode.EPHEMERAL_SEQUENTIAL);
        create("/flink/latch/_c_a-latch-", "second", CreateMode.EPHEMERAL_SEQUENTIAL);
        create("/hadoop-ha/ActiveStandbyElectorLock", "nn1", CreateMode.EPHEMERAL);
    }

    @AfterAll
    void disconnect() throws Exception {
        client.close();
    }

    private List<JsonObject> services(String query, String authorization) {
        return objects(HttpTestServer.json(get("/api/v1/services" + query, authorization)), "services");
    }

    private static List<JsonObject> objects(JsonObject parent, String field) {
        return parent.getJsonArray(field).stream().map(JsonObject.class::cast).toList();
    }

    private JsonObject lock(String path) {
        return HttpTestServer.json(get("/api/v1/locks?path=" + path, admin));
    }

    @Test
    void services_of_all_layouts_are_listed_and_other_znodes_are_not() {
        assertThat(services("", admin))
                .map(service -> service.getString("name") + " " + service.getString("layout") + " "
                        + service.getInteger("count"))
                .containsExactly("eu/workers GROUP 1", "orders CURATOR 2", "shop.Stock DUBBO 1", "static CURATOR 1");
    }

    @Test
    void instances_have_an_address_metadata_and_a_session() {
        List<JsonObject> orders = objects(services("?name=orders", admin).get(0), "instances");
        assertThat(orders)
                .map(instance -> instance.getString("address"))
                .containsExactly("10.0.0.1:8080", "[fe80::1]:8080");
        assertThat(orders.get(0).getJsonObject("metadata").getMap()).isEqualTo(Map.of("id", "a", "zone", "a"));
        assertThat(orders.get(0).getString("session")).endsWith(Long.toHexString(client.getSessionId()));

        JsonObject dubbo =
                objects(services("?q=STOCK", admin).get(0), "instances").get(0);
        assertThat(dubbo.getString("address")).isEqualTo("dubbo://10.0.0.3:20880");
        assertThat(dubbo.getJsonObject("metadata").getString("version")).isEqualTo("1.0");
        assertThat(dubbo.getJsonObject("metadata").getString("methods")).hasSize(1_003);

        assertThat(objects(services("?q=workers", admin).get(0), "instances")
                        .get(0)
                        .getString("address"))
                .isEqualTo("10.0.0.7:9000");
        assertThat(objects(services("?name=static", admin).get(0), "instances")
                        .get(0)
                        .containsKey("session"))
                .isFalse();
    }

    @Test
    void limit_parameters_truncate_the_lists_but_not_the_counts() {
        JsonObject page = HttpTestServer.json(get("/api/v1/services?limit=2&instances=1", admin));
        assertThat(page.getInteger("total")).isEqualTo(4);
        assertThat(page.getJsonArray("services")).hasSize(2);
        assertThat(objects(page, "services").get(1).getInteger("count")).isEqualTo(2);
        assertThat(objects(page, "services").get(1).getJsonArray("instances")).hasSize(1);
        Paging.assertPagesMakeUpList(
                query -> get("/api/v1/services?" + query, admin), "after", "services", Paging.by("path"));
        assertThat(get("/api/v1/services?instances=-1", admin).statusCode()).isEqualTo(400);
    }

    @Test
    void a_caller_sees_only_the_registrations_that_it_may_read() {
        JsonObject page =
                HttpTestServer.json(get("/api/v1/services", createUserWithRules("dubbo", "read path:/dubbo")));
        assertThat(page.getInteger("total")).isEqualTo(1);
        assertThat(objects(page, "services").get(0).getString("name")).isEqualTo("shop.Stock");
        assertThat(services("", createUserWithRules("other", "read orders/"))).isEmpty();
        assertThat(server.get("/api/v1/services").statusCode()).isEqualTo(401);
    }

    @Test
    void leader_latch_is_listed_as_an_election_in_sequence_order() {
        JsonObject response = lock("/flink/latch");
        assertThat(response.getString("layout")).isEqualTo("LEADER_LATCH");
        JsonObject election = objects(response, "locks").get(0);
        assertThat(election.getString("kind")).isEqualTo("ELECTION");
        assertThat(objects(election, "holders"))
                .map(entry -> entry.getString("owner"))
                .containsExactly("first");
        assertThat(objects(election, "queue"))
                .map(entry -> entry.getString("owner"))
                .containsExactly("second");
    }

    @Test
    void an_unknown_layout_is_not_reported_as_free() {
        assertThat(lock("/hadoop-ha").getString("layout")).isEqualTo("UNKNOWN");
        assertThat(lock("/hadoop-ha/ActiveStandbyElectorLock").getString("layout"))
                .isEqualTo("UNKNOWN");
        assertThat(lock("/locks/_groups/eu").getString("layout")).isEqualTo("EMPTY");
        assertThat(lock("/missing").getString("layout")).isEqualTo("EMPTY");
    }
}
