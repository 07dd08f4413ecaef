package io.latchkey.server.audit;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.http.HttpTestClient;
import io.latchkey.server.http.StandaloneHttpServer;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.server.zk.TestNode;
import io.latchkey.server.zk.ZkServer;
import io.latchkey.server.zk.authn.ClientAuthPolicy;
import io.latchkey.zab.core.QuorumConfig;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Read auditing in namespaces that enable it. */
class ReadAuditorTest extends AuthenticatedServerTestBase {
    /** An HTTP port whose audit records are flushed by the test instead of once a minute. */
    private StandaloneHttpServer http;

    @BeforeAll
    void open() {
        http = new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, server.engine());
    }

    @AfterAll
    void close() {
        http.close();
    }

    @Override
    protected HttpTestClient httpClient() {
        return http == null ? server : http;
    }

    private List<String> reads(String user) {
        http.flushRecords();
        return json(get("/api/v1/access/audit?action=read&who=" + user, admin)).getJsonArray("records").stream()
                .map(JsonObject.class::cast)
                .map(record -> String.join(
                        " ",
                        record.getString("way"),
                        record.getString("target")
                                + (record.getString("target").endsWith("/") ? record.getValue("keys") : ""),
                        record.getString("result")))
                .toList();
    }

    @Test
    @Tag("access-65")
    void allowed_and_denied_reads_of_an_audited_namespace_are_recorded_once() throws Exception {
        String settings = "/api/v1/namespaces/orders/settings";
        put(settings, new JsonObject().put("auditReads", false), admin);
        String rita = createUserWithRules("rita", "read orders/", "read billing/");
        String sam = createUserWithRules("sam", "read billing/");
        assertThat(get("/api/v1/namespaces/orders/keys/pool.max", rita).body()).contains("17");
        assertThat(reads("rita")).as("read auditing is not enabled").isEmpty();

        assertThat(put(settings, new JsonObject().put("auditReads", true), admin)
                        .statusCode())
                .isEqualTo(200);
        assertThat(call(HttpMethod.PUT, settings, "{\"description\": \"ours\"}", "Authorization", admin)
                        .body())
                .as("omitting auditReads leaves it enabled")
                .contains("\"auditReads\":true");
        for (int i = 0; i < 3; i++) {
            get("/api/v1/namespaces/orders/keys/pool.max", rita);
            get("/api/v1/namespaces/orders/keys/db/url", rita);
            get("/api/v1/namespaces/billing/keys/rate", rita);
        }
        get("/api/v1/namespaces/orders/keys", rita); // lists only names
        assertThat(reads("rita")).containsExactly("HTTP API config:orders/[\"pool.max\",\"db/url\"] done");

        assertThat(get("/api/v1/namespaces/orders/keys/pool.max", sam).statusCode())
                .isEqualTo(403);
        get("/api/v1/namespaces/orders/values", rita);
        assertThat(reads("sam")).containsExactly("HTTP API config:orders/pool.max refused");
        assertThat(reads("rita")).hasSize(2).startsWith("HTTP API config:orders done");

        String paula = createUserWithRules("paula", "read orders/");
        call(HttpMethod.POST, "/api/v1/namespaces/orders/plan", "{\"prefix\": \"\"}", "Authorization", paula);
        assertThat(reads("paula")).containsExactly("HTTP API config:orders done");
    }

    @Test
    void reads_of_a_deleted_namespace_are_audited_even_after_it_is_created_again() {
        String vault = "/api/v1/namespaces/vault";
        call(HttpMethod.PUT, vault + "/keys/pin", "1234", "Authorization", admin);
        call(HttpMethod.PUT, vault + "/drafts/next", "5678", "Authorization", admin);
        put(vault + "/settings", new JsonObject().put("auditReads", true), admin);
        call(HttpMethod.DELETE, vault + "/keys/pin", "", "Authorization", admin);
        assertThat(call(HttpMethod.DELETE, vault + "?withSettings=true", "", "Authorization", admin)
                        .statusCode())
                .isEqualTo(204);

        assertThat(get(vault + "/history/pin?version=1", createUserWithRules("hugo", "read vault/"))
                        .body())
                .contains("1234");
        assertThat(reads("hugo")).containsExactly("HTTP API config:vault/pin done");

        call(HttpMethod.PUT, vault, "", "Authorization", admin);
        String archivist = createUserWithRules("iris", "read vault/", "read server");
        assertThat(get("/api/v1/tree?path=/latchkey/removed/vault/drafts/next", archivist)
                        .statusCode())
                .isEqualTo(200);
        assertThat(reads("iris")).containsExactly("HTTP API config:vault done");
    }

    @Test
    @Tag("access-65")
    void client_port_reads_are_audited() throws Exception {
        createUserWithRules("tom", "read orders/pool.max");
        put("/api/v1/namespaces/orders/settings", new JsonObject().put("auditReads", true), admin);
        try (ZooKeeper client = connectToClientPort("tom")) {
            assertThat(client.getData("/config/orders/pool.max", false, null)).isNotEmpty();
            assertThatThrownBy(() -> client.getData("/config/orders/db/url", false, null))
                    .isInstanceOf(KeeperException.NoAuthException.class);
        }
        assertThat(reads("tom"))
                .containsExactlyInAnyOrder(
                        "client port config:orders/pool.max done", "client port config:orders/db/url refused");
    }

    @Test
    void client_port_read_is_audited_although_it_was_also_made_before_auditing_was_enabled() throws Exception {
        createUserWithRules("uma", "read payroll/");
        call(HttpMethod.PUT, "/api/v1/namespaces/payroll/keys/pin", "1234", "Authorization", admin);
        JsonObject audited = new JsonObject().put("auditReads", true);
        put("/api/v1/namespaces/orders/settings", audited, admin); // Otherwise the port ignores all reads.
        try (ZooKeeper client = connectToClientPort("uma")) {
            client.getData("/config/payroll/pin", false, null);
            assertThat(reads("uma")).isEmpty();

            put("/api/v1/namespaces/payroll/settings", audited, admin);
            client.sync("/config");
            client.getData("/config/payroll/pin", false, null);
        }
        assertThat(reads("uma")).containsExactly("client port config:payroll/pin done");
    }

    private ZooKeeper connectToClientPort(String user) throws Exception {
        put("/api/v1/access/roles/anonymous", new JsonObject().put("rules", List.of()), admin);
        ZkServer clients = HttpTestClient.join(ZkServer.start(
                http.vertx(),
                TestNode.config(),
                null,
                new ClientAuthPolicy(http.dependencies.passwords(), false),
                server.engine(),
                new ClusterMembers(QuorumConfig.majorityOf(1)),
                new DeliveryTable(System::currentTimeMillis)));
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + clients.port(), 40_000, event -> {});
        client.addAuthInfo("digest", (user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        return client;
    }
}
