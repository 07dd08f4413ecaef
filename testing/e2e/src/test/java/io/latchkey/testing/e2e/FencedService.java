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
 * A service that keeps a text for each lock and does nothing for former holders. Reading wants no token, but one that
 * is shown is fenced.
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
        server.createContext("/", this::answer);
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

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Text text = of(exchange.getRequestURI().getPath().substring(1));
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            @Nullable String token = exchange.getRequestHeaders().getFirst(TOKEN);
            int status = OK;
            String answer;
            try {
                if (exchange.getRequestMethod().equals("PUT")) {
                    answer = text.fenced.use(FencingToken.parse(token), t -> t.getAndSet(body));
                } else if (token != null) {
                    answer = text.fenced.use(FencingToken.parse(token), AtomicReference::get);
                } else {
                    answer = text.text.get();
                }
            } catch (StaleTokenException e) {
                status = CONFLICT;
                answer = e.getMessage();
            }
            byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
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
