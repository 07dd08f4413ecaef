package io.latchkey.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.ExpansionQueue;
import io.latchkey.server.http.HttpTestClient;
import io.latchkey.server.http.HttpTestServer;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses that worker threads build must wait in the {@link ExpansionQueue}, or a crowd exhausts the heap. */
@TestInstance(Lifecycle.PER_CLASS)
class AdapterMemoryTest {
    private static final String FILE = "tenant=large&group=DEFAULT_GROUP&dataId=a.txt";
    private static final int VALUE_BYTES = 100_000;

    /** Long enough for a response that does not wait. A slower machine cannot fail the test. */
    private static final Duration UNHINDERED = Duration.ofMillis(200);

    private final HttpTestServer server =
            new HttpTestServer(Map.of(AdapterSettings.ENABLED, "spring-cloud-config,apollo,nacos"));

    @BeforeAll
    void publish() {
        server.publish("large", "a.txt", "${b}" + "a".repeat(VALUE_BYTES));
        server.publish("small", "a.txt", "a".repeat(VALUE_BYTES / 10));
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private CompletableFuture<HttpResponse<String>> getAsync(String path) {
        return server.client().sendAsync(server.request(path).build(), HttpTestClient.TEXT);
    }

    /** Runs a task that holds all slots until the result is completed. */
    private CompletableFuture<Void> occupySlots() {
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> release = new CompletableFuture<>();
        server.ledger().expansions.run(server.vertx(), new ExpansionQueue.Job("other", 0, Long.MAX_VALUE, 0), () -> {
            started.complete(null);
            release.join();
            return true;
        });
        started.join();
        return release;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/nacos/v1/cs/configs?search=blur&tenant=large",
                "/nacos/v2/cs/config/searchDetail?search=blur&namespaceId=large",
                "/nacos/v1/cs/configs?show=all&" + FILE,
                "/nacos/v1/cs/history?nid=1&" + FILE,
                "/nacos/v2/cs/history/previous?" + FILE,
                "/apollo/configs/large/default/a.txt",
                "/apollo/configs/large/default/application",
                "/spring/large/default",
                "/spring/large/default/main/a.txt"
            })
    void large_response_waits_for_memory(String path) throws Exception {
        assertThat(server.get(path).statusCode()).isEqualTo(200);
        CompletableFuture<HttpResponse<String>> response;
        CompletableFuture<Void> release = occupySlots();
        try {
            response = getAsync(path);
            assertThat(response.thenApply(HttpResponse::statusCode)).failsWithin(UNHINDERED);
        } finally {
            release.complete(null);
        }
        assertThat(response.get(1, TimeUnit.MINUTES).statusCode()).isEqualTo(200);
    }

    @Test
    void small_responses_do_not_wait_for_large_ones() {
        CompletableFuture<Void> release = occupySlots();
        try {
            List<CompletableFuture<HttpResponse<String>>> responses = Stream.generate(
                            () -> getAsync("/nacos/v1/cs/configs?search=blur&tenant=small"))
                    .limit(50)
                    .toList();
            assertThat(responses)
                    .allSatisfy(each -> assertThat(each.join().statusCode()).isEqualTo(200));
        } finally {
            release.complete(null);
        }
    }
}
