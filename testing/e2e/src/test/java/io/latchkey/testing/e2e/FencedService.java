package io.latchkey.testing.e2e;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.latchkey.client.FencedResource;
import io.latchkey.client.FencingToken;
import io.latchkey.client.StaleTokenException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A service that stores a text for each lock and rejects former lock holders. A read needs no fencing token, but is
 * fenced if it has one.
 */
final class FencedService implements AutoCloseable {
    static final String TOKEN = "Fencing-Token";
    static final int OK = 200;
    static final int CONFLICT = 409;
    private static final int THREADS = 4;

    private record Text(AtomicReference<String> text, FencedResource<AtomicReference<String>> fenced) {
        static Text empty(String lock) {
            AtomicReference<String> text = new AtomicReference<>("");
            return new Text(text, new FencedResource<>(lock, text));
        }
    }

    private final Map<String, Text> texts = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final HttpServer server;

    FencedService() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", this::respond);
        server.start();
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    String text(String lock) {
        return of(lock).text.get();
    }

    private Text of(String lock) {
        return texts.computeIfAbsent(lock, Text::empty);
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            Text text = of(exchange.getRequestURI().getPath().substring(1));
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            @Nullable String token = exchange.getRequestHeaders().getFirst(TOKEN);
            int status = OK;
            String response;
            try {
                if (exchange.getRequestMethod().equals("PUT")) {
                    response = text.fenced.use(FencingToken.parse(token), t -> t.getAndSet(body));
                } else if (token != null) {
                    response = text.fenced.use(FencingToken.parse(token), AtomicReference::get);
                } else {
                    response = text.text.get();
                }
            } catch (StaleTokenException e) {
                status = CONFLICT;
                response = e.getMessage();
            }
            byte[] bytes = response.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown();
    }
}
