package io.latchkey.server.api.delivery;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import java.util.Map;

/**
 * The delivery status of one subscription.
 *
 * @param others the values that it does not use, apart from those that the report covers
 * @param gray the gray releases that apply to at least one of its keys
 * @param incomplete whether it has more to report than fits
 * @param staleReason why it receives no values, or empty
 */
@Message(schema = "DeliveryClient")
public record DeliveryClient(
        String application,
        String instance,
        String identity,
        String address,
        int server,
        Map<String, String> labels,
        String prefix,
        String state,
        long sinceMs,
        String zxid,
        List<Remark> refused,
        List<Remark> others,
        List<Remark> unconfirmed,
        List<Remark> unread,
        List<GrayValue> grayValues,
        List<Integer> gray,
        @JsonField(omitEmpty = true) boolean incomplete,
        @JsonField(omitEmpty = true) String staleReason) {
    public record Remark(String key, int version, String reason) {}

    /** A key whose value comes from a gray release. */
    public record GrayValue(
            String key,
            int release,
            @JsonField(omitEmpty = true) int rollout) {}
}
