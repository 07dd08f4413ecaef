package io.latchkey.server.api.locks;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;

/** The result of a forced release. */
@Message(response = "forceRelease")
public record ForcedReleaseResponse(
        @JsonField(inline = true) ForcedReleaseRecord release, boolean sessionClosed, long otherHolders) {}
