package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.bytes;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.support.HttpLimits;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.security.tls.TestCertificate;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many event streams and requests on one connection. */
@Tag("e2e")
class Http2Test {
    private static final String EVENTS = "/api/v1/namespaces/app/events";
    private static final int STREAMS_MAX = 12;
    private static final int CONNECTIONS_MAX = STREAMS_MAX + 1;

    private static TestCertificate certificate;

    private StandaloneHttpServer server;

    @BeforeAll
    static void createCertificate(@TempDir Path dir) throws Exception {
        certificate = TestCertificate.create(dir, "server", "ip:127.0.0.1");
    }

    @BeforeEach
    void start() throws Exception {
        server = serve(CONNECTIONS_MAX);
        server.namespace("app");
    }

    private static StandaloneHttpServer serve(int connectionsMax) throws Exception {
        HttpLimits limits = new HttpLimits(connectionsMax, STREAMS_MAX, 5_000, 600_000, 300_000, 1_000_000, 64 << 20);
        ServerTls tls = ServerTls.load(new ServerTls.Config(certificate.inPem(), null, ClientAuth.NONE));
        StandaloneHttpServer started = new StandaloneHttpServer(
                StandaloneHttpServer.DEFAULT_CONFIG.withLimits(limits).withTls(tls), ScriptedEngine.serving());
        started.useTls(certificate);
        return started;
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void one_connection_carries_the_maximum_number_of_event_streams() throws IOException {
        assertThat(server.get("/livez").version()).isEqualTo(HttpClient.Version.HTTP_2);
        List<Socket> others = new ArrayList<>();
        List<EventStreamReader> streams = new ArrayList<>();
        try {
            while (others.size() < CONNECTIONS_MAX - 1) {
                others.add(connected());
            }
            while (streams.size() < STREAMS_MAX) {
                streams.add(EventStreamReader.open(server, "app", ""));
            }
            server.publish("app", "key", "to all");
            for (EventStreamReader stream : streams) {
                assertThat(stream.next().data().getString("value")).isEqualTo("to all");
            }
            assertThat(server.get(EVENTS).statusCode()).isEqualTo(503);
            streams.remove(0).close();
            streams.add(openAgain());
        } finally {
            streams.forEach(EventStreamReader::close);
            for (Socket socket : others) {
                socket.close();
            }
        }
    }

    /** Occupies one connection. */
    private Socket connected() throws IOException {
        Socket socket = server.client().sslContext().getSocketFactory().createSocket("127.0.0.1", server.port());
        socket.getOutputStream().write(bytes("GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n"));
        assertThat(socket.getInputStream().read()).isEqualTo('H');
        return socket;
    }

    /** Retries, because the server may detect the end of another stream a moment later. */
    private EventStreamReader openAgain() {
        while (true) {
            try {
                return EventStreamReader.open(server, "app", "");
            } catch (AssertionError stillFull) {
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    @Test
    void cross_origin_write_over_http2_gets_403() {
        String key = "/api/v1/namespaces/app/keys/guarded";
        assertThat(server.put(key, "x", "Origin", "https://127.0.0.1:" + server.port())
                        .statusCode())
                .isEqualTo(201);
        assertThat(server.put(key, "x", "Origin", "http://evil.example").statusCode())
                .isEqualTo(403);
    }

    @Test
    void concurrent_requests_are_bounded_by_the_connection_limit() throws Exception {
        server.close();
        server = serve(3);
        try (EventStreamReader one = EventStreamReader.open(server, "app", "");
                EventStreamReader two = EventStreamReader.open(server, "app", "");
                EventStreamReader three = EventStreamReader.open(server, "app", "")) {
            assertThat(server.get("/livez").statusCode())
                    .as("health checks use the reserve")
                    .isEqualTo(200);
            HttpResponse<String> more = server.get("/api/v1/namespaces");
            assertProblem(more, 503, "overloaded", "3 concurrent requests");
        }
        int status = 503;
        while (status == 503) { // until the server detects that the streams have ended
            status = server.get("/api/v1/namespaces").statusCode();
        }
        assertThat(status).isEqualTo(200);
    }

    /** A slow reader costs the server no more than over HTTP/1.1. */
    @Test
    void slow_reader_gets_coalesced_events_that_end_with_the_latest_value() throws Exception {
        Vertx vertx = Vertx.vertx();
        HttpClientOptions options = new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setSsl(true)
                .setUseAlpn(true)
                .setTrustOptions(new PemTrustOptions()
                        .addCertPath(certificate.certificate().toString()));
        HttpClientAgent client = vertx.createHttpClient(options); // closes itself once it is unreferenced
        try {
            HttpClientResponse stream = client.request(HttpMethod.GET, server.port(), "127.0.0.1", EVENTS)
                    .compose(HttpClientRequest::send)
                    .onSuccess(HttpClientResponse::pause)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            assertThat(stream.version()).isEqualTo(HttpVersion.HTTP_2);
            OpenApiResponses.check("GET", EVENTS, stream.statusCode(), stream.getHeader("Content-Type"), "");
            String filler = "x".repeat(900_000);
            for (int i = 0; i < 20; i++) {
                server.publish("app", "big" + i % 3, filler + i);
            }
            server.publish("app", "end", "the end");
            AtomicLong total = new AtomicLong();
            CompletableFuture<Void> end = new CompletableFuture<>();
            stream.handler(chunk -> {
                total.addAndGet(chunk.length());
                if (chunk.toString().contains("the end")) {
                    end.complete(null);
                }
            });
            stream.resume();
            end.get(HttpTestServer.REQUEST_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            assertThat(total.get()).isLessThan(9_000_000);
        } finally {
            client.close().toCompletionStage().toCompletableFuture().join();
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }
}
