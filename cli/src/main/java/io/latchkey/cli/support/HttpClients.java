package io.latchkey.cli.support;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Avoids the two fixed costs of the JDK's HTTP client, which together exceed the rest of a short command. */
public final class HttpClients {
    /** Weak, because a command that runs indefinitely replaces its client when its TLS files change. */
    private static final Set<HttpClient> OPEN =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private HttpClients() {}

    /** Returns a client that cannot use TLS, and so does not load the JVM truststore and all cipher suites. */
    static HttpClient plaintext(Duration connectTimeout) {
        return open(builder(connectTimeout)
                .sslContext(new SSLContext(null, null, "none") {})
                .sslParameters(new SSLParameters()));
    }

    /** @param context the trust configuration, or null for the JVM truststore */
    public static HttpClient withTls(Duration connectTimeout, @Nullable SSLContext context) {
        HttpClient.Builder builder = builder(connectTimeout);
        return open(context == null ? builder : builder.sslContext(context));
    }

    private static HttpClient.Builder builder(Duration connectTimeout) {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout);
    }

    private static HttpClient open(HttpClient.Builder builder) {
        HttpClient client = builder.build();
        OPEN.add(client);
        return client;
    }

    /** Sends a request in the {@link Background}. Cancelling the future aborts the request. */
    public static <T> Future<HttpResponse<T>> send(
            HttpClient http, HttpRequest request, HttpResponse.BodyHandler<T> body) {
        return Background.start("http", () -> {
            try {
                return http.send(request, body);
            } catch (IOException e) {
                throw e.getCause() instanceof IOException original ? original : e; // The client throws a copy.
            }
        });
    }

    /**
     * Stops every client of this process. An exiting JVM waits 300 ms for threads that are in native code, as a
     * client's selector thread always is.
     */
    public static void stopAll() {
        OPEN.forEach(HttpClient::shutdownNow);
    }
}
