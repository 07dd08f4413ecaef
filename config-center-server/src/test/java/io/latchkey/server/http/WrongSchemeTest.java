package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.security.tls.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Using http:// for https://, or the reverse, is reported to the client and in the log. */
class WrongSchemeTest {
    private static final String REQUEST =
            "PUT /api/v1/namespaces/a/keys/b HTTP/1.1\r\nHost: localhost\r\nContent-Length: 500000\r\n\r\n";

    @TempDir
    Path dir;

    private final LogCapture log = new LogCapture(HttpApi.SchemeMismatchResponder.class);

    @AfterEach
    void stop() {
        log.close();
    }

    private void awaitLine(String... parts) throws Exception {
        Waiting.until("the mismatch is logged", () -> !log.messages().isEmpty());
        assertThat(log.messages()).singleElement().asString().contains(parts);
    }

    @Test
    void plaintext_request_to_the_tls_port_gets_400_and_is_logged() throws Exception {
        try (HttpTestServer server = new HttpTestServer(
                        TestCertificate.create(dir, "server", "ip:127.0.0.1").forHttp());
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.getOutputStream().write(bytes(REQUEST));
            socket.getOutputStream()
                    .write(new byte[500_000]); // so that the body is incomplete when the response is sent
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(response)
                    .startsWith("HTTP/1.1 400 ")
                    .contains("Content-Type: application/problem+json\r\n", "urn:latchkey:problem:other-scheme")
                    .endsWith("\"detail\":\"this port requires TLS; use an https:// URL\"}");
            OpenApiResponses.check(
                    "PUT",
                    "/api/v1/namespaces/a/keys/b",
                    400,
                    "application/problem+json",
                    response.split("\r\n\r\n", 2)[1]);
            awaitLine("/127.0.0.1:", "plaintext request", "https://127.0.0.1:" + server.port());
        }
    }

    @Test
    void tls_handshake_on_the_plaintext_port_fails_and_is_logged() throws Exception {
        try (HttpTestServer server = new HttpTestServer();
                Socket socket = SSLContext.getDefault()
                        .getSocketFactory()
                        .createSocket(InetAddress.getLoopbackAddress(), server.port())) {
            assertThatThrownBy(((SSLSocket) socket)::startHandshake)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("SSL message");
            awaitLine("/127.0.0.1:", "attempted TLS", "http://127.0.0.1:" + server.port(), "http.tlsCertificate");
        }
    }
}
