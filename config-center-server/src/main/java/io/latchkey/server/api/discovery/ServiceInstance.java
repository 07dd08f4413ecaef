package io.latchkey.server.api.discovery;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One registration.
 *
 * @param address {@code host:port}, preceded by the protocol for Dubbo; empty if the registration has none
 * @param session the owning session, or null if the registration is persistent
 * @param sinceMs the creation time on the leader's clock, in epoch milliseconds
 */
public record ServiceInstance(
        String address,
        Map<String, String> metadata,
        @Nullable String session,
        long sinceMs) {}
