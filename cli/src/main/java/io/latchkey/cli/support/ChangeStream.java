package io.latchkey.cli.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.latchkey.cli.support.ChangeStream.EventParser.Event;
import io.latchkey.server.api.problem.Problem;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Streams the changes of a namespace across reconnections and servers, without missing any. */
public final class ChangeStream {
    /** The server sends a heartbeat at least every 15 s. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(45);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
    private static final long PAUSE_MILLIS_MIN = 200;
    private static final long PAUSE_MILLIS_MAX = 5_000;

    /** The last event of a stream whose credential was revoked or has lost its permission. */
    private static final String ACCESS_DENIED = "refused";

    /** Starts the comment with which a connected server reports why it cannot send changes. */
    private static final String NOT_SERVING = ": waiting for ";

    /** Replaces the error of a stream that only has to continue with a new access token. */
    private static final String NEW_TOKEN = "";

    private final ApiAuthenticator authenticator;
    private final ApiTransport transport;
    private final String path;
    private final Consumer<String> notes;
    /** The last error of each server since the stream was interrupted. */
    private final Map<Integer, String> errors = new HashMap<>();
    /** Whether a server has accepted the request without serving it, so that only an event ID proves a recovery. */
    private boolean stalled;

    /** The token from the token file with which the current stream was opened. */
    private @Nullable ClientCredentials token;

    private String lastId = "";
    private int node;
    private long pauseMillis = PAUSE_MILLIS_MIN;
    private boolean everConnected;
    private final long beginNanos = System.nanoTime();
    private long initialRetryNanos;
    private Runnable onConnection = () -> {};

    /**
     * @param path the event stream's path under the API root
     * @param notes receives a message when the connection is lost and when it is restored
     */
    public ChangeStream(ApiClient client, String path, Consumer<String> notes) {
        this.authenticator = client.authenticator;
        this.transport = authenticator.transport();
        this.path = path;
        this.notes = notes;
    }

    /** Resumes after a previously seen event. */
    public void resumeAfter(String id) {
        lastId = id;
    }

    /** Sets how long to retry the first connection. By default, each server is tried once. */
    public void retryInitialConnectFor(Duration time) {
        initialRetryNanos = time.toNanos();
    }

    /** Runs a task as soon as no further change can be missed. */
    public void whenConnected(Runnable task) {
        onConnection = task;
    }

    /**
     * Delivers events until the consumer stops. Fails only if the first connection fails or the server reports that the
     * credential has been revoked. Later connections are retried indefinitely, also while they are denied.
     *
     * @param consumer receives the events in order, and returns false to stop
     */
    public void consume(Predicate<Event> consumer) throws InterruptedException {
        while (true) {
            String error;
            LineQueue lines = new LineQueue();
            try {
                connect(lines);
                error = read(lines, consumer);
                if (error == null) {
                    return;
                }
            } catch (ExecutionException | TimeoutException e) {
                boolean rejected = root(e) instanceof AuthenticationRequiredException;
                error = hasNewToken(rejected) ? NEW_TOKEN : unreachable(e);
            } finally {
                lines.cancel();
            }
            if (error.equals(NEW_TOKEN)) {
                continue;
            } else if (!error.equals(errors.put(node, error))) {
                notes.accept(error + "; retrying");
            }
            node = (node + 1) % transport.nodes.size();
            TimeUnit.MILLISECONDS.sleep(pauseMillis);
            pauseMillis = Math.min(PAUSE_MILLIS_MAX, pauseMillis * 2);
        }
    }

