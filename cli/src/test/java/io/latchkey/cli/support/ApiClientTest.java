package io.latchkey.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.latchkey.cli.cluster.BackupCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests failover between servers and the reporting of connection errors. */
class ApiClientTest {
    private static final int DISCONNECT = 0;

    private final AtomicInteger requestCount = new AtomicInteger();
    private HttpServer failing;
    private HttpServer healthy;
    private volatile int status;
    private volatile String responseBody =
            "{\"type\": \"urn:latchkey:problem:any\", \"title\": \"\", \"status\": 0, \"detail\": \"not now\"}";

    @BeforeEach
    void start() throws IOException {
        failing = startStub();
        failing.createContext("/", exchange -> {
            requestCount.incrementAndGet();
            if (status != DISCONNECT) {
                byte[] problem = responseBody.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(status, problem.length);
                exchange.getResponseBody().write(problem);
            }
            exchange.close();
        });
        healthy = startStub();
        healthy.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
    }

    private static HttpServer startStub() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        return server;
    }

    @AfterEach
    void stop() {
        failing.stop(0);
        healthy.stop(0);
    }

    private static URI uri(HttpServer server) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private ApiClient client() {
        return new ApiClient(List.of(uri(failing), uri(healthy)));
    }

    @Test
    void read_fails_over_to_the_next_server_on_503_or_connection_loss() throws InterruptedException {
        for (int fault : new int[] {503, DISCONNECT}) {
            status = fault;
            assertThat(client().get("/locks", NoContent.class)).isNotNull();
        }
        assertThat(requestCount.get()).isGreaterThanOrEqualTo(2);
        assertThatThrownBy(() -> new ApiClient(List.of(uri(failing))).get("/locks", NoContent.class))
                .hasMessageContaining("was lost");
    }

    @Test
    void tls_port_that_disconnects_may_be_the_client_port() {
        IOException silent = new IOException("HTTP/1.1 header parser received no bytes");
        assertThat(ConnectionFailures.schemeMismatch(URI.create("https://a.example:2281"), silent))
                .isEqualTo("; check that this is the HTTP port, not the client port");
    }

    /** A TLS port disconnects a plaintext client, and a plaintext port sends a TLS client an invalid handshake. */
    @Test
    void tls_and_plaintext_mismatch_suggests_the_other_scheme() throws IOException {
        status = DISCONNECT;
        assertThatThrownBy(() -> new ApiClient(List.of(uri(failing))).get("/locks", NoContent.class))
                .hasMessageEndingWith("; check that this is the HTTP port, and use https:// if it has TLS enabled");
        try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Thread(() -> respondInPlaintext(plain)).start();
            URI secure = URI.create("https://127.0.0.1:" + plain.getLocalPort());
            assertThatThrownBy(() -> new ApiClient(List.of(secure)).get("/locks", NoContent.class))
                    .hasMessageEndingWith("; this port does not use TLS, so use http://" + secure.getAuthority());
        }
    }

    /** The server is treated as unreachable, because the next URL may have the correct scheme. */
    @Test
    void tls_required_response_fails_over_or_is_reported_as_unavailable() throws InterruptedException {
        status = 400;
        responseBody =
                "{\"type\": \"urn:latchkey:problem:other-scheme\", \"title\": \"\", \"status\": 0, \"detail\": \"this port requires TLS\"}";
        assertThat(client().get("/locks", NoContent.class)).isNotNull();
        assertThatThrownBy(() -> new ApiClient(List.of(uri(failing))).get("/locks", NoContent.class))
                .hasMessage(uri(failing) + ": this port requires TLS")
                .extracting(failure -> ((CliException) failure).exitCode())
                .isEqualTo(ExitCode.UNAVAILABLE);
    }

    /** The label is too long for DNS, so no query is sent. */
    @Test
    void unresolvable_host_is_reported_as_a_resolution_failure() {
        URI nowhere = URI.create("http://" + "x".repeat(64) + ".invalid:8080");
        assertThatThrownBy(() -> new ApiClient(List.of(nowhere)).get("/locks", NoContent.class))
                .hasMessage("cannot resolve host " + nowhere.getHost() + " of " + nowhere);
    }

    /** Sends a plaintext 400 response on every connection, because the client may reconnect. */
    private static void respondInPlaintext(ServerSocket port) {
        List<Socket> sockets = new ArrayList<>(); // kept open, because closing could discard the response
        try {
            while (!port.isClosed()) {
                Socket socket = port.accept();
                sockets.add(socket);
                socket.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            if (!port.isClosed()) {
                throw new UncheckedIOException(e);
            }
        } finally {
            sockets.forEach(ApiClientTest::close);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** On Linux, every write to /dev/full fails as on a full disk. */
    @Test
    void full_disk_is_reported_as_a_write_error_not_a_connection_error() {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.exists(full));
        ApiClient saving = new ApiClient(List.of(uri(healthy)))
                .withExchange(new BackupCommand.Download(full, () -> Files.newOutputStream(full), progress -> {}));
        assertThatThrownBy(() -> saving.get("/cluster/backup", NoContent.class))
                .hasMessageStartingWith("cannot write /dev/full: No space left");
    }

    @Test
    void client_error_response_is_returned_without_failover() {
        status = 404;
        assertThatThrownBy(() -> client().get("/locks", NoContent.class)).hasMessage("not now");
    }

    private void respondWithProblem(int code, String type) {
        status = code;
        responseBody = "{\"type\": \"urn:latchkey:problem:" + type
                + "\", \"title\": \"\", \"status\": 0, \"detail\": \"not now\"}";
    }

    @ParameterizedTest
    @CsvSource({"503, read-only", "503, not-serving", "503, overloaded", "401, admin-key-required"})
    void declined_write_fails_over_and_later_requests_stay_on_that_server(int code, String type) throws Exception {
        respondWithProblem(code, type);
        ApiClient client = client();
        assertThat(client.sendBytes(
                        "DELETE", "/config/a/b", Map.of("Authorization", "Bearer token"), null, NoContent.class))
                .isNotNull();
        assertThat(client.get("/config/a/b", NoContent.class)).isNotNull();
        assertThat(requestCount.get()).isEqualTo(1);
    }

    @Test
    void write_tries_each_server_once_if_all_are_read_only() {
        respondWithProblem(503, "read-only");
        ApiClient client = new ApiClient(List.of(uri(failing), uri(failing).resolve("/other")));
        assertThatThrownBy(() -> client.sendBytes("DELETE", "/config/a/b", Map.of(), null, NoContent.class))
                .hasMessage("not now");
        assertThat(requestCount.get()).isEqualTo(2);
    }

    @Test
    void write_waits_for_a_leader_election() throws InterruptedException {
        respondWithProblem(503, "not-serving");
        ApiClient client =
                new ApiClient(List.of(uri(failing)), null, CredentialSources.only(null), headers -> status = 200);
        client.sendBytes("DELETE", "/config/a/b", Map.of(), null, NoContent.class);
        assertThat(requestCount.get()).isEqualTo(2);
    }

    @Test
    void write_with_an_unknown_outcome_is_not_retried() {
        status = DISCONNECT;
        assertThatThrownBy(() -> client().sendBytes("DELETE", "/config/a/b", Map.of(), null, NoContent.class))
                .hasMessageContaining("may have been applied");
        assertThat(requestCount.get()).isEqualTo(1);
        status = 503;
        assertThatThrownBy(() -> client().sendBytes("DELETE", "/config/a/b", Map.of(), null, NoContent.class))
                .hasMessage("not now");
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 403, 404, 409, 413, 502, 503, 504})
    void error_page_is_attributed_to_the_proxy_and_its_url_is_tried_last(int code) throws InterruptedException {
        status = code;
        for (String page : List.of("<html>", " ", code == 200 ? "ok" : "{\"detail\": \"no route\"}")) {
            responseBody = page;
            ApiClient client = client();
            assertThatThrownBy(() -> client.sendBytes("DELETE", "/config/a/b", Map.of(), null, NoContent.class))
                    .hasMessageContaining("HTTP " + code + " from a proxy")
                    .hasMessageContaining(code >= 500 ? "may have been applied" : "the proxy's")
                    .extracting(failure -> ((CliException) failure).exitCode())
                    .isEqualTo(code >= 500 ? ExitCode.UNAVAILABLE : ExitCode.FAILED);
            assertThat(client.sendBytes("DELETE", "/config/a/b", Map.of(), null, NoContent.class))
                    .isNotNull();
            assertThat(client().get("/locks", NoContent.class)).isNotNull();
        }
    }

    @Test
    void timeout_leaves_time_to_upload_a_large_body() throws InterruptedException {
        new ApiClient(List.of(uri(healthy)))
                .withExchange((http, request, wait) -> {
                    assertThat(wait.toSeconds()).as("4 MB at 1 Mbit/s").isGreaterThan(32);
                    return ApiTransport.AS_TEXT.send(http, request.GET(), wait);
                })
                .sendBytes("POST", "/namespaces/a/releases", Map.of(), new byte[4_000_000], NoContent.class);
    }

    @Test
    @Timeout(30)
    void read_fails_over_if_the_response_body_stalls() throws InterruptedException {
        failing.createContext("/api/v1/locks", exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });
        ApiClient impatient = client().withExchange((http, request, wait) -> ApiTransport.AS_TEXT.send(
                http,
                request,
                request.build().uri().getPort() == uri(failing).getPort() ? Duration.ofSeconds(1) : wait));
        assertThat(impatient.get("/locks", NoContent.class)).isNotNull();
    }
}
