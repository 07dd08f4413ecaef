package io.latchkey.server;

import static io.latchkey.client.StaleCause.Kind.DATA_LOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.backup.BackupRestore;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Subscribers distinguish a cluster that has lost their keys from one in which users have deleted them. */
@Tag("e2e")
class EmptyClusterSubscriberTest extends HeldValuesTestBase {
    @BeforeEach
    void publishValues() throws Exception {
        start("data", port);
        VALUES.forEach(this::publish);
    }

    @Test
    void subscribers_keep_their_values_until_all_are_published_again() throws Exception {
        nodes.stop(1);
        start("data", port); // The empty cluster stays in a lower epoch.
        ConfigView view = ready();
        String cursor = cursorAfter("");
        String zxid = admin.get(SHOP + "/changes").getString("zxid");
        nodes.stop(1);
        start("empty", port);

        awaitStale(view, DATA_LOST);
        awaitMessage(view, "keys 'shop/db/url', 'shop/limit' are missing");
        assertThat(admin.get(SHOP + "/delivery").getInteger("pending")).isEqualTo(1);
        assertThat(poll(cursor.replaceFirst("~[^.]*", "")).body()).contains("data-lost");
        assertThat(admin.send("GET", SHOP + "/changes?after=" + zxid, "").body())
                .contains("data-lost");
        HttpRequest.Builder resume = request("/events").header("Last-Event-ID", zxid);
        try (Stream<String> lines = EmbeddedNodes.send(1, resume, HttpResponse.BodyHandlers.ofLines())
                .body()) {
            Iterator<String> frames = lines.filter(line -> line.matches("event:.*|: waiting.*"))
                    .distinct()
                    .iterator();
            assertThat(frames.next()).contains("lost its data");
            publish("limit", "1");
            assertThat(frames.next()).isEqualTo("event: resync");
        }
        String forgotten = "key 'shop/db/url' is missing";
        assertThat(poll(cursor).body()).contains("data-lost", forgotten);
        awaitMessage(view, forgotten);
        for (String report : List.of("/delivery", "/clients")) {
            assertThat(admin.get(SHOP + report).getJsonArray("clients"))
                    .hasSize(2)
                    .allSatisfy(client -> assertThat(((JsonObject) client).getString("staleReason"))
                            .contains(forgotten, "publish it again"));
        }

        publish("db/url", "2");
        awaitLive(view, Map.of("limit", "1", "db/url", "2"));
        assertThat(poll(cursor).statusCode()).isEqualTo(200);
        EmbeddedNodes.until(
                "the view has acknowledged the values",
                () -> admin.get(SHOP + "/clients").encode().contains("\"state\":\"applied\""));
        assertThat(admin.get(SHOP + "/clients").encode()).doesNotContain("staleReason");
    }

    private static void awaitMessage(ConfigView view, String text) throws Exception {
        EmbeddedNodes.until(
                "the cause contains: " + text,
                () -> view.staleCause()
                        .filter(cause -> cause.message().contains(text))
                        .isPresent());
    }

    @Test
    void subscribers_detect_a_loss_after_the_zxid_has_overtaken_theirs_and_follow_the_restore() throws Exception {
        Path backup = dir.resolve("backup");
        admin.ok("DELETE", SHOP + "/keys/limit", "");
        HttpRequest.Builder download =
                nodes.request(1, "/api/v1/cluster/backup").header("Authorization", "Bearer " + ApiUser.ADMIN_KEY);
        EmbeddedNodes.send(1, download, HttpResponse.BodyHandlers.ofFile(backup));
        publish("limit", "500");
        ConfigView running = readyWithSnapshot();
        awaitSnapshot(2);
        String cursor = cursorAfter("");

        whileDisconnected("empty", () -> publish("other", "1"));
        awaitStale(running, DATA_LOST);
        ConfigView restarted = readyWithSnapshot();
        awaitStale(restarted, DATA_LOST);
        assertThat(poll(cursor).body()).contains("data-lost");
        assertThat(checkOnly("limit")).isEqualTo(503);

        nodes.stop(1);
        Path restored = dir.resolve("restored");
        new BackupRestore(line -> {}).run(backup, restored, restored, new BackupRestore.Options(null, false, false));
        start("restored", port);
        awaitLive(running, Map.of("db/url", "prod"));
        awaitLive(restarted, Map.of("db/url", "prod"));
        assertThat(poll(cursor, "published-after-the-backup").statusCode()).isEqualTo(200);
    }

    @Test
    void watch_based_view_keeps_its_values() throws Exception {
        try (ConfigClient client =
                ConfigClient.connect(options().configRoot("/apps").build())) {
            Waiting.get(client.publish("shop/limit", "500"));
            Waiting.get(client.publish("shop/db/url", "prod"));
            ConfigView view = client.view("shop").ready(Waiting.BOUND);
            whileDisconnected("empty", () -> {});
            awaitStale(view, DATA_LOST);
            Waiting.get(client.publish("shop/limit", "1"));
            awaitMessage(view, "key 'shop/db/url' is missing");
            Waiting.get(client.publish("shop/db/url", "2"));
            awaitLive(view, Map.of("limit", "1", "db/url", "2"));
        }
    }

    @Test
    void deletions_that_an_application_missed_reach_its_view_and_its_snapshot() throws Exception {
        readyWithSnapshot();
        awaitSnapshot(2);
        stopApplications();
        String cursor = cursorAfter("");
        admin.ok("DELETE", SHOP + "/keys/limit", "");
        admin.ok("POST", "memory/free", "{\"namespace\":\"shop\"}");
        awaitLive(readyWithSnapshot(), Map.of("db/url", "prod"));
        awaitSnapshot(1);
        stopApplications();

        admin.ok("DELETE", SHOP + "/keys/db/url", "");
        admin.ok("DELETE", SHOP, "");
        assertThat(checkOnly("limit")).isEqualTo(204);
        admin.ok("POST", "memory/free", "{\"namespace\":\"shop\"}");
        awaitLive(readyWithSnapshot(), Map.of());
        awaitSnapshot(0);
        assertThat(poll(cursor).statusCode()).isEqualTo(200);
    }

    @Test
    void key_of_an_aborted_gray_release_is_not_lost() throws Exception {
        ConfigView view = ready();
        admin.ok(
                "POST",
                SHOP + "/gray",
                "{\"addresses\":[\"127.0.0.1\"],\"changes\":[{\"key\":\"new\",\"value\":\"1\"}]}");
        EmbeddedNodes.until("the gray value arrives", view::hasGrayChanges);
        whileDisconnected("data", () -> admin.ok("DELETE", SHOP + "/gray/1", ""));
        awaitLive(view, VALUES);
    }
}
