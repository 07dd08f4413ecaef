package io.latchkey.server;

import static io.latchkey.client.StaleCause.Kind.DENIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.StaleCause;
import io.latchkey.client.testing.Waiting;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A key that a subscriber may no longer read is not a deleted key. */
@Tag("e2e")
class DeniedSubscriberTest extends HeldValuesTestBase {
    private static final String ROLE = "access/roles/shop";

    @BeforeEach
    void secure() throws Exception {
        start("data", port);
        VALUES.forEach(this::publish);
        admin.ok("PUT", "access/users/root", "{\"password\":\"root-secret-12\",\"roles\":[\"admin\"]}");
        admin.ok("PUT", "access/roles/anonymous", "{\"rules\":[]}");
        rule("read shop/");
        token = admin.ok("POST", "access/tokens", "{\"name\":\"shop\",\"roles\":[\"shop\"]}")
                .getString("token");
    }

    private void openToAnonymousClients() {
        admin.ok("PUT", "access/roles/anonymous", "{\"rules\":[\"read shop/\",\"write shop/\"]}");
    }

    private void rule(String rule) {
        admin.ok("PUT", ROLE, "{\"rules\":[\"" + rule + "\"]}");
    }

    private List<String> metrics() {
        HttpRequest.Builder request = nodes.request(1, "/metrics").header("Authorization", "Bearer " + token);
        return EmbeddedNodes.send(1, request, HttpResponse.BodyHandlers.ofString())
                .body()
                .lines()
                .toList();
    }

    @Test
    void subscribers_keep_their_values_until_the_rule_is_restored() throws Exception {
        ConfigView view = ready();
        String cursor = cursorAfter("");
        for (String narrower : List.of("lock shop/", "read shop/db/", "read shop/li*", "read shop/other/")) {
            rule(narrower);
            awaitStale(view, DENIED);
            assertThat(poll(cursor).statusCode()).isEqualTo(403);
            assertThat(admin.get(SHOP + "/clients").encode()).doesNotContain("\"state\":\"applied\"");
            rule("read shop/");
            awaitLive(view, VALUES);
            assertThat(poll(cursor).statusCode()).isEqualTo(200);
        }
        rule("lock shop/");
        admin.ok("DELETE", SHOP + "/keys/limit", "");
        rule("read shop/");
        awaitLive(view, Map.of("db/url", "prod"));
    }

    /** The restart empties the delivery status, as ten minutes without a request would. */
    @Test
    void denied_http_instance_is_pending_for_as_long_as_it_polls() throws Exception {
        String cursor = cursorAfter("");
        rule("lock shop/");
        nodes.stop(1);
        start("data", port);
        assertThat(poll("").statusCode()).isEqualTo(403);
        assertThat(admin.get(SHOP + "/clients").getJsonArray("clients"))
                .as("an instance without values cannot run on old ones")
                .isEmpty();
        for (String invented : List.of("1.0.1.", "1~0~.0.1.", "1~1~.0.1.")) {
            assertThat(poll(invented).statusCode()).isEqualTo(403);
        }
        assertThat(admin.get(SHOP + "/clients").getJsonArray("clients"))
                .as("someone who never had access cannot delay a deployment")
                .isEmpty();

        assertThat(poll(cursor).statusCode()).isEqualTo(403);

        publish("limit", "600");
        JsonObject status = admin.ok("POST", SHOP + "/delivery", "{\"keys\":[\"limit\"]}");
        assertThat(status.getJsonArray("clients").encode()).contains("script", "\"state\":\"pending\"");
        assertThat(status.getString("verdict")).isEqualTo("pending");
    }

    @Test
    void denied_java_instance_is_pending_after_it_reconnects() throws Exception {
        ConfigView view = ready();
        whileDisconnected("data", () -> rule("lock shop/"));
        awaitStale(view, DENIED);

        publish("limit", "600");
        JsonObject status = admin.ok("POST", SHOP + "/delivery", "{\"keys\":[\"limit\"]}");
        assertThat(status.getJsonArray("clients").encode()).contains("\"state\":\"pending\"");
    }

    @Test
    void metrics_report_a_denied_subscriber_until_it_recovers_or_leaves() throws Exception {
        ConfigView view = ready();
        String cursor = cursorAfter("");
        rule("read server");
        awaitStale(view, DENIED);
        assertThat(poll(cursor).statusCode()).isEqualTo(403);
        assertThat(metrics()).contains("latchkey_subscriptions_withheld 1.0", "latchkey_permission_denials_total 1.0");

        admin.ok("PUT", ROLE, "{\"rules\":[\"read server\",\"read shop/\"]}");
        awaitLive(view, VALUES);
        assertThat(metrics()).contains("latchkey_subscriptions_withheld 0.0");

        rule("read server");
        awaitStale(view, DENIED);
        stopApplications();
        Waiting.until("the subscriber has left", () -> metrics().contains("latchkey_subscriptions_withheld 0.0"));
    }

