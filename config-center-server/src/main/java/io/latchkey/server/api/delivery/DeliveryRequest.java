package io.latchkey.server.api.delivery;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The change to report on: these keys and those of the releases, or a gray release. By default, all keys.
 *
 * @param zxid a later change to one of the keys supersedes it, unless it is one of the releases
 */
@Message(request = "queryDelivery")
public record DeliveryRequest(
        @JsonField(omitEmpty = true) List<String> keys,
        @JsonField(omitEmpty = true) List<Integer> releases,
        @Nullable String zxid,
        @JsonField(omitEmpty = true, min = 1) int gray) {
    public DeliveryRequest {
        if (gray != 0 && (!keys.isEmpty() || !releases.isEmpty() || zxid != null)) {
            throw new IllegalArgumentException("\"gray\" cannot be combined with other fields");
        }
    }
}
