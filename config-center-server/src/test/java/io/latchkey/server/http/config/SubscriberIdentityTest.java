package io.latchkey.server.http.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reports count only for the identity that sent them, and only for the keys that it may read and was sent. */
@Tag("e2e")
class SubscriberIdentityTest extends AuthenticatedServerTestBase {
    private static final String API = "/api/v1/namespaces/";

    @Override
    protected Map<Setting<?>, String> settings() {
        return Map.of(Settings.CLIENT_ROLLOUT_GRACE_MS, "2000");
    }

    /** One HTTP subscription. */
    private final class Subscriber {
        private final String namespace;
        private String credentials;
        private final JsonObject body;
        private int sequence;

        Subscriber(String namespace, String instance, String credentials) {
            this.namespace = namespace;
            this.credentials = credentials;
            this.body = new JsonObject().put("id", "subscription-" + instance).put("instance", instance);
        }

        String poll() {
            HttpResponse<String> response =
                    post(API + namespace + "/subscriptions", body.put("sequence", ++sequence), credentials);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            body.put("cursor", new JsonObject(response.body()).getString("cursor"));
            return response.body();
        }

        void close() {
            body.put("closed", true).put("sequence", ++sequence);
            assertThat(post(API + namespace + "/subscriptions", body, credentials)
                            .statusCode())
                    .isEqualTo(204);
        }

        void reject(String key, int version) {
            body.put(
                    "rejected",
                    new JsonArray()
                            .add(new JsonObject()
                                    .put("key", key)
                                    .put("version", version)
                                    .put("reason", "too large")));
            poll();
        }
    }

    private JsonObject read(String path) {
        return new JsonObject(get(API + path, admin).body());
    }

    private void publish(String namespace, String key) {
        assertThat(call(HttpMethod.PUT, API + namespace + "/keys/" + key, "1", "Authorization", admin)
                        .statusCode())
                .isEqualTo(201);
    }

