package io.latchkey.server.api.cluster;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import org.jspecify.annotations.Nullable;

/** @param serverId null to let the current leader choose */
@Message(request = "transferLeadership")
public record TransferRequest(
        @JsonField(min = 1, max = MemberRequest.ID_MAX) @Nullable
        Integer serverId) {}
