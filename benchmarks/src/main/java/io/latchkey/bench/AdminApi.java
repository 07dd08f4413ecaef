package io.latchkey.bench;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Prepares a cluster through its HTTP API, with the admin key. */
record AdminApi(String httpUrl, HttpClient client) {
    static final String KEY = "of-servers-that-live-for-a-run";

    /** The name and password of the first user. */
    static final String USER = "ann:correct horse";

    /** The server flags that this class requires. */
    static final List<String> FLAGS = List.of("--http-enabled", "true", "--http-admin-key", KEY);

    private static final long READY_WITHIN_NANOS = 60_000_000_000L;
    private static final long POLL_MS = 50;

    AdminApi(String httpUrl) {
        this(httpUrl, HttpClient.newHttpClient());
    }

    /**
     * Enables authorization by creating a user. This tool's ZooKeeper clients do not authenticate, so they get the
     * {@code anonymous} role. Its rule {@code read server} is for {@code srvr}.
     */
    void createFirstUser() throws IOException, InterruptedException {
        send("PUT", "access/users/ann", "{\"password\": \"correct horse\", \"roles\": [\"admin\"]}");
        send("PUT", "access/roles/anonymous", "{\"rules\": [\"read path:/\", \"write path:/\", \"read server\"]}");
    }

    /** Returns an access token that may write one namespace, acquire the locks under its name, and use other znodes. */
    String createToken(String namespace) throws IOException, InterruptedException {
        send(
                "PUT",
                "access/roles/bench",
                "{\"rules\": [\"read %1$s/\", \"write %1$s/\", \"lock %1$s/\", \"read path:/\", \"write path:/\"]}"
                        .formatted(namespace));
        String created = send("POST", "access/tokens", "{\"name\": \"bench\", \"roles\": [\"bench\"]}");
        return new JsonObject(created).getString("token");
    }

    /** Retries until the servers have reported to each other that they support the request. */
    String send(String method, String path, String json) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(httpUrl + "/api/v1/" + path))
                .headers("Authorization", "Bearer " + KEY, "Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(json))
                .build();
        long deadline = System.nanoTime() + READY_WITHIN_NANOS;
        HttpResponse<String> response = sendWhenListening(request, deadline);
        while (response.statusCode() == HttpURLConnection.HTTP_CONFLICT && System.nanoTime() < deadline) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            response = client.send(request, BodyHandlers.ofString());
        }
        if (response.statusCode() >= HttpURLConnection.HTTP_MULT_CHOICE) {
            throw new IOException(method + " " + path + " failed: " + response.body());
        }
        return response.body();
    }

    /** A server opens its HTTP port after its client port. */
    private HttpResponse<String> sendWhenListening(HttpRequest request, long deadline)
            throws IOException, InterruptedException {
        while (true) {
            try {
                return client.send(request, BodyHandlers.ofString());
            } catch (ConnectException e) {
                if (System.nanoTime() > deadline) {
                    throw new IOException("cannot connect to " + httpUrl, e);
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            }
        }
    }
}