    private void connect(LineQueue lines) throws InterruptedException, ExecutionException, TimeoutException {
        URI requested = transport.nodes.get(node);
        token = authenticator.fileToken();
        HttpRequest.Builder request = authenticator.request(requested, path).setHeader("Accept", "text/event-stream");
        if (!lastId.isEmpty()) {
            request.header("Last-Event-ID", lastId);
        }
        CompletableFuture<Void> answered = new CompletableFuture<>();
        lines.exchange = Background.start("events", () -> {
            try {
                transport.http.send(request.build(), info -> receiver(requested, info, lines, answered));
                return true;
            } catch (IOException e) {
                return answered.completeExceptionally(e);
            }
        });
        try {
            answered.get(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (!everConnected
                    && root(e) instanceof CliException refused
                    && refused.exitCode() != ExitCode.UNAVAILABLE
                    && !(authenticator.needsNewToken(refused) && hasNewToken(true))) {
                throw refused;
            }
            throw e;
        }
        if (!everConnected) {
            errors.clear();
            onConnection.run();
        } else if (!stalled && !errors.isEmpty()) {
            reportRecovery();
        }
        everConnected = true;
    }

    private void reportRecovery() {
        stalled = false;
        errors.clear();
        notes.accept("reconnected to " + transport.nodes.get(node));
    }

    /** Routes a response body to the reader line by line, or to a failure if it is an error. */
    private static HttpResponse.BodySubscriber<Void> receiver(
            URI requested, HttpResponse.ResponseInfo head, LineQueue lines, CompletableFuture<Void> answered) {
        int status = head.statusCode();
        if (status == 200 && !ProxyResponseException.isPage(head.headers())) {
            answered.complete(null);
            return HttpResponse.BodySubscribers.fromLineSubscriber(lines);
        }
        return HttpResponse.BodySubscribers.mapping(
                HttpResponse.BodySubscribers.ofString(StandardCharsets.UTF_8), body -> {
                    throw ProblemResponses.toFailure(requested, status, ProblemResponses.parse(body));
                });
    }

    /** Delivers events. Returns why the stream ended, or null if the consumer stopped. */
    private @Nullable String read(LineQueue lines, Predicate<Event> consumer) throws InterruptedException {
        EventParser parser = new EventParser();
        long lastLineNanos = System.nanoTime();
        while (true) {
            if (parser.isResumable() && hasNewToken(false)) {
                return NEW_TOKEN;
            }
            LineQueue.Line next = lines.take(TokenFile.CHECK_INTERVAL);
            if (next == null && System.nanoTime() - lastLineNanos < IDLE_TIMEOUT.toNanos()) {
                continue;
            }
            String line = next == null ? null : next.text();
            if (line == null) {
                return "the event stream was closed or timed out";
            } else if (line.startsWith(NOT_SERVING)) {
                stalled = true;
                return transport.nodes.get(node) + " is" + line.substring(1);
            }
            Event event = parser.accept(line);
            lastId = parser.lastId().isEmpty() ? lastId : parser.lastId();
            if (event != null && event.type().equals(ACCESS_DENIED)) {
                return denial(content(event, Problem.class));
            } else if (event != null || !parser.lastId().isEmpty()) {
                pauseMillis = PAUSE_MILLIS_MIN;
                if (stalled) {
                    reportRecovery();
                }
            }
            if (event != null && !consumer.test(event)) {
                return null;
            }
            lastLineNanos = System.nanoTime();
        }
    }

    /** @param rejected whether a server has rejected the token of the current stream */
    private boolean hasNewToken(boolean rejected) throws InterruptedException {
        try {
            if (rejected) {
                return authenticator.replaceToken(token);
            }
            authenticator.refreshToken();
            return !Objects.equals(token, authenticator.fileToken());
        } catch (CliException e) {
            return false; // No server can verify the token now. The stream reports the outage.
        }
    }

    /** Describes a denial that a later connection may overcome. Throws for a revoked credential, which is final. */
    private String denial(Problem problem) throws InterruptedException {
        int status = problem.status();
        CliException failure = ProblemResponses.toFailure(transport.nodes.get(node), status, problem);
        InvalidationReason reason = InvalidationReason.of(problem.reason());
        boolean renewable = authenticator.needsNewToken(failure);
        if (renewable && hasNewToken(true)) {
            return NEW_TOKEN;
        } else if (status != 403
                && reason != InvalidationReason.AUTHENTICATION_ENABLED
                && !(renewable && reason == InvalidationReason.EXPIRED)) {
            throw failure;
        }
        return String.valueOf(failure.getMessage());
    }

    private String unreachable(Exception e) {
        URI requested = transport.nodes.get(node);
        Throwable cause = root(e);
        String error = switch (cause) {
            case ConnectException _ -> transport.cannotConnect(List.of(requested));
            case SSLHandshakeException untrusted -> ConnectionFailures.untrusted(requested, untrusted);
            case TimeoutException _, HttpTimeoutException _ -> requested + " is not responding";
            case ProxyResponseException page -> String.valueOf(page.getMessage());
            default -> requested + ": " + cause.getMessage();
        };
        boolean lastNode = node == transport.nodes.size() - 1;
        if (!everConnected && lastNode && System.nanoTime() - beginNanos >= initialRetryNanos) {
            throw new CliException(ExitCode.UNAVAILABLE, error);
        }
        return error;
    }

    private static Throwable root(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null
                && !(root instanceof ConnectException
                        || root instanceof SSLHandshakeException
                        || root instanceof CliException)) {
            root = root.getCause();
        }
        return root;
    }