    @Test
    void view_detects_rules_that_changed_while_it_was_disconnected() throws Exception {
        rule("read shop/db/");
        ConfigView view = ready();
        awaitLive(view, Map.of("db/url", "prod"));
        whileDisconnected("data", () -> rule("read shop/"));
        awaitLive(view, VALUES);
        whileDisconnected("data", () -> rule("read shop/db/"));
        awaitStale(view, DENIED);
    }

    @Test
    void restarted_application_serves_its_snapshot_unless_it_starts_without_it() throws Exception {
        readyWithSnapshot();
        awaitSnapshot(2);
        for (String narrower : List.of("lock shop/", "read shop/db/")) {
            stopApplications();
            rule(narrower);
            ConfigView view = readyWithSnapshot();
            awaitStale(view, DENIED);
            assertThat(view.staleCause().orElseThrow().message()).contains("shop.snapshot");
        }
        awaitLive(ready(), Map.of("db/url", "prod"));
    }

    @Test
    void restarted_application_serves_its_snapshot_while_its_token_is_rejected() throws Exception {
        readyWithSnapshot();
        awaitSnapshot(2);
        stopApplications();
        whileDisconnected(
                "rebuilt",
                () -> admin.ok("PUT", "access/users/root", "{\"password\":\"root-secret-12\",\"roles\":[\"admin\"]}"));

        ConfigView view = readyWithSnapshot();

        awaitStale(view, StaleCause.Kind.DISCONNECTED);
        assertThat(view.staleCause().orElseThrow().message()).contains("authentication failed");
    }

    @Test
    void client_that_connected_before_its_user_existed_is_authenticated_afterwards() throws Exception {
        whileDisconnected("rebuilt", () -> VALUES.forEach(this::publish));
        token = "";
        ConfigView view = open(options().credentials("app", "app-secret-12")).ready(Waiting.BOUND);

        admin.ok("PUT", "access/users/root", "{\"password\":\"root-secret-12\",\"roles\":[\"admin\"]}");
        rule("read shop/");
        admin.ok("PUT", "access/users/app", "{\"password\":\"app-secret-12\",\"roles\":[\"shop\"]}");
        admin.ok("PUT", "access/roles/anonymous", "{\"rules\":[]}");
        publish("limit", "600");

        awaitLive(view, Map.of("limit", "600", "db/url", "prod"));
    }

    @Test
    void view_that_may_read_nothing_names_the_permission_and_loads_once_it_is_granted() throws Exception {
        rule("lock shop/");
        ConfigView view = open(options());
        token = "";
        ConfigView anonymous = open(options());
        for (ConfigView denied : List.of(view, anonymous)) {
            awaitCause(denied, DENIED);
            assertThatThrownBy(() -> denied.ready(Waiting.BOUND))
                    .isInstanceOf(ServiceUnavailableException.class)
                    .hasMessageContaining("read config:shop")
                    .hasMessageNotContaining("within");
            assertThat(denied.state()).isEqualTo(ConfigView.State.LOADING);
        }
        rule("read shop/db/");
        assertThat(view.ready(Waiting.BOUND).keys()).containsExactly("db/url");
        admin.ok("PUT", "access/roles/anonymous", "{\"rules\":[\"read shop/\"]}");
        awaitLive(anonymous, VALUES);
    }

    @Test
    void narrowing_that_hides_no_held_key_changes_nothing() throws Exception {
        ConfigView view = ready();
        String cursor = cursorAfter("");
        admin.ok("DELETE", SHOP + "/keys/limit", "");
        cursor = cursorAfter(cursor);
        rule("read shop/db/");
        publish("db/url", "next");
        awaitLive(view, Map.of("db/url", "next"));
        assertThat(poll(cursor).statusCode()).isEqualTo(200);
    }

    @Test
    void rule_that_hides_a_key_with_a_gray_deletion_changes_nothing() throws Exception {
        ConfigView view = ready();
        startGray(JsonObject.of("key", "limit", "delete", true));
        awaitLive(view, Map.of("db/url", "prod"));
        rule("read shop/db/");
        publish("db/url", "next");
        awaitLive(view, Map.of("db/url", "next"));
    }

    @Test
    void acl_that_hides_a_key_with_a_gray_deletion_changes_nothing() throws Exception {
        openToAnonymousClients();
        ConfigView view = ready();
        startGray(JsonObject.of("key", "limit", "delete", true));
        awaitLive(view, Map.of("db/url", "prod"));
        setAcl("limit", ZooDefs.Perms.ADMIN);
        publish("db/url", "next");
        awaitLive(view, Map.of("db/url", "next"));
    }

