package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Health checks and proxies routinely reset their connections. */
@Tag("e2e")
class ResetConnectionsIT {
    private static final String HEADERS = " HTTP/1.1\r\nHost: localhost\r\n";
    private static final List<String> REQUESTS = List.of(
            "GET /readyz" + HEADERS + "\r\n",
            "GET /" + HEADERS + "\r\n",
            "GET /api/v1/namespaces/shop/events" + HEADERS + "\r\n",
            "PUT /api/v1/namespaces/shop/keys/a" + HEADERS
                    + "Content-Type: text/plain\r\nContent-Length: 9\r\nExpect: 100-continue\r\n\r\n");
    private static final List<String> INCOMPLETE_REQUESTS = List.of(
            "GET /rea",
            "PUT /api/v1/namespaces/shop/keys/a" + HEADERS + "Content-Type: text/plain\r\nContent-Length: 9\r\n\r\nab");

    private static Socket resetOnClose(int port, String request) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoLinger(true, 0);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    @Test
    void a_reset_before_the_accept_or_during_a_request_is_not_an_error(@TempDir Path dir) throws Exception {
        try (Cluster cluster = Cluster.started(dir, 1)) {
            List<String> put = List.of("put", "shop/a", "1", "--api", cluster.api(1));
            assertThat(CommandResult.inProcess(put).exitCode()).isZero();
            Program server = cluster.program(1);
            server.freeze();
            resetOnClose(cluster.clientPort(1), "ruok").close();
            for (String request : REQUESTS) {
                resetOnClose(cluster.httpPort(1), request).close();
            }
            server.thaw();
            for (String request : INCOMPLETE_REQUESTS) {
                try (Socket socket = resetOnClose(cluster.httpPort(1), request)) {
                    assertThat(CommandResult.inProcess(put).exitCode()).isZero(); // The server has read the fragment.
                    assertThat(socket.getInputStream().available()).isZero();
                }
            }
            for (String request : REQUESTS) {
                try (Socket socket = resetOnClose(cluster.httpPort(1), request)) {
                    assertThat(socket.getInputStream().read()).isEqualTo('H');
                }
            }
            assertThat(CommandResult.inProcess(put).exitCode()).isZero();
            server.terminate();
            server.awaitExit();
            assertThat(server.output()).doesNotContain("Exception", "ERROR");
        }
    }
}
