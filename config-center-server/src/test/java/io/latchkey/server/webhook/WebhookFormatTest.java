package io.latchkey.server.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.api.webhook.WebhookPayload;
import io.latchkey.server.config.Approval;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each format against a mock of its services. */
class WebhookFormatTest {
    private final Vertx vertx = Vertx.vertx();
    private final ServiceMock services = new ServiceMock();
    private final WebhookSender sender =
            new WebhookSender(vertx, WebhookNetwork.DIRECT, InetAddress::getAllByName, Waiting.BOUND.toMillis());

    WebhookFormatTest() throws IOException {}

    @AfterEach
    void close() throws Exception {
        services.close();
        Waiting.get(vertx.close().toCompletionStage());
    }

    private static byte[] event(String author, String comment, List<String> keys) {
        return new WebhookEvent(
                        EventType.ROLLOUT_PAUSED,
                        "orders",
                        "rollout 3 paused",
                        author,
                        comment,
                        keys,
                        keys.size(),
                        new WebhookPayload.Subject(
                                null,
                                null,
                                null,
                                null,
                                new WebhookPayload.RolloutStep(3, 1, List.of(), "crashed", true)),
                        Approval.NONE)
                .encode(0);
    }

    /** Queues store these bytes, and the servers of an earlier release send them. */
    @Test
    void the_stored_form_of_an_event_is_stable() {
        WebhookEvent event = new WebhookEvent(
                EventType.RELEASE_PUBLISHED,
                "orders",
                "release 7 published",
                "ann",
                "",
                List.of("a"),
                1,
                new WebhookPayload.Subject(7, "OVERRIDE", false, null, null),
                Approval.override("ben").limitedTo(false, true));

        assertThat(event.encode(0)).asString(StandardCharsets.UTF_8).isEqualTo("""
                {"type":"release.published","timestamp":"1970-01-01T00:00:00Z",\
                "text":"orders: release 7 published (ann): a; rollout bypassed by ben",\
                "data":{"namespace":"orders","release":7,"kind":"OVERRIDE","reviewBypassed":false,"overriddenBy":"ben",\
                "author":"ann","comment":"","keys":["a"],"keyCount":1}}""");
    }

    private AttemptResult send(String service, WebhookFormat format, WebhookCredentials credentials, byte[] event)
            throws Exception {
        Webhook created = Webhook.create(
                "w", services.url(service), List.of(), List.of(), format, credentials, new SecureRandom());
        return Waiting.get(sender.send(Webhook.decode("w", created.encode()), "msg_1", event, 0)
                .toCompletionStage());
    }

    @ParameterizedTest
    @CsvSource({
        "slack, SLACK,",
        "mattermost, SLACK,",
        "google-chat, SLACK,",
        "teams, TEAMS,",
        "dingtalk, DINGTALK, " + ServiceMock.SECRET,
        "feishu, FEISHU, " + ServiceMock.SECRET
    })
    void a_chat_service_displays_the_summary_without_markup(String service, WebhookFormat format, String secret)
            throws Exception {
        WebhookCredentials credentials = new WebhookCredentials(null, secret);
        String large = "连".repeat(10_000);

        for (byte[] event : List.of(
                event("ann", "", List.of("pool.max_size", "连接池")),
                event("@channel", "", List.of("[a](b)")),
                event(large, large, Collections.nCopies(100, large)))) {
            assertThat(send(service, format, credentials, event).error()).isEmpty();
        }

        assertThat(services.posted)
                .hasSize(3)
                .startsWith(
                        "Latchkey: orders: rollout 3 paused (ann): pool.max_size, 连接池",
                        "Latchkey: orders: rollout 3 paused (＠channel): ［a］(b)");
    }

    @Test
    void github_receives_the_event_as_a_repository_dispatch() throws Exception {
        byte[] event = event("ann", "larger pool", List.of("pool.max"));

        assertThat(send("github", WebhookFormat.GITHUB, new WebhookCredentials("Bearer wrong", null), event)
                        .error())
                .isEqualTo("HTTP 401");
        assertThat(send("github", WebhookFormat.GITHUB, new WebhookCredentials(ServiceMock.AUTHORIZATION, null), event)
                        .error())
                .isEmpty();
        assertThat(services.posted)
                .singleElement()
                .asString()
                .startsWith("rollout.paused {")
                .contains("larger pool");
    }

    @ParameterizedTest
    @CsvSource({
        "dingtalk, DINGTALK, HTTP 200 with error code 310000",
        "feishu, FEISHU, HTTP 200 with error code 19021",
        "mattermost, STANDARD, HTTP 400",
        "google-chat, STANDARD, HTTP 400"
    })
    void request_rejected_by_the_chat_service_is_reported_as_a_failure(
            String service, WebhookFormat format, String error) throws Exception {
        AttemptResult result = send(service, format, WebhookCredentials.NONE, event("ann", "", List.of("a")));

        assertThat(result.error()).isEqualTo(error);
        assertThat(services.posted).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@here",
                "<!here>",
                "<users/all>",
                "<at user_id=\"all\">",
                "&#64;all",
                "[a](b)",
                "*a*",
                "_a_",
                "a__b__",
                "~a~",
                "`a`",
                "#general",
                ":smile:",
                "https://a",
                "WWW.example",
                "{{DATE(0)}}",
                "a\nb",
                "a\u2028b",
                "a\u202Eb"
            })
    void chat_text_sanitizing_replaces_markup_and_mentions(String markup) {
        assertThat(ChatText.of(JsonObject.of("text", "key " + markup + " ")))
                .doesNotContain(markup)
                .doesNotContainPattern("[@<>&\\[\\]*~`#{}]");
    }

    @Test
    void chat_text_sanitizing_keeps_ordinary_key_names_and_timestamps() {
        String text = "shop: rollout 1 scheduled for 2027-01-02T08:00:00Z (ann): db/max_pool-size, 10% of 10.0.0.7:80";

        assertThat(ChatText.of(JsonObject.of("text", text))).isEqualTo("Latchkey: " + text);
    }
}
