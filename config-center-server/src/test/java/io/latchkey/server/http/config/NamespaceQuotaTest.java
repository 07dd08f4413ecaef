package io.latchkey.server.http.config;

import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.namespace.NamespacePolicyRule;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.http.ScriptedEngine;
import io.latchkey.server.http.StandaloneHttpServer;
import io.latchkey.server.membership.ClusterCapacity;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.server.replica.QuotaRule;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A namespace that keeps growing, in a cluster where another server's heap limits the data to 4 MB. */
class NamespaceQuotaTest {
    private static final String NS = "/api/v1/namespaces/";
    private static final String VALUE = "x".repeat(50_000);
    /** Twice the number of keys that fit. */
    private static final int KEYS_MAX = 38;

    private final ClusterMembers members = new ClusterMembers(QuorumConfig.majorityOf(1, 2));
    private final ClusterCapacity capacity = new ClusterCapacity(MemoryBudget.ofProcess());
    private final ScriptedEngine engine = new ScriptedEngine(
            HistoryLimits.DEFAULT,
            new QuotaRule(true),
            new NamespacePolicyRule(
                    tree -> capacity.bytesMax(members.of(tree)), new PendingStores(new DraftRecords())));
    private final StandaloneHttpServer server =
            new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, engine, members, capacity);

    @BeforeEach
    void reportSmallHeap() {
        engine.serve();
        server.receiveStatus(2, new JsonObject().put("role", "FOLLOWING").put("dataBytesMax", 4_000_000));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpResponse<String> put(int key) {
        return server.put(NS + "wild/keys/k" + key, VALUE);
    }

    /** Each value is stored twice: as the current value and as a revision. */
    private int fill(int from) {
        int keys = from;
        while (keys < KEYS_MAX && put(keys).statusCode() == 201) {
            keys++;
        }
        return keys;
    }

    private String alerts() {
        return HttpTestServer.json(server.get("/readyz?verbose"))
                .getJsonArray("attention")
                .encode();
    }

    @Test
    void namespace_is_limited_to_half_the_data_limit_without_affecting_others() {
        for (int i = 0; i < 13; i++) {
            put(i);
        }
        assertThat(alerts()).isEqualTo("[]");
        put(13);
        assertThat(alerts()).contains("'wild' uses 7", "at 100 percent", "latchkey namespace wild --bytes N");
        assertThat(server.get("/metrics").body())
                .contains("latchkey_namespace_bytes{config_namespace=\"wild\",namespace=\"wild\"} 700000")
                .contains("latchkey_namespace_memory_ratio{config_namespace=\"wild\",namespace=\"wild\"} 0.7");
        int keys = fill(14);
        assertThat(keys).isEqualTo(19);
        HttpResponse<String> rejected = put(keys);
        assertProblem(rejected, 409, "conflict", "memory limit", "latchkey namespace");
        Request.Create create =
                new Request.Create("/config/wild/z", HttpTestServer.bytes(VALUE), Acl.OPEN, CreateMode.PERSISTENT);
        assertThat(server.submit(Submission.ofServer(create))).isEqualTo(new Result.Failed(ErrorCode.QUOTA_EXCEEDED));
        assertThat(server.get(NS + "wild/keys/k1").statusCode()).isEqualTo(200);
        server.publish("tame", "a", VALUE);
        for (String key : List.of("k1", "k2")) {
            assertThat(server.delete(NS + "wild/keys/" + key).statusCode()).isEqualTo(200);
        }
        assertThat(put(keys).statusCode()).as("capacity is available again").isEqualTo(201);
    }

    @Test
    void namespace_that_grew_under_a_higher_limit_still_accepts_rollbacks() {
        server.receiveStatus(2, new JsonObject().put("role", "FOLLOWING").put("dataBytesMax", 6_000_000));
        server.publish("wild", "mode", "good");
        server.publish("wild", "mode", "bad");
        int keys = fill(0);
        server.put(NS + "wild/settings", "{\"bytes\": 1800000}", "Content-Type", "application/json");
        server.receiveStatus(2, new JsonObject().put("role", "FOLLOWING").put("dataBytesMax", 4_000_000));

        assertThat(put(keys).statusCode()).isEqualTo(409);
        assertThat(server.post(NS + "wild/releases/2/undo", new JsonObject()).statusCode())
                .isBetween(200, 201);
    }

    @Test
    void explicit_limit_raises_the_memory_limit_only_to_its_own_value() {
        int keys = fill(0);
        assertThat(put(keys).statusCode()).isEqualTo(409);
        server.put(NS + "wild/settings", "{\"bytes\": 1400000}", "Content-Type", "application/json");
        assertThat(put(keys).statusCode()).as("with a limit below the default").isEqualTo(409);

        JsonObject more = new JsonObject().put("bytes", 2_100_000);
        assertThat(server.put(NS + "wild/settings", more.encode(), "Content-Type", "application/json")
                        .statusCode())
                .isEqualTo(200);
        assertThat(put(keys).statusCode()).isEqualTo(201);
        assertThat(put(keys + 1).statusCode()).isEqualTo(409);
    }

    @Test
    void the_default_limit_covers_drafts_and_gray_releases() {
        fill(0);
        assertThat(server.put(NS + "wild/drafts/d", VALUE + VALUE + VALUE).statusCode())
                .isEqualTo(409);
        assertThat(gray(VALUE + VALUE + VALUE)).isEqualTo(409);
    }

    @Test
    void an_explicit_limit_covers_old_versions_drafts_and_gray_releases() {
        put(0);
        JsonObject limit = new JsonObject().put("bytes", 4 * VALUE.length());
        server.put(NS + "wild/settings", limit.encode(), "Content-Type", "application/json");

        assertThat(server.put(NS + "wild/keys/k0", "y" + VALUE.substring(1)).statusCode())
                .isEqualTo(200);
        assertThat(server.put(NS + "wild/drafts/d", VALUE).statusCode()).isEqualTo(201);
        assertThat(gray(VALUE)).isEqualTo(201);

        assertThat(server.put(NS + "wild/keys/k0", VALUE).statusCode()).isEqualTo(409);
        assertThat(server.put(NS + "wild/drafts/e", VALUE).statusCode()).isEqualTo(409);
        assertThat(gray(VALUE)).isEqualTo(409);
        assertThat(server.delete(NS + "wild/drafts/d").statusCode()).isLessThan(300);
        assertThat(server.put(NS + "wild/keys/k0", VALUE).statusCode()).isEqualTo(200);
    }

    private int gray(String value) {
        JsonArray changes = new JsonArray().add(new JsonObject().put("key", "g").put("value", value));
        return server.post(NS + "wild/gray", new JsonObject().put("percent", 5).put("changes", changes))
                .statusCode();
    }

    @Test
    void zookeeper_byte_quota_replaces_the_default_limit_but_a_count_quota_does_not() {
        int keys = fill(0);
        for (String path : List.of("/zookeeper/quota/config", "/zookeeper/quota/config/wild")) {
            server.submit(new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT));
        }
        String limits = "/zookeeper/quota/config/wild/zookeeper_limits";
        server.submit(new Request.Create(
                limits, HttpTestServer.bytes("count=9999,bytes=-1"), Acl.OPEN, CreateMode.PERSISTENT));
        assertThat(put(keys).statusCode()).isEqualTo(409);
        server.submit(new Request.SetData(limits, HttpTestServer.bytes("count=-1,bytes=9999999"), Request.ANY_VERSION));
        assertThat(put(keys).statusCode()).isEqualTo(201);
    }

    /** Deleting a key with children keeps its znode without data, and adds a revision. */
    @Test
    void deletion_is_allowed_above_the_limit_even_if_it_uses_memory() {
        server.publish("wild", "folder", "1");
        server.publish("wild", "folder/a", "1");
        fill(0);
        server.receiveStatus(2, new JsonObject().put("role", "FOLLOWING").put("dataBytesMax", 3_000_000));
        assertThat(alerts()).contains("drafts: writes that add data to it are rejected");
        assertThat(server.put(NS + "wild/keys/folder/a", "2").statusCode()).isEqualTo(409);
        assertThat(server.delete(NS + "wild/keys/folder").statusCode()).isEqualTo(200);
    }
}
