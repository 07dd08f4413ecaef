package io.latchkey.server.api.gray;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.Audience;
import io.latchkey.server.api.config.Signature;
import io.latchkey.server.api.config.WantedChange;
import java.util.List;

/** Starts a gray release. {@code attempt} is an idempotency key. */
@Message(request = "startGrayRelease")
public record GrayRequest(
        @JsonField(inline = true) Signature signature,
        @JsonField(inline = true) Audience audience,

        @JsonField(omitEmpty = true, min = 0, max = Audience.PRIORITY_MAX)
        int priority,

        List<WantedChange> changes,
        @JsonField(omitEmpty = true) boolean dryRun,
        @JsonField(omitEmpty = true) String attempt) {
    private static final int ATTEMPT_CHARACTERS_MAX = 100;

    public GrayRequest {
        if (attempt.length() > ATTEMPT_CHARACTERS_MAX) {
            throw new IllegalArgumentException("\"attempt\" must not exceed " + ATTEMPT_CHARACTERS_MAX + " characters");
        }
    }
}
