package io.latchkey.testing.discovery;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * How an application connects to the cluster.
 *
 * @param credentials {@code user:password}, or null if authentication is not required
 */
record Registry(String connectString, @Nullable String credentials) {
    /** Long enough that no session expires on a loaded machine. The test expires sessions explicitly. */
    static final int SESSION_MS = 300_000;

    Registry through(String proxy) {
        return new Registry(proxy, credentials);
    }

    byte @Nullable [] digest() {
        return credentials == null ? null : credentials.getBytes(StandardCharsets.UTF_8);
    }
}
