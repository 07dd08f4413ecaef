package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code latchkey locks --watch} against a node that counts what it is asked. */
class LocksWatchTest {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final BlockingQueue<String> asked = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final AtomicInteger holders = new AtomicInteger();
    private HttpServer node;

    @BeforeEach
    void start() throws IOException {
        node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.setExecutor(threads);
        node.createContext("/api/v1/locks", this::answer);
        node.createContext("/api/v1/locks/events", this::stream);
        node.start();
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        node.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        byte[] body = ("{\"locks\":[{\"name\":\"holder " + holders + "\"}]}").getBytes(StandardCharsets.UTF_8);
        asked.add("locks"); // before the answer, since the next request may follow at once
        exchange.sendResponseHeaders(200, body.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(body);
        }
    }

    private void stream(HttpExchange exchange) throws IOException {
        asked.add("events");
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = exchange.getResponseBody()) {
            while (true) {
                out.write(("event: " + events.take() + "\ndata: {}\n\n").getBytes(StandardCharsets.UTF_8));
                out.flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the end
        }
    }

    private String next() throws InterruptedException {
        return String.valueOf(asked.poll(5, TimeUnit.MINUTES));
    }

    @Test
    void a_node_is_asked_when_it_says_that_locks_have_changed() throws Exception {
        StringWriter said = new StringWriter();
        String api = "http://127.0.0.1:" + node.getAddress().getPort();
        Thread command = new Thread(() -> CliRun.commandLine(InputStream.nullInputStream())
                .setOut(new PrintWriter(said, true))
                .setErr(new PrintWriter(new StringWriter()))
                .execute("locks", "--watch", "-o", "json", "--api", api));
        command.start();
        assertThat(next()).isEqualTo("locks");
        assertThat(next()).isEqualTo("events");
        for (int i = 1; i <= 3; i++) {
            holders.set(i);
            events.add("deadlocks");
            events.add("locks");
            assertThat(next()).isEqualTo("locks");
        }
        events.add("locks");
        assertThat(next()).isEqualTo("locks");
        command.interrupt();
        command.join();
        assertThat(asked).as("once for each event").isEmpty();
        assertThat(said.toString().lines())
                .as("only what is new")
                .hasSize(4)
                .last()
                .asString()
                .contains("holder 3");
    }
}
