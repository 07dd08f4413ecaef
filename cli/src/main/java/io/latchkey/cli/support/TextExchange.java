package io.latchkey.cli.support;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Receives a UTF-8 response, and fails if its body stalls. A request's own timeout ends with the response headers. */
public final class TextExchange {
    private TextExchange() {}

    /**
     * Sends a request.
     *
     * @param wait the timeout for the headers, and the interval in which the body must grow
     */
    public static HttpResponse<String> send(HttpClient http, HttpRequest.Builder request, Duration wait)
            throws IOException, InterruptedException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Future<HttpResponse<String>> response = HttpClients.send(
                http,
                request.timeout(wait).build(),
                head -> BodySubscribers.mapping(
                        BodySubscribers.ofByteArrayConsumer(part -> part.ifPresent(body::writeBytes)),
                        complete -> body.toString(StandardCharsets.UTF_8)));
        // The first interval is left to the request's timeout, which reports whether the server was reached.
        int received = -1;
        while (true) {
            try {
                return response.get(wait.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (body.size() == received) {
                    response.cancel(true);
                    throw new HttpTimeoutException("the response stalled for " + wait.toSeconds() + " s");
                }
                received = body.size();
            } catch (InterruptedException e) {
                response.cancel(true);
                throw e;
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
            }
        }
    }
}
