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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which node is asked when one can't answer. */
class ApiClientTest {
    private static final int HANGS_UP = 0;

    private final AtomicInteger asked = new AtomicInteger();
    private HttpServer troubled;
    private HttpServer healthy;
    private volatile int status;
    private volatile String answer = "{\"detail\": \"not now\"}";

    @BeforeEach
    void start() throws IOException {
        troubled = node();
        troubled.createContext("/", exchange -> {
            asked.incrementAndGet();
            if (status != HANGS_UP) {
                byte[] problem = answer.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(status, problem.length);
                exchange.getResponseBody().write(problem);
            }
            exchange.close();
        });
        healthy = node();
        healthy.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
    }

    private static HttpServer node() throws IOException {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.start();
        return node;
    }

    @AfterEach
    void stop() {
        troubled.stop(0);
        healthy.stop(0);
    }

    private static URI uri(HttpServer node) {
        return URI.create("http://127.0.0.1:" + node.getAddress().getPort());
    }

    private ApiClient client() {
        return new ApiClient(List.of(uri(troubled), uri(healthy)));
    }

    @Test
    void a_question_goes_to_the_next_node_if_one_does_not_answer_or_can_not() throws InterruptedException {
        for (int trouble : new int[] {503, HANGS_UP}) {
            status = trouble;
            assertThat(client().get("/locks")).isEmpty();
        }
        assertThat(asked.get()).isGreaterThanOrEqualTo(2);
        assertThatThrownBy(() -> new ApiClient(List.of(uri(troubled))).get("/locks"))
                .hasMessageContaining("was lost");
    }

    /** A port with TLS hangs up on who speaks without, and the other way round the answer is no TLS. */
    @Test
    void who_takes_one_kind_of_port_for_the_other_is_told() throws IOException {
        status = HANGS_UP;
        assertThatThrownBy(() -> new ApiClient(List.of(uri(troubled))).get("/locks"))
                .hasMessageEndingWith("; check that this is the HTTP port, and use https:// if it has TLS enabled");
        try (ServerSocket plain = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Thread(() -> refuse(plain)).start();
            URI secure = URI.create("https://127.0.0.1:" + plain.getLocalPort());
            assertThatThrownBy(() -> new ApiClient(List.of(secure)).get("/locks"))
                    .hasMessageEndingWith("; this port does not use TLS, so use http://" + secure.getAuthority());
        }
    }

    /** As if it were not there: another may be named rightly. */
    @Test
    void a_node_that_speaks_tls_and_was_asked_without_says_so() throws InterruptedException {
        status = 400;
        answer = "{\"type\": \"urn:latchkey:problem:other-scheme\", \"detail\": \"this port requires TLS\"}";
        assertThat(client().get("/locks")).isEmpty();
        assertThatThrownBy(() -> new ApiClient(List.of(uri(troubled))).get("/locks"))
                .hasMessage(uri(troubled) + ": this port requires TLS")
                .extracting(failure -> ((CliException) failure).exitCode())
                .isEqualTo(ExitCode.UNAVAILABLE);
    }

    /** No part of a name is that long, so nobody is asked for it. */
    @Test
    void a_host_that_nobody_knows_is_not_one_where_nothing_listens() {
        URI nowhere = URI.create("http://" + "x".repeat(64) + ".invalid:8080");
        assertThatThrownBy(() -> new ApiClient(List.of(nowhere)).get("/locks"))
                .hasMessage("cannot resolve host " + nowhere.getHost() + " of " + nowhere);
    }

    /** Says in clear text that it wants none of it, to each who comes: the client may come again. */
    private static void refuse(ServerSocket port) {
        List<Socket> callers = new ArrayList<>(); // open until the end: closing could take back what was said
        try {
            while (!port.isClosed()) {
                Socket caller = port.accept();
                callers.add(caller);
                caller.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            if (!port.isClosed()) {
                throw new UncheckedIOException(e);
            }
        } finally {
            callers.forEach(ApiClientTest::close);
        }
    }

    private static void close(Socket caller) {
        try {
            caller.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Linux has a file for it that is always full. */
    @Test
    void a_full_disk_is_no_fault_of_the_connection() {
        Path full = Path.of("/dev/full");
        assumeTrue(Files.exists(full));
        ApiClient saving = new ApiClient(List.of(uri(healthy)))
                .withExchange(new BackupCommand.Download(full, () -> Files.newOutputStream(full), progress -> {}));
        assertThatThrownBy(() -> saving.get("/cluster/backup"))
                .hasMessageStartingWith("cannot write /dev/full: No space left");
    }

    @Test
    void a_refusal_is_an_answer() {
        status = 404;
        assertThatThrownBy(() -> client().get("/locks")).hasMessage("not now");
    }

    @Test
    void a_change_that_may_have_been_made_is_not_made_again() {
        status = HANGS_UP;
        assertThatThrownBy(() -> client().send("DELETE", "/config/a/b", Map.of(), null))
                .hasMessageContaining("may have been applied");
        assertThat(asked.get()).isEqualTo(1);
        status = 503;
        assertThatThrownBy(() -> client().send("DELETE", "/config/a/b", Map.of(), null))
                .hasMessage("not now");
    }
}
