package io.latchkey.server.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.ThreeServerTestBase;
import io.latchkey.server.webhook.WebhookReceiver.Received;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** At-least-once delivery on three servers with journals. */
class WebhookFailoverTest extends ThreeServerTestBase {
    private static final String WEBHOOKS = "/api/v1/webhooks";

    /** The message ID of each release, as first received. */
    private final Map<Integer, String> ids = new HashMap<>();

    private String secret;

    private void publish(int server, String key) throws Exception {
        until("the key is published", () -> status(server, "PUT", KEYS + key, ADMIN_KEY_HEADER) / 100 == 2);
    }

    /** Accepts repeats of earlier releases, and returns the unanswered request for this one. */
    private Received await(WebhookReceiver receiver, int release) throws Exception {
        while (true) {
            Received request = receiver.next("ci").verify(secret);
            int number = request.data().getInteger("release");
            assertThat(ids.computeIfAbsent(number, first -> request.id())).isEqualTo(request.id());
            assertThat(number).as("no release is skipped").isLessThanOrEqualTo(release);
            if (number == release) {
                return request;
            }
            request.respond(204);
        }
    }

    @Test
    void unacknowledged_event_is_resent_with_its_id_after_failover_and_restart() throws Exception {
        try (WebhookReceiver receiver = new WebhookReceiver()) {
            JsonObject webhook = new JsonObject().put("name", "ci").put("url", receiver.url("ci"));
            secret = json(send(1, "POST", WEBHOOKS, webhook.encode(), "Authorization", ADMIN_KEY_HEADER))
                    .getString("secret");
            int leader = leader();
            int follower = leader % 3 + 1;
            publish(follower, "second");
            await(receiver, 2);

            stop(leader);
            publish(follower, "third");
            await(receiver, 2).respond(204);
            await(receiver, 3);

            for (int id : ALL) {
                if (id != leader) {
                    stop(id);
                }
            }
            for (int id : ALL) {
                start(id);
            }
            await(receiver, 3).respond(204);

            assertThat(ids.values()).hasSize(2).doesNotHaveDuplicates();
            for (int id : ALL) {
                until("server " + id + " reports both deliveries", () -> {
                    receiver.acceptRepeats("ci");
                    return get(id, "/metrics", ADMIN_KEY_HEADER)
                            .body()
                            .contains("latchkey_webhook_delivered_events_total{webhook=\"ci\"} 2");
                });
            }
        }
    }
}
