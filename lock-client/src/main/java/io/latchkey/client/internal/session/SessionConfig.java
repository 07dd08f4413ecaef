package io.latchkey.client.internal.session;

import io.latchkey.client.SignIn;
import io.latchkey.client.session.ConnectString;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a session.
 *
 * @param servers the servers to connect to
 * @param timeoutMillis the requested session timeout; the server may grant another
 * @param requestMillis how long a request waits for a connection before failing with {@link ResultCode#UNAVAILABLE}
 * @param offer the protocol features to request
 * @param queuedMax the maximum number of queued and in-flight requests; more fail with {@link ResultCode#UNAVAILABLE}
 * @param tls the TLS context, or null for plaintext
 * @param signIn the credentials, sent first on each connection, or null for none
 * @param stopMillis the time to request in addition to the timeout, in which a holder stops after a loss; 0 for none
 */
public record SessionConfig(
        ConnectString servers,
        int timeoutMillis,
        long requestMillis,
        RequestedFeatures offer,
        int queuedMax,
        @Nullable SSLContext tls,
        @Nullable SignIn signIn,
        int stopMillis) {
    /** Creates settings without a stop time. */
    public SessionConfig(
            ConnectString servers,
            int timeoutMillis,
            long requestMillis,
            RequestedFeatures offer,
            int queuedMax,
            @Nullable SSLContext tls,
            @Nullable SignIn signIn) {
        this(servers, timeoutMillis, requestMillis, offer, queuedMax, tls, signIn, 0);
    }

    /** Returns the settings for trying other credentials, on any server. */
    SessionConfig forProbe(SignIn other) {
        RequestedFeatures features = offer == RequestedFeatures.LEADER ? RequestedFeatures.EXTENDED : offer;
        return new SessionConfig(servers, timeoutMillis, requestMillis, features, queuedMax, tls, other);
    }
}
