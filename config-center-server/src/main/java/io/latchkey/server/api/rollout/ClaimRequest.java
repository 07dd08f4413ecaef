package io.latchkey.server.api.rollout;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Claims keys for a job.
 *
 * @param keys null for the whole namespace
 * @param verify the claim to check instead of creating one, or 0
 */
@Message(request = "claimKeys")
public record ClaimRequest(
        @Nullable List<String> keys,
        @JsonField(omitEmpty = true, min = 1) int verify) {
    @Message(response = "claimKeys")
    public record Granted(int claim) {}
}
