package io.latchkey.server.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.namespace.NamespacePolicyRule;
import io.latchkey.server.config.validation.FormatSettings;
import io.latchkey.server.config.validation.UncheckedValueRule;
import io.latchkey.server.delivery.GrayRecords;
import io.latchkey.server.http.HttpTestClient;
import io.latchkey.server.http.ScriptedEngine;
import io.latchkey.server.http.StandaloneHttpServer;
import io.latchkey.server.membership.ClusterCapacity;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.server.rollout.RolloutRecords;
import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes at the default namespace limit and on a lagging server. */
@Tag("e2e")
class ChangePipelineEdgesTest {
    private static final String SHOP = "/api/v1/namespaces/shop";
    private static final String[] JSON = {"Content-Type", "application/json"};
    private static final int CORRECTION_BYTES_MAX = 64 << 10;

    private final ClusterMembers members = new ClusterMembers(QuorumConfig.majorityOf(1, 2));
    private final ClusterCapacity capacity = new ClusterCapacity(MemoryBudget.ofProcess());
    private final ScriptedEngine engine = new ScriptedEngine(
            HistoryLimits.DEFAULT,
            new NamespacePolicyRule(
                    tree -> capacity.bytesMax(members.of(tree)),
                    new PendingStores(new DraftRecords(), new GrayRecords(), new RolloutRecords())),
            new UncheckedValueRule());
    private final StandaloneHttpServer server =
            new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, engine, members, capacity);

    @BeforeEach
    void start() {
        engine.serve();
        server.receiveStatus(2, JsonObject.of("role", "FOLLOWING", "dataBytesMax", 4_000_000));
        ok(server.put(SHOP + "/keys/a", "1"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static HttpResponse<String> ok(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return response;
    }

    private static JsonObject changes(int keys, String value) {
        JsonArray changes = new JsonArray();
        for (int i = 0; i < keys; i++) {
            changes.add(JsonObject.of("key", "k" + i, "value", value));
        }
        return JsonObject.of("changes", changes);
    }

    private void fillNamespace() {
        int key = 0;
        for (int size : List.of(50_000, 2_000, 1)) {
            while (server.put(SHOP + "/keys/fill" + key, "x".repeat(size)).statusCode() == 201) {
                assertThat(++key).isLessThan(500);
            }
        }
        assertFull(server.put(SHOP + "/keys/other", "x".repeat(2_000)));
    }

    private static void assertFull(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(409);
        assertThat(response.body()).contains("memory limit");
    }

    @Test
    void aborted_rollout_stays_retryable_in_a_full_namespace() {
        JsonObject rollout = changes(3, "x".repeat(30_000)).put("steps", JsonArray.of("1"));
        ok(server.post(SHOP + "/rollouts", rollout));
        ok(server.post(SHOP + "/rollouts/1/abort", new JsonObject()));
        ok(server.post(SHOP + "/rollouts", rollout));
        fillNamespace();

        assertThat(ok(server.post(SHOP + "/rollouts/2/abort", new JsonObject())).body())
                .contains("retryable");
    }

    @Test
    void only_a_small_rollback_may_exceed_the_default_namespace_limit() {
        ok(server.put(SHOP + "/keys/a", "x".repeat(CORRECTION_BYTES_MAX + 1)));
        ok(server.put(SHOP + "/keys/a", "x".repeat(CORRECTION_BYTES_MAX)));
        ok(server.put(SHOP + "/keys/a", "bad"));
        fillNamespace();
        assertFull(server.post(SHOP + "/rollback/a", JsonObject.of("version", 2)));
        ok(server.post(SHOP + "/rollback/a", JsonObject.of("version", 3)));
    }

    @Test
    void only_a_small_emergency_publish_may_exceed_the_default_namespace_limit() {
        ok(server.post(SHOP + "/gray", changes(11, "bad").put("percent", 1)));
        fillNamespace();
        assertFull(server.post(SHOP + "/releases", changes(11, "good")));
        assertFull(server.post(SHOP + "/releases", changes(1, "x".repeat(CORRECTION_BYTES_MAX + 1))));
        ok(server.post(SHOP + "/releases", changes(10, "good")));
    }

    @Test
    void restore_also_cancels_a_concurrently_created_schedule() {
        ok(server.put(SHOP + "/keys/a", "2"));
        ok(server.post(
                SHOP + "/rollouts",
                changes(1, "x").put("at", Instant.now().plusSeconds(3_600).toString())));
        String directory = "/latchkey/rollouts/shop/";
        byte[] record =
                Objects.requireNonNull(server.tree().node(directory + "1")).data();
        engine.commitBeforeNextSubmission(new Request.Multi(List.of(
                new Request.Create(directory + "2", record, Acl.OPEN, CreateMode.PERSISTENT),
                new Request.Create(directory + "2/0", HttpTestClient.bytes("x"), Acl.OPEN, CreateMode.PERSISTENT))));

        HttpResponse<String> response = ok(server.post(SHOP + "/restore", JsonObject.of("at", "1")));

        assertThat(HttpTestClient.json(response).getJsonArray("endedRollouts")).hasSize(2);
    }

    @Test
    void restore_that_ends_a_rollout_may_exceed_the_default_namespace_limit() {
        ok(server.post(SHOP + "/rollouts", changes(1, "bad").put("steps", JsonArray.of("1"))));
        ok(server.post(
                SHOP + "/gray",
                JsonObject.of("changes", JsonArray.of(JsonObject.of("key", "a", "value", "2")), "percent", 1)));
        fillNamespace();
        int release = HttpTestClient.json(server.get(SHOP + "/releases?limit=1"))
                .getJsonArray("releases")
                .getJsonObject(0)
                .getInteger("number");
        ok(server.put(SHOP + "/keys/a", "bad"));

        HttpResponse<String> response =
                ok(server.post(SHOP + "/restore", JsonObject.of("at", Integer.toString(release))));

        assertThat(HttpTestClient.json(response).getJsonArray("endedRollouts")).hasSize(1);
    }

    /** Returns the request that declares a schema for the key, and leaves the namespace without one. */
    private Request pendingSchema() {
        String path = FormatSettings.path("shop");
        ok(server.put(
                SHOP + "/formats",
                "{\"check\":\"everywhere\",\"keys\":{\"a\":{\"format\":\"json\",\"schema\":{\"type\":\"integer\"}}}}",
                JSON));
        byte[] strict = Objects.requireNonNull(server.tree().node(path)).data();
        ok(server.put(SHOP + "/formats", "{\"check\":\"everywhere\",\"keys\":{\"a\":{\"format\":\"json\"}}}", JSON));
        return new Request.SetData(path, strict, Request.ANY_VERSION);
    }

    @Test
    void a_schema_committed_after_validation_applies_to_an_http_write() {
        engine.commitBeforeNextSubmission(pendingSchema());
        assertThat(server.put(SHOP + "/keys/a", "true").statusCode()).isEqualTo(422);
    }

    @Test
    void a_schema_committed_after_validation_rejects_a_client_port_write() {
        Request schema = pendingSchema();
        Submission validated = clientWrite("true");
        server.submit(schema);
        assertThat(server.submit(validated).error()).isNotEqualTo(ErrorCode.OK);
        assertThat(server.submit(clientWrite("2")).error()).isEqualTo(ErrorCode.OK);
    }

    /** Returns a write as the client port submits it after validating it against the current tree. */
    private Submission clientWrite(String value) {
        Caller caller = RequestMetadata.ofValidation(server.tree().zxid()).addTo(new Caller(List.of(), false));
        return new Submission(
                0,
                0,
                caller,
                null,
                new Request.SetData("/config/shop/a", HttpTestClient.bytes(value), Request.ANY_VERSION));
    }

    private Request pendingReview() {
        ok(server.put(SHOP + "/settings", "{\"description\":\"shop\"}", JSON));
        JsonObject settings = NamespaceSettings.of(server.tree(), "shop").json().put("review", true);
        return new Request.SetData(
                NamespaceSettings.path("shop"), settings.put("v", 1).toBuffer().getBytes(), Request.ANY_VERSION);
    }

    @Test
    void a_review_requirement_committed_after_validation_applies_to_a_gray_release() {
        engine.commitBeforeNextSubmission(pendingReview());
        HttpResponse<String> response =
                server.post(SHOP + "/gray", changes(1, "unreviewed").put("percent", 1));
        assertThat(response.statusCode()).as(response.body()).isBetween(400, 499);
        assertThat(response.body()).contains("review");
    }

    @Test
    void a_review_requirement_committed_after_validation_rejects_a_client_port_write() {
        Request review = pendingReview();
        Submission validated = clientWrite("2");
        server.submit(review);
        assertThat(server.submit(validated).error()).isEqualTo(ErrorCode.NO_AUTH);
    }

    @Test
    void recreated_draft_continues_its_versions() {
        assertThat(saveAndDiscardDraft()).isEqualTo(1);
        assertThat(saveAndDiscardDraft()).isEqualTo(2);
    }

    private int saveAndDiscardDraft() {
        int version =
                HttpTestClient.json(ok(server.put(SHOP + "/drafts/a", "2"))).getInteger("version");
        ok(server.delete(SHOP + "/drafts/a"));
        return version;
    }

    @Test
    void purge_deletes_the_release_counter() {
        ok(server.delete(SHOP + "/keys/a"));
        ok(server.delete(SHOP));
        assertThat(server.tree().node("/latchkey/releases/shop")).isNotNull();
        ok(server.post("/api/v1/memory/free", JsonObject.of("namespace", "shop")));
        assertThat(server.tree().node("/latchkey/releases/shop")).isNull();
    }
}
