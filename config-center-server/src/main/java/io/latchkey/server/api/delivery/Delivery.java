package io.latchkey.server.api.delivery;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Whether a change is in effect.
 *
 * @param revision the value for {@code known} in a request that waits for the next report
 * @param last the latest change to the keys, or null if there is none
 * @param anonymous the number of subscribers that cannot acknowledge
 */
@Message(schema = "Delivery")
public record Delivery(
        String namespace,
        String revision,
        Verdict verdict,
        String zxid,
        @JsonField(inline = true) @Nullable Origin last,
        List<Key> keys,
        int anonymous,
        @JsonField(inline = true) DeliveryCounts counts,
        Latency latencyMicros,
        List<DeliveryClient> clients) {
    public record Origin(String author, String comment, long timeMs) {}

    public record Key(String key, int version, String kind) {}

    public record Latency(long p50, long p99, long max) {}
}
