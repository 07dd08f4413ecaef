package io.latchkey.server.api.subscription;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.EncodedValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The next values of a subscription.
 *
 * @param reset whether the instance must discard all values before it applies the changes
 * @param more whether it must poll again before it uses the values
 * @param namespaceExists null except with {@code reset}
 * @param replaced with {@code reset}, whether a backup was restored
 * @param changes comes last, so that the responses to many instances can share its encoding
 */
@Message(response = "pollSubscription")
public record SubscriptionUpdate(
        String cursor,
        boolean reset,
        boolean more,
        @Nullable Boolean namespaceExists,
        @JsonField(omitEmpty = true) boolean replaced,
        List<Change> changes) {

    /** @param version negative for a gray value */
    public record Change(
            String key,
            int version,
            @JsonField(inline = true) EncodedValue content) {}
}
