package io.latchkey.client.internal.session;

import io.latchkey.client.SignIn;
import io.latchkey.client.session.ConnectString;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * What a session needs to know.
 *
 * @param servers        where to connect
 * @param timeoutMillis  the session timeout to ask for; the server may grant another
 * @param requestMillis  how long a request may wait for a connection before it fails with {@link ResultCode#UNAVAILABLE}
 * @param offer           what to ask servers for
 * @param queuedMax      how many requests may wait or be in flight at once; more fail with {@link ResultCode#UNAVAILABLE}
 * @param tls            what encrypts the connections; null for clear text
 * @param signIn         sent first on each connection; null for none
 */
public record SessionConfig(
        ConnectString servers,
        int timeoutMillis,
        long requestMillis,
        RequestedFeatures offer,
        int queuedMax,
        @Nullable SSLContext tls,
        @Nullable SignIn signIn) {}
