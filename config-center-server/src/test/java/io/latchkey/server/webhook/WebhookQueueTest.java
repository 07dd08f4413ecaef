package io.latchkey.server.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.rollout.RolloutEvents;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bounds of the queue and of retries, on the leader's write rules without a network. */
@Tag("e2e")
class WebhookQueueTest {
    private static final long NOW_MS = 1_800_000_000_000L;

    private final Preparer preparer = new Preparer(List.of(
            new RevisionRule(HistoryLimits.DEFAULT),
            new ReleaseRule(10),
            new WebhookRule(new PendingStores(new DraftRecords()), new RolloutEvents())));
    private final Webhook webhook = webhook("ci", WebhookFormat.STANDARD, WebhookCredentials.NONE);
    private DataTree tree = DataTree.empty();

    @BeforeEach
    void addWebhook() {
        commit(new WebhookStore(tree).add(webhook));
        commit(create("/config/orders", null));
    }

    private static Webhook webhook(String name, WebhookFormat format, WebhookCredentials credentials) {
        return Webhook.create(
                name, "https://ci.example/sesame", List.of(), List.of(), format, credentials, new SecureRandom());
    }

    private static Request create(String path, String value) {
        return new Request.Create(path, value == null ? null : value.getBytes(UTF_8), Acl.OPEN, CreateMode.PERSISTENT);
    }

    private ErrorCode submit(Request request) {
        DataTree.Applied applied = preparer.prepare(tree, tree.zxid() + 1, 0, 0, NOW_MS, Submission.ofServer(request))
                .applied();
        tree = applied.tree();
        return applied.result().error();
    }

    private void commit(Request request) {
        assertThat(submit(request)).isEqualTo(ErrorCode.OK);
    }

    private void publish(int count) {
        for (int i = 0; i < count; i++) {
            commit(create("/config/orders/key-" + tree.zxid(), "value"));
        }
    }

    private WebhookQueue queue() {
        return new WebhookStore(tree).queue(webhook);
    }

    private JsonObject head() {
        return new JsonObject(Buffer.buffer(queue().head().body())).getJsonObject("data");
    }

    private void attempt(int status) {
        commit(queue().recordAttempt(queue().head().number(), AttemptResult.ofStatus(status), NOW_MS));
    }

    @Test
    void a_full_queue_drops_its_oldest_events_and_reports_the_loss() {
        publish(WebhookQueue.EVENTS_MAX);
        assertThat(queue().lost()).isZero();

        publish(5);

        assertThat(queue().pending()).isEqualTo(WebhookQueue.EVENTS_MAX);
        assertThat(queue().lost()).isEqualTo(5);
        assertThat(head().getInteger("release")).isEqualTo(6);
        WebhookHealth health = new WebhookHealth(tree);
        assertThat(health.alerts(NOW_MS)).singleElement().asString().contains("'ci' lost events");
        assertThat(health.alerts(NOW_MS + TimeUnit.HOURS.toMillis(1))).isEmpty();
    }

    @Test
    void late_result_for_a_dropped_event_does_not_remove_another_event() {
        publish(WebhookQueue.EVENTS_MAX);
        Request stale = queue().recordAttempt(1, AttemptResult.ofStatus(200), NOW_MS);
        publish(1);

        assertThat(submit(stale)).isEqualTo(ErrorCode.NO_NODE);
        commit(queue().recordAttempt(1, AttemptResult.ofStatus(200), NOW_MS));

        assertThat(head().getInteger("release")).isEqualTo(2);
    }

    @Test
    void an_event_is_abandoned_after_twenty_attempts_in_about_an_hour() {
        publish(2);
        String id = queue().head().messageId();
        long waitedMs = 0;
        for (int i = 0; i < 20; i++) {
            assertThat(queue().head().messageId()).isEqualTo(id);
            attempt(503);
            waitedMs += queue().status().delayMs();
        }

        assertThat(TimeUnit.MILLISECONDS.toMinutes(waitedMs)).isBetween(60L, 70L);
        assertThat(queue().lost()).isEqualTo(1);
        assertThat(queue().head().messageId()).isNotEqualTo(id);
        assertThat(queue().isFailing()).isTrue();
        attempt(200);
        assertThat(queue().isFailing()).isFalse();
        assertThat(queue().head()).isNull();
    }

