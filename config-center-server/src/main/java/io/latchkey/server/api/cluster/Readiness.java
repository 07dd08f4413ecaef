package io.latchkey.server.api.cluster;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param details only on request, and for a caller that may read the server's status */
@Message(response = {"getReady", "getHealth"})
public record Readiness(
        boolean ready, @JsonField(inline = true) @Nullable Details details) {
    public record Details(
            boolean readOnly,
            long diskFreeBytes,
            boolean diskHangs,
            int serverId,
            ServerRole role,
            String phase,
            int leader,
            @JsonField(writeNull = true) @Nullable String lastDivergence,
            List<String> attention) {}
}
