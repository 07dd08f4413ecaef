package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.latchkey.server.api.locks.LockList;
import io.latchkey.server.http.support.JsonEncoder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs {@code latchkey locks --watch} against a stub server that records its requests. */
class LocksWatchTest {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final AtomicInteger holders = new AtomicInteger();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/api/v1/locks", this::respond);
        server.createContext("/api/v1/locks/events", this::stream);
        server.start();
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        LockList.Lock lock = new LockList.Lock("/locks/a", "holder " + holders, "LOCK", 0, List.of(), 0, List.of());
        byte[] body = JsonEncoder.encode(new LockList(1, true, 1, 1, 0, 0, List.of(lock), null, null))
                .getBytes();
        requests.add("locks"); // before responding, because the next request may follow immediately
        exchange.sendResponseHeaders(200, body.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(body);
        }
    }

    private void stream(HttpExchange exchange) throws IOException {
        requests.add("events");
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = exchange.getResponseBody()) {
            while (true) {
                out.write(("event: " + events.take() + "\ndata: {}\n\n").getBytes(StandardCharsets.UTF_8));
                out.flush();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the test has finished
        }
    }

    private String nextRequest() throws InterruptedException {
        return String.valueOf(requests.poll(5, TimeUnit.MINUTES));
    }

    @Test
    void watch_fetches_the_locks_once_per_lock_event() throws Exception {
        StringWriter out = new StringWriter();
        String api = "http://127.0.0.1:" + server.getAddress().getPort();
        Thread command = new Thread(() -> CliRun.commandLine(InputStream.nullInputStream())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(new StringWriter()))
                .execute("locks", "--watch", "-o", "json", "--api", api));
        command.start();
        assertThat(nextRequest()).isEqualTo("locks");
        assertThat(nextRequest()).isEqualTo("events");
        for (int i = 1; i <= 3; i++) {
            holders.set(i);
            events.add("deadlocks");
            events.add("locks");
            assertThat(nextRequest()).isEqualTo("locks");
        }
        events.add("locks");
        assertThat(nextRequest()).isEqualTo("locks");
        command.interrupt();
        command.join();
        assertThat(requests).as("one request per event").isEmpty();
        assertThat(out.toString().lines())
                .as("only changes are printed")
                .hasSize(4)
                .last()
                .asString()
                .contains("holder 3");
    }
}
