package io.latchkey.bench;

import io.latchkey.client.internal.session.SslContextFactory;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Sends the HTTP requests of the growth benchmark. A path is relative to {@code /api/v1/} unless it starts with a slash.
 * Thread-safe.
 */
record GrowthHttp(HttpClient client, String url, @Nullable String token) implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Returns a client with its own connections. */
    static GrowthHttp of(String url, @Nullable Path ca, @Nullable String token) throws IOException {
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (ca != null) {
            client.sslContext(SslContextFactory.trusting(ca));
        }
        return new GrowthHttp(client.build(), url, token);
    }

    /** @param headers names and values */
    HttpRequest request(String method, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create(url + (path.startsWith("/") ? "" : "/api/v1/") + path))
                .timeout(TIMEOUT)
                .header("Content-Type", body.startsWith("{") ? "application/json" : "text/plain")
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return request.build();
    }

    /** Returns the body of the response, and fails on an error status. */
    String send(String method, String path, String body, String... headers) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(request(method, path, body, headers), BodyHandlers.ofString());
        if (response.statusCode() >= HttpURLConnection.HTTP_BAD_REQUEST) {
            throw new IOException(method + " " + path + " failed: " + response.body());
        }
        return response.body();
    }

    String get(String path, String... headers) throws IOException, InterruptedException {
        return send("GET", path, "", headers);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
