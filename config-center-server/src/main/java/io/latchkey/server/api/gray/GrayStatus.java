package io.latchkey.server.api.gray;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.ApprovalNames;
import io.latchkey.server.api.config.Audience;
import io.latchkey.server.api.config.Finding;
import io.latchkey.server.api.delivery.DeliveryClient;
import io.latchkey.server.api.delivery.DeliveryCounts;
import java.util.List;

/**
 * An active gray release and its delivery status, limited to what the caller may read.
 *
 * @param version for a conditional update of the audience
 */
@Message(response = {"startGrayRelease", "changeAudience"})
public record GrayStatus(
        @JsonField(inline = true) Audience audience,
        int number,
        int priority,
        String author,
        String comment,
        long timeMs,
        boolean approved,
        List<Key> keys,
        @JsonField(omitEmpty = true) int rollout,
        @JsonField(inline = true) ApprovalNames approval,
        @JsonField(inline = true) DeliveryCounts counts,
        List<DeliveryClient> clients,
        int version,
        @JsonField(omitEmpty = true) List<Finding> warnings) {
    public record Key(String key, String kind) {}
}
