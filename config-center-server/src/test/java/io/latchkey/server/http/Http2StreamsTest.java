package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestClient.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.common.MemoryAccount;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The streams of a client that uses HTTP/2 with prior knowledge and accepts no response bodies. */
@Tag("e2e")
class Http2StreamsTest {
    private final HttpTestServer server = new HttpTestServer();
    private final MemoryAccount account = server.ledger().httpClients;
    private final Vertx vertx = Vertx.vertx();
    private final HttpClientAgent client = vertx.createHttpClient(new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            .setInitialSettings(new Http2Settings().setInitialWindowSize(0)));

    @AfterEach
    void stop() {
        join(vertx.close());
        server.close();
    }

    private Future<HttpClientResponse> get(String path) {
        return client.request(HttpMethod.GET, server.port(), "127.0.0.1", path)
                .compose(HttpClientRequest::send)
                .map(response -> {
                    // This client receives only the head.
                    if (path.startsWith("/api/")) {
                        OpenApiResponses.check(
                                "HEAD", path, response.statusCode(), response.getHeader("Content-Type"), "");
                    }
                    return response;
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"/livez", "/api/v1/namespaces", "no-leading-slash"})
    void unread_responses_are_bounded_by_the_memory_limit(String path) throws Exception {
        account.setLimit(1 << 20);
        AtomicBoolean closed = new AtomicBoolean();
        join(get(path)).request().connection().closeHandler(ignored -> closed.set(true));

        for (int i = 0; !closed.get(); i++) {
            assertThat(i).as("open streams").isLessThan(1_000);
            join(get(path).otherwiseEmpty()); // The last request fails with the connection.
        }

        assertThat(account.rejections())
                .as("closed for its memory, not for being idle")
                .isPositive();
        Waiting.until("the memory is released", () -> account.used() < 20_000);
    }

    @Test
    void cancelling_many_requests_keeps_the_connection_and_releases_their_memory() throws Exception {
        HttpConnection connection = join(get("/livez")).request().connection();

        for (int i = 0; i < 500; i++) {
            join(join(get("/livez")).request().cancel());
        }

        assertThat(join(get("/livez")).request().connection()).isSameAs(connection);
        Waiting.until("the memory is released", () -> account.used() < 20_000);
    }
}
