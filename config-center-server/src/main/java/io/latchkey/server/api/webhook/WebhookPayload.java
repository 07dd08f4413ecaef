package io.latchkey.server.api.webhook;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.ApprovalNames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The request body in the standard format. Queues store it, and a server of another release may send it.
 *
 * @param text a one-line summary, in the field that the incoming webhooks of chat tools display
 */
@Message(schema = "WebhookPayload")
public record WebhookPayload(String type, String timestamp, String text, Data data) {
    /** A test event has only the name of its webhook. */
    public record Data(
            @Nullable String webhook,
            @JsonField(inline = true) @Nullable Change change) {}

    public record Change(
            String namespace,
            @JsonField(inline = true) Subject subject,
            @JsonField(inline = true) ApprovalNames approval,
            String author,
            String comment,
            List<String> keys,
            int keyCount) {}

    /** The release, gray release or rollout that an event is about. */
    public record Subject(
            @Nullable Integer release,
            @Nullable String kind,
            @Nullable Boolean reviewBypassed,
            @Nullable Integer gray,
            @JsonField(inline = true) @Nullable RolloutStep rollout) {
        public static final Subject NONE = new Subject(null, null, null, null, null);
    }

    public record RolloutStep(
            int rollout,
            int step,
            List<String> instances,
            @Nullable String cause,
            @JsonField(omitEmpty = true) boolean unverified) {}
}