    private static List<String> describe(JsonArray instances, String... fields) {
        return instances.stream()
                .map(each -> Arrays.stream(fields)
                        .map(field -> String.valueOf(((JsonObject) each).getValue(field)))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    @Test
    void a_subscriber_has_no_delivery_status_for_a_key_that_it_cannot_read() {
        publish("status", "public/name");
        publish("status", "db/pool");
        Subscriber partial = new Subscriber("status", "reports-1", createUserWithRules("pia", "read status/public"));
        Subscriber full = new Subscriber("status", "shop-1", createUserWithRules("fay", "read status"));
        partial.poll();
        partial.reject("db/pool", 1);
        full.poll();
        full.poll();

        assertThat(describe(read("status/delivery").getJsonArray("clients"), "instance", "identity", "state"))
                .containsExactly("shop-1 fay applied");
        assertThat(describe(read("status/clients").getJsonArray("clients"), "instance", "state", "others"))
                .containsExactly("reports-1 applied []", "shop-1 applied []");
    }

    @Test
    void a_subscriber_has_no_delivery_status_for_a_key_that_an_acl_hides() throws Exception {
        publish("acl", "open");
        publish("acl", "secret");
        server.submit(new Request.SetAcl(
                "/config/acl/secret", List.of(new Acl(Acl.ALL, new Id("digest", "other:x"))), Request.ANY_VERSION));
        createUserWithRules("cy", "read acl");
        try (ConfigClient client = ConfigClient.connect(ClientOptions.builder("127.0.0.1:" + server.clientPort())
                .connectTimeout(Duration.ofMinutes(5))
                .credentials("cy", PASSWORD)
                .build())) {
            assertThat(client.view("acl").ready(Duration.ofMinutes(5)).get("secret"))
                    .isEmpty();

            assertThat(describe(read("acl/clients").getJsonArray("clients"), "identity"))
                    .containsExactly("cy");
            assertThat(read("acl/delivery").getJsonArray("clients")).isEmpty();
        }
    }

    @Test
    void rejection_by_an_instance_that_left_before_selection_is_ignored() throws Exception {
        publish("early", "pool");
        JsonObject start = new JsonObject(
                "{\"steps\":[\"all\"],\"holdMs\":3600000,\"changes\":[{\"key\":\"pool\",\"value\":\"twenty\"}]}");
        int version = DeliveryRemark.grayVersion(
                new JsonObject(post(API + "early/rollouts", start, admin).body()).getInteger("gray"));
        post(API + "early/rollouts/1/pause", new JsonObject(), admin);
        Subscriber early = new Subscriber("early", "early-1", admin);
        assertThat(early.poll()).doesNotContain("twenty");
        early.reject("pool", version);
        early.close();

        Subscriber honest = new Subscriber("early", "shop-1", admin);
        honest.poll();
        post(API + "early/rollouts/1/resume", new JsonObject(), admin);
        Waiting.until("the step has started", () -> read("early/rollouts/1").getInteger("step") == 1);

        JsonObject rollout = read("early/rollouts/1");
        assertThat(rollout.getString("state")).isEqualTo("running");
        assertThat(describe(rollout.getJsonArray("instances"), "state")).doesNotContain("rejected");
    }

    private String token(String name, String role) {
        JsonObject request = new JsonObject().put("name", name).put("roles", List.of(role));
        return "Bearer "
                + new JsonObject(post("/api/v1/access/tokens", request, admin).body()).getString("token");
    }

    @Test
    void a_canary_keeps_its_subscription_across_a_rotation() throws Exception {
        publish("rotated", "pool");
        Subscriber canary = new Subscriber("rotated", "shop-1", token("shop", "service"));
        canary.poll();
        JsonObject start = new JsonObject(
                "{\"steps\":[\"1\"],\"holdMs\":3600000,\"changes\":[{\"key\":\"pool\",\"value\":\"twenty\"}]}");
        post(API + "rotated/rollouts", start, admin);
        Waiting.until("the canary has the value", () -> canary.poll().contains("twenty"));

        String rotate = "/api/v1/access/tokens/" + canary.credentials.split("_", -1)[1] + "/rotate";
        HttpResponse<String> rotated = post(rotate, new JsonObject().put("overlapMs", 0), admin);
        canary.credentials = "Bearer " + new JsonObject(rotated.body()).getString("token");

        assertThat(new JsonObject(canary.poll()).getBoolean("reset")).isFalse();
        assertThat(describe(read("rotated/rollouts/1").getJsonArray("instances"), "instance", "state"))
                .containsExactly("shop-1 applied");
    }

    @Test
    void rejection_is_ignored_if_another_identity_uses_the_name_of_a_canary() throws Exception {
        publish("canary", "pool");
        Subscriber canary = new Subscriber("canary", "shop-1", createUserWithRules("shop", "read canary"));
        canary.poll();
        JsonObject start = new JsonObject(
                "{\"steps\":[\"1\"],\"holdMs\":3600000,\"changes\":[{\"key\":\"pool\",\"value\":\"twenty\"}]}");
        int version = DeliveryRemark.grayVersion(
                new JsonObject(post(API + "canary/rollouts", start, admin).body()).getInteger("gray"));
        Waiting.until("the canary has the value", () -> canary.poll().contains("twenty"));

        String other = createUserWithRules("mal", "read canary");
        for (String name : List.of("shop-1", "bystander")) {
            Subscriber unselected = new Subscriber("canary", name, other);
            assertThat(unselected.poll()).doesNotContain("twenty");
            unselected.reject("pool", version);
        }
        canary.poll();
        assertThat(describe(read("canary/rollouts/1").getJsonArray("instances"), "instance", "identity", "state"))
                .containsExactly("shop-1 shop applied", "bystander mal waiting", "shop-1 (mal) mal waiting");

        canary.reject("pool", version);
        Waiting.until("the rollout has ended", () -> !read("canary/rollouts/1").getBoolean("active"));
        assertThat(read("canary/rollouts/1").getJsonObject("outcome").getString("reportedBy"))
                .isEqualTo("shop");
        assertThat(get("/api/v1/access/audit?key=canary/pool", admin).body()).contains("(identity shop)");
    }
}
