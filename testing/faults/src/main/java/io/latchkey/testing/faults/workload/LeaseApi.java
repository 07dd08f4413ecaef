package io.latchkey.testing.faults.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.testing.faults.history.History;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends one worker's HTTP requests, and retries each on another server until it has a final response. */
final class LeaseApi {
    private static final Logger log = LoggerFactory.getLogger(LeaseApi.class);
    private static final ObjectMapper JSON = new ObjectMapper();

    static final int GONE = 410;

    /** Exceeds most pauses and elections, because the responses that a fault delays are the interesting ones. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final int RETRY_MS = 200;

    /** The lock is held, the server has no leader, or the outcome is unknown. */
    private static final Set<Integer> RETRIED = Set.of(409, 503, 504);

    /** @param sent the time of the run just before the request that received this response was sent */
    record Response(int status, JsonNode body, long sent) {}

    private final HttpClient http;
    private final List<String> addresses;
    private final History history;
    private final Random random;
    private int server;

    LeaseApi(HttpClient http, List<String> addresses, History history, Random random) {
        this.http = http;
        this.addresses = addresses;
        this.history = history;
        this.random = random;
    }

    /** Sends the following requests to a random server. */
    void chooseServer() {
        server = random.nextInt(addresses.size());
    }

    /**
     * Returns a response that is successful or has the status {@link #GONE}.
     *
     * @throws IOException if a server responds with a status that no fault explains
     */
    Response send(String method, String path, Map<String, Object> body) throws IOException, InterruptedException {
        String json = body.isEmpty() ? "" : JSON.writeValueAsString(body);
        while (true) {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://" + addresses.get(server) + "/api/v1/" + path))
                    .timeout(TIMEOUT)
                    .header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(json))
                    .build();
            long sent = history.now();
            HttpResponse<String> response;
            try {
                response = http.send(request, HttpResponse.BodyHandlers.ofString());
            } catch (IOException e) {
                log.debug("no response from {}: {}", addresses.get(server), e.toString());
                failOver();
                continue;
            }
            int status = response.statusCode();
            if (status / 100 == 2 || status == GONE) {
                return new Response(status, JSON.readTree(response.body()), sent);
            } else if (!RETRIED.contains(status)) {
                throw new IOException(method + " " + request.uri() + " returned " + status + ": " + response.body());
            }
            failOver();
        }
    }

    private void failOver() throws InterruptedException {
        server = (server + 1) % addresses.size();
        TimeUnit.MILLISECONDS.sleep(RETRY_MS);
    }
}