    @Test
    void rule_that_hides_a_key_of_a_gray_release_makes_the_view_stale() throws Exception {
        ConfigView view = ready();
        Map<String, String> gray = Map.of("limit", "500", "db/url", "prod", "new", "1");
        startGray(JsonObject.of("key", "new", "value", "1"));
        awaitLive(view, gray);
        admin.ok("PUT", ROLE, "{\"rules\":[\"read shop/db/\",\"read shop/limit\"]}");
        awaitCause(view, DENIED);
        assertThat(view.snapshot()).isEqualTo(gray);
        rule("read shop/");
        awaitLive(view, gray);
    }

    private void startGray(JsonObject change) {
        JsonObject gray = JsonObject.of("addresses", JsonArray.of("127.0.0.1"), "changes", JsonArray.of(change));
        admin.ok("POST", SHOP + "/gray", gray.encode());
    }

    @Test
    void denial_does_not_reveal_whether_a_key_exists() {
        rule("read shop/db/");
        assertThat(poll("", "limit").body())
                .isEqualTo(poll("", "absent").body())
                .contains("not-allowed");
        assertThat(checkOnly("limit")).isEqualTo(403);
        assertThat(checkOnly("db/url")).isEqualTo(204);
    }

    @Test
    void cursor_covers_later_keys_and_small_prefixes_of_a_large_namespace() {
        String earlierRelease = cursorAfter("").replaceFirst("~[^.]*", "");
        String cursor = cursorAfter(earlierRelease);
        JsonArray changes = JsonArray.of(JsonObject.of("key", "mail/host", "value", "1"));
        for (int i = 0; i < 90; i++) {
            changes.add(JsonObject.of("key", "db/" + "x".repeat(100) + i, "value", "1"));
        }
        admin.ok("POST", SHOP + "/releases", JsonObject.of("changes", changes).encode());
        cursor = cursorAfter(cursor);
        assertThat(cursor).hasSizeLessThan(3_000);
        for (String kept : List.of("limit", "mail/")) {
            admin.ok("PUT", ROLE, "{\"rules\":[\"read shop/db/\",\"read shop/" + kept + "\"]}");
            assertThat(poll(cursor).statusCode()).isEqualTo(403);
        }
    }

    @Test
    void event_stream_resyncs_for_new_keys_and_ends_for_hidden_ones() {
        rule("read shop/db/");
        try (Stream<String> lines = EmbeddedNodes.send(1, request("/events"), HttpResponse.BodyHandlers.ofLines())
                .body()) {
            Iterator<String> events =
                    lines.filter(line -> line.startsWith("event:")).iterator();
            rule("read shop/");
            assertThat(events.next()).isEqualTo("event: resync");
            rule("read shop/db/");
            assertThat(events.next()).isEqualTo("event: refused");
        }
    }

    @Test
    void acl_that_hides_a_held_key_makes_the_view_stale() throws Exception {
        openToAnonymousClients();
        ConfigView view = ready();
        setAcl("limit", ZooDefs.Perms.ADMIN);
        awaitStale(view, DENIED);
        setAcl("limit", ZooDefs.Perms.ALL);
        awaitLive(view, VALUES);
        whileDisconnected("data", () -> setAcl("limit", ZooDefs.Perms.ADMIN));
        awaitStale(view, DENIED);
        setAcl("db/url", ZooDefs.Perms.ADMIN);
        awaitCause(open(options()), DENIED);
    }

    private void setAcl(String key, int permissions) throws Exception {
        ZooKeeper client = nodes.connect(1);
        try {
            client.setACL("/config/shop/" + key, Arrays.asList(new ACL(permissions, ZooDefs.Ids.ANYONE_ID_UNSAFE)), -1);
        } finally {
            client.close();
        }
    }

    /** The servers push only keys under {@code /config}. */
    @Test
    void watch_based_view_keeps_its_values_and_watches_again_after_a_grant() throws Exception {
        admin.ok("PUT", ROLE, "{\"rules\":[\"read path:/apps\",\"write path:/apps\"]}");
        try (ConfigClient writer =
                ConfigClient.connect(options().configRoot("/apps").build())) {
            Waiting.get(writer.publish("shop/limit", "500"));
            Waiting.get(writer.publish("shop/db/url", "prod"));
            ConfigView running = writer.view("shop").ready(Waiting.BOUND);
            rule("read path:/apps/shop/db");
            awaitStale(running, DENIED);
            rule("lock shop/");
            ConfigView starting = open(options().configRoot("/apps"));
            awaitCause(starting, DENIED);
            admin.ok("PUT", ROLE, "{\"rules\":[\"read path:/apps\",\"write path:/apps\"]}");
            awaitLive(starting, VALUES);
            Waiting.get(writer.remove("shop/limit"));
            awaitLive(starting, Map.of("db/url", "prod"));
            awaitLive(running, Map.of("db/url", "prod"));
        }
    }
}
