package io.latchkey.cli.support;

import java.net.http.HttpClient;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Avoids the two fixed costs of the JDK's HTTP client, which together exceed the rest of a short command. */
public final class HttpClients {
    private HttpClients() {}

    /** Returns a client that cannot use TLS, and so does not load the JVM truststore and all cipher suites. */
    static HttpClient plaintext(Duration connectTimeout) {
        return builder(connectTimeout)
                .sslContext(new SSLContext(null, null, "none") {})
                .sslParameters(new SSLParameters())
                .build();
    }

    /** @param context the trust configuration, or null for the JVM truststore */
    public static HttpClient withTls(Duration connectTimeout, @Nullable SSLContext context) {
        HttpClient.Builder builder = builder(connectTimeout);
        return (context == null ? builder : builder.sslContext(context)).build();
    }

    private static HttpClient.Builder builder(Duration connectTimeout) {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout);
    }

    /**
     * Stops every client of this process. An exiting JVM waits 300 ms for threads that are in native code, as a
     * client's selector thread always is, and Java 17 has no method to close a client.
     */
    public static void stopAll() {
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().startsWith("HttpClient-") && thread.getName().endsWith("-SelectorManager")) {
                thread.interrupt();
            }
        }
    }
}
