package io.latchkey.server.api.discovery;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * @param complete false if the tree was too large to inspect
 * @param restricted whether ACLs hide any registration; null only from a server of an earlier release
 */
@Message(response = "listServices")
public record ServiceList(
        int total,
        boolean complete,
        @Nullable Boolean restricted,
        long nowMs,
        @JsonField(paged = true) List<Service> services,
        @Nullable String next) {}