    @Test
    void an_event_that_the_receiver_rejects_is_abandoned_after_three_attempts() {
        publish(2);
        attempt(400);
        attempt(400);
        assertThat(head().getInteger("release")).isEqualTo(1);

        attempt(400);

        assertThat(head().getInteger("release")).isEqualTo(2);
        assertThat(queue().status().delayMs()).isZero();
    }

    @Test
    void retry_after_delay_is_stored_and_still_applies_after_an_event_is_abandoned() {
        publish(2);
        AttemptResult throttled = AttemptResult.ofStatus(429).withRetryAfter(30_000);
        commit(queue().recordAttempt(1, throttled, NOW_MS));

        assertThat(queue().status().delayMs()).isEqualTo(30_000);
        assertThat(queue().status().remainingPauseMs(NOW_MS + 10_000)).isEqualTo(20_000);
        assertThat(queue().status().remainingPauseMs(NOW_MS + 40_000)).isZero();
        assertThat(queue().status().remainingPauseMs(0)).isEqualTo(30_000);

        for (int i = 1; i < 20; i++) {
            commit(queue().recordAttempt(1, throttled, NOW_MS));
        }
        assertThat(queue().lost()).isEqualTo(1);
        assertThat(queue().status().delayMs()).isEqualTo(30_000);
        attempt(200);
        assertThat(queue().status().delayMs()).isZero();
    }

    @Test
    void large_release_produces_one_event_of_bounded_size() {
        List<Request> keys = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            keys.add(create("/config/orders/<!channel>" + i, "value"));
        }
        commit(new Request.Multi(keys));

        assertThat(queue().pending()).isEqualTo(1);
        assertThat(queue().head().body()).hasSizeLessThan(4_096);
        assertThat(head().getInteger("keyCount")).isEqualTo(2_000);
        assertThat(new JsonObject(Buffer.buffer(queue().head().body())).getString("text"))
                .endsWith("and 1997 more")
                .doesNotContain("<");
    }

    @Test
    void every_event_of_a_transaction_in_many_namespaces_is_queued_or_counted_as_lost() {
        List<Request> keys = new ArrayList<>();
        for (int i = 0; i < 4_000; i++) {
            keys.add(create("/config/tenant-" + i, null));
            keys.add(create("/config/tenant-" + i + "/key", "value"));
        }
        commit(new Request.Multi(keys));

        assertThat(queue().pending()).isEqualTo(WebhookQueue.EVENTS_MAX);
        assertThat(queue().lost()).isEqualTo(3_000);
    }

    @Test
    void rejected_and_unrelated_writes_cause_no_events() {
        commit(create("/locks/a", "holder"));
        assertThat(submit(new Request.Multi(List.of(create("/config/orders/a", "1"), create("/absent/b", "2")))))
                .isEqualTo(ErrorCode.NO_NODE);

        assertThat(queue().pending()).isZero();
    }

    @Test
    void removing_a_webhook_also_deletes_concurrently_queued_events() {
        Request removal = new WebhookStore(tree).remove(webhook);
        publish(3);

        commit(removal);
        publish(1);

        assertThat(tree.node(ReservedPath.WEBHOOK_STATE).childCount()).isZero();
        assertThat(queue().recordAttempt(1, AttemptResult.ofStatus(200), NOW_MS))
                .isNull();
    }

    @Test
    void a_definition_does_not_print_its_credentials() {
        assertThat(webhook.toString()).doesNotContain("sesame", webhook.secret().text());
        assertThat(webhook("chat", WebhookFormat.FEISHU, new WebhookCredentials("Bearer sesame", "sesame"))
                        .toString())
                .doesNotContain("sesame");
    }
}