    /** Returns the content of an event as its record. */
    public static <T extends Record> T content(Event event, Class<T> type) {
        try {
            return Json.bind(Json.parse(event.data()), type);
        } catch (JsonProcessingException e) {
            throw new CliException("the server sent an event that is not valid JSON");
        }
    }

    /**
     * Hands the lines of a response to the reading thread. At most {@link #BUFFERED_LINES_MAX} lines are buffered before reading
     * pauses.
     */
    private static final class LineQueue implements Flow.Subscriber<String> {
        /** @param text null at the end of the stream */
        record Line(@Nullable String text) {}

        private static final int BUFFERED_LINES_MAX = 64;

        private final BlockingQueue<Line> queue = new LinkedBlockingQueue<>(BUFFERED_LINES_MAX + 1);
        private volatile Flow.@Nullable Subscription subscription;
        private @Nullable Future<?> exchange;

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            this.subscription = subscription;
            subscription.request(BUFFERED_LINES_MAX);
        }

        @Override
        public void onNext(String line) {
            queue.add(new Line(line));
        }

        @Override
        public void onError(Throwable failure) {
            onComplete();
        }

        @Override
        public void onComplete() {
            queue.add(new Line(null));
        }

        /** Waits for the next line, or returns null on a timeout. */
        @Nullable
        Line take(Duration atMost) throws InterruptedException {
            Line next = queue.poll(atMost.toMillis(), TimeUnit.MILLISECONDS);
            Flow.Subscription current = subscription;
            if (next != null && current != null) {
                current.request(1);
            }
            return next;
        }

        /** Stops reading. */
        void cancel() {
            Flow.Subscription current = subscription;
            if (current != null) {
                current.cancel();
            }
            if (exchange != null) {
                exchange.cancel(true);
            }
        }
    }

    /** Assembles server-sent events from lines. */
    public static final class EventParser {
        /**
         * A server-sent event.
         *
         * @param id the ID to resume after, or empty if the stream has not sent one yet
         * @param type the event type
         * @param data the content
         */
        public record Event(String id, String type, String data) {}

        private static final int DATA_CHARACTERS_MAX = 16 * 1024 * 1024;

        private final StringBuilder data = new StringBuilder();
        private String id = "";
        private String lastId = "";
        private String type = "";
        private boolean any;
        private boolean resumable;

        /**
         * Accepts a line without its line feed.
         *
         * @return the completed event, or null
         */
        @Nullable
        public Event accept(String line) {
            if (line.isEmpty()) {
                return complete();
            }
            int colon = line.indexOf(':');
            String field = colon < 0 ? line : line.substring(0, colon);
            String value = colon < 0 ? "" : line.substring(line.startsWith(" ", colon + 1) ? colon + 2 : colon + 1);
            switch (field) {
                case "id" -> id = value;
                case "event" -> type = value;
                case "data" -> append(value);
                default -> {
                    // A comment, which has nothing before the colon, is a keep-alive. Other fields are unused.
                }
            }
            return null;
        }

        private void append(String value) {
            if (data.length() + value.length() > DATA_CHARACTERS_MAX) {
                throw new CliException("the server sent an event longer than " + DATA_CHARACTERS_MAX + " characters");
            }
            if (any) {
                data.append('\n');
            }
            data.append(value);
            any = true;
        }

        /**
         * Returns the ID to resume after. Servers also send IDs without events, so that a quiet stream does not need a
         * full reload.
         */
        public String lastId() {
            return lastId;
        }

        /**
         * Returns whether a new stream would neither miss nor repeat an event. Only the last event of a release has an
         * ID, and the stream of locks starts with an event.
         */
        boolean isResumable() {
            return resumable;
        }

        private @Nullable Event complete() {
            resumable = !id.equals(lastId) || (any ? type.equals("locks") : resumable);
            lastId = id;
            Event event = any ? new Event(id, type.isEmpty() ? "message" : type, data.toString()) : null;
            data.setLength(0);
            type = "";
            any = false;
            return event;
        }
    }
}
