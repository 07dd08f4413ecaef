package io.latchkey.server.api.subscription;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An instance's request for its next values, with its delivery status.
 *
 * @param sequence increases by 1 with each request of the subscription
 * @param application null for the name of the instance
 * @param cursor that of the previous response, which acknowledges it; empty to receive all values
 * @param held keys for which the instance has values
 * @param pending whether the instance is still applying the values up to its cursor
 * @param rejected all values that the instance currently rejects, oldest first
 * @param closed whether the instance is exiting cleanly
 */
@Message(request = "pollSubscription")
public record SubscriptionRequest(
        String id,
        @JsonField(min = 1) long sequence,
        String instance,
        @Nullable String application,
        @JsonField(omitEmpty = true) Map<String, String> labels,
        @JsonField(omitEmpty = true) String prefix,
        @JsonField(omitEmpty = true) String cursor,
        @JsonField(omitEmpty = true) List<String> held,
        @JsonField(omitEmpty = true, min = 0, max = 50_000) int waitMs,
        @JsonField(omitEmpty = true) boolean pending,
        @JsonField(omitEmpty = true) List<Rejection> rejected,
        @JsonField(omitEmpty = true) boolean closed) {

    /** @param version null for a deleted key */
    public record Rejection(String key, @Nullable Integer version, String reason) {}
}
