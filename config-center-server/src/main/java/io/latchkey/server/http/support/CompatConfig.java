package io.latchkey.server.http.support;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The other configuration centers whose clients this server serves.
 *
 * @param apolloKey derives the secrets of Apollo clients; if null, they cannot authenticate
 * @param nacosPort the port for Nacos clients of version 2 or later, or 0 for any free port
 */
public record CompatConfig(
        Set<CompatProtocol> served, @Nullable ApolloKey apolloKey, int nacosPort) {
    public static final CompatConfig NONE = new CompatConfig(Set.of(), null);

    /** Uses any free port for clients that need a dedicated one. */
    public CompatConfig(Set<CompatProtocol> served, @Nullable ApolloKey apolloKey) {
        this(served, apolloKey, 0);
    }

    public CompatConfig {
        served = Set.copyOf(served);
    }
}
