package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigRelease;
import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cursors and paced pushes on a real server. */
@Tag("e2e")
class ResumingSubscriberTest extends HeldValuesTestBase {
    @BeforeEach
    void publishValues() throws Exception {
        start("data", port);
        VALUES.forEach(this::publish);
    }

    /** The other cluster's change has a lower zxid than the cursors, so a catch-up would miss it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void subscribers_reload_from_another_cluster_that_has_overtaken_their_zxid(boolean copied) throws Exception {
        nodes.stop(1);
        if (copied) {
            try (Stream<Path> files = Files.walk(dir.resolve("data"))) {
                for (Path file : files.toList()) {
                    Files.copy(
                            file,
                            dir.resolve("other").resolve(dir.resolve("data").relativize(file)));
                }
            }
        }
        start("data", port);
        for (int i = 0; i < 10; i++) {
            publish("limit", "60" + i);
        }
        ConfigView view = ready();
        String cursor = cursorAfter("");

        whileDisconnected("other", () -> {
            VALUES.forEach((key, value) -> publish(key, "other"));
            nodes.stop(1);
            start("other", Ports.free()); // A higher epoch.
        });

        awaitLive(view, Map.of("limit", "other", "db/url", "other"));
        assertThat(new JsonObject(poll(cursor).body()).getBoolean("reset")).isTrue();
    }

    @Test
    void view_has_a_large_value_when_its_own_client_has_published_it() throws Exception {
        try (ConfigClient client = ConfigClient.connect(options().build())) {
            ConfigView view = client.view("shop").ready(Waiting.BOUND);
            int length = Waiting.get(client.publish("shop/large", "x".repeat(900_000))
                    .thenApply(done -> view.getString("large", "").length()));
            assertThat(length).isEqualTo(900_000);
        }
    }

    @Test
    void view_of_a_prefix_loads_more_keys_than_an_event_loop_sorts() throws Exception {
        publish("db", "the prefix itself");
        // On a busy machine, a large release delays the heartbeats.
        try (ConfigClient client = ConfigClient.connect(
                options().sessionTimeout(Duration.ofSeconds(40)).build())) {
            for (int batch = 0; batch < 5; batch++) {
                ConfigRelease release = client.release();
                for (int i = 0; i < 500; i++) {
                    release = release.put("shop/db/" + batch + "-" + i, "1");
                }
                Waiting.get(release.publish());
            }
            assertThat(client.view("shop/db").ready(Waiting.BOUND).snapshot()).hasSize(2_502);
        }
    }
}
