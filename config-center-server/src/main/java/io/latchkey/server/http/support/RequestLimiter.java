package io.latchkey.server.http.support;

import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.common.ClientShares;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.common.Reservation;
import io.latchkey.server.security.authz.Identity;
import io.vertx.core.Context;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Admits the HTTP requests of one event loop and charges their memory until they are answered. With HTTP/2, one
 * connection can have any number of requests in progress, and each stays charged until its stream is closed.
 *
 * <p>While the port is nearly full, the credential that {@linkplain ClientShares#isCause has filled it} can neither start
 * to wait nor keep an idle connection. Above the limits, all credentials share a bounded overflow, in which waiting
 * requests and that credential have lower bounds.
 */
public final class RequestLimiter {
    /** The fixed cost of a request covers a body up to this length, such as that of a lock request. */
    private static final int SMALL_BODY_BYTES = 512;

    /** With its copies, a body of this length covers what Vert.x buffers for a paused request. */
    private static final int PAUSED_BODY_BYTES = 64 << 10;

    /** What a small body can expand to. */
    private static final int SMALL_RETAINED_BYTES = 32 << 10;

    /** The URI is stored as text, as decoded parameters and as what an endpoint derives from them. */
    private static final int URI_COPIES = 6;

    private static final int FIELD_BYTES = 96;
    private static final int CONGESTION_WAIT_MS_MAX = 1_000;

    /** A connection with at most this many unread rejections is not the cause of a memory shortage. */
    private static final int UNADMITTED_STREAMS_TOLERATED = 100;

    /** Unread rejections may exceed the memory limit by the limit divided by this. */
    private static final int OVERDRAFT_PARTS = 8;

    /** Leaves a part of the reserved connections for essential requests. */
    private static final int OVERFLOW_MAX = ConnectionGate.RESERVE * 3 / 4;

    private static final int OVERFLOW_WAITING_MAX = ConnectionGate.RESERVE / 2;
    private static final int OVERFLOW_OF_CAUSE_MAX = ConnectionGate.RESERVE / 4;

    /** The overflow is not charged to an account. */
    private static final int OVERFLOW_HEAD_BYTES_MAX = 24 << 10;

    private final HttpLoopContext loop;
    private final @Nullable AcceptedConnections accepted;
    private final HttpLimits limits;
    private final HttpUsage usage;
    private final MemoryLedger ledger;
    private final PendingOutput output;
    private final List<Endpoint> essential;

    public RequestLimiter(HttpLoopContext loop, PendingOutput output, List<Endpoint> endpoints) {
        this.loop = loop;
        this.accepted = AcceptedConnections.of(loop.view().vertx());
        this.limits = loop.config().limits();
        this.usage = loop.dependencies().usage();
        this.ledger = loop.dependencies().ledger();
        this.output = output;
        this.essential = endpoints.stream().filter(Endpoint::essential).toList();
    }

    /** Covers the HTTP/2 requests that the router rejects as malformed, which never reach {@link #enter}. */
    public void beforeRouting(HttpServerRequest request) {
        if (request.version() == HttpVersion.HTTP_2) {
            new InFlightRequest(request, ConnectionSlot.of(request.connection())).observeResponse();
        }
    }

    /** Passes a request to the next handler, or rejects it with status 503. */
    public void enter(RoutingContext context) {
        HttpServerRequest request = context.request();
        ConnectionSlot slot = ConnectionSlot.of(request.connection());
        InFlightRequest visit = new InFlightRequest(request, slot);
        context.put(InFlightRequest.NAME, visit);
        visit.observeResponse();
        if (slot != null) {
            slot.headDecoded();
        }
        if (slot != null && slot.isCongested() && request.version() != HttpVersion.HTTP_2) {
            request.pause();
            awaitUncongested(context, visit, slot, 1);
        } else {
            admit(context, visit);
        }
    }

    /** A client that pipelines requests without reading the responses would otherwise queue output without a bound. */
    private void awaitUncongested(RoutingContext context, InFlightRequest visit, ConnectionSlot slot, long waitMs) {
        context.vertx().setTimer(waitMs, timer -> {
            if (slot.isCongested()) {
                awaitUncongested(context, visit, slot, Math.min(2 * waitMs, CONGESTION_WAIT_MS_MAX));
            } else if (!visit.over) {
                context.request().resume();
                admit(context, visit);
            }
        });
    }

    private void admit(RoutingContext context, InFlightRequest visit) {
        HttpServerRequest request = context.request();
        ConnectionSlot slot = visit.slot;
        if (usage.draining) {
            if (request.version() == HttpVersion.HTTP_2) { // Some clients fail their open streams at GOAWAY.
                Responses.fail(context, ProblemException.stopping());
                return;
            }
            // Proxies retry a refused connection on another server, but by default not a 503.
            context.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        }
        boolean inReserve = slot != null && !slot.isAdmitted();
        String rejection;
        if (inReserve) {
            rejection = "the server has reached its limit of HTTP connections (http.connectionsMax)";
        } else if (usage.requests.get() >= limits.connectionsMax()) {
            rejection =
                    "the limit of " + limits.connectionsMax() + " concurrent requests is reached (http.connectionsMax)";
        } else if (!visit.tryReserveHead()) {
            rejection = "the memory for HTTP requests is exhausted";
        } else {
            visit.count(usage.requests);
            context.next();
            return;
        }
        if (inReserve && request.version() != HttpVersion.HTTP_2) {
            context.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        }
        if (usage.reserved.get() < ConnectionGate.RESERVE && isEssential(request)) {
            visit.count(usage.reserved);
        } else if (usage.overflow.get() < OVERFLOW_MAX
                && headBytes(request) <= OVERFLOW_HEAD_BYTES_MAX
                && !loop.policy(loop.view().tree()).isOpen()) {
            visit.count(usage.overflow);
            visit.exceededLimit = rejection;
        } else {
            Responses.fail(context, overloaded(rejection));
            return;
        }
        if (slot != null) {
            slot.serving = true;
            visit.onComplete.add(() -> slot.serving = visit.exceededLimit == null);
        }
        context.next();
    }

    private static ProblemException overloaded(String reason) {
        return ProblemException.overloaded(reason + "; nothing was changed, so retry later");
    }

    private boolean isNearlyFull() {
        return ClientShares.isNearlyFull(Math.max(usage.connections(), usage.requests.get()), limits.connectionsMax())
                || ledger.isNearlyFull(ledger.httpClients)
                || (accepted != null
                        && accepted.descriptors().isNearlyFull()
                        && ledger.isLargerPort(ledger.httpClients));
    }

    /** Charges a request and its connection to the caller, or responds with status 503. Without users, callers cannot be distinguished. */
    static void identify(RoutingContext context, AuthenticatedCaller caller) {
        if (caller.policy().isOpen()) {
            return;
        }
        try {
            visit(context)
                    .identify(
                            caller.identity().equals(Identity.NOBODY)
                                    ? caller.address() + " (" + caller.origin().channel() + ")"
                                    : caller.policy().label(caller.identity()));
        } catch (ProblemException overloaded) {
            Responses.fail(context, overloaded);
        }
    }

    /**
     * Charges a lock request to its credential until it is answered.
     *
     * @throws ProblemException if the remaining capacity is reserved for other credentials
     */
    public static void beginLockRequest(RoutingContext context, boolean nearLimit) {
        visit(context).chargeWait(nearLimit);
    }

    private boolean isEssential(HttpServerRequest request) {
        String path = String.valueOf(request.path());
        HttpMethod method = request.method().equals(HttpMethod.HEAD) ? HttpMethod.GET : request.method();
        return essential.stream().anyMatch(endpoint -> endpoint.method().equals(method) && endpoint.matches(path));
    }

    private static long headBytes(HttpServerRequest request) {
        String uri = request.uri();
        long bytes = MemoryBudget.HTTP_REQUEST_BYTES + (long) URI_COPIES * uri.length();
        for (int i = 0; i < uri.length(); i++) {
            char c = uri.charAt(i);
            bytes += c == '&' || c == ';' || c == '/' ? FIELD_BYTES : 0;
        }
        for (Map.Entry<String, String> header : request.headers()) {
            bytes += FIELD_BYTES
                    + header.getKey().length()
                    + 2L * header.getValue().length();
        }
        return bytes;
    }

    /**
     * Charges the body of a request before it is read.
     *
     * @param bytesMax the longest body that the endpoint accepts, which is assumed if the length is not declared
     * @throws ProblemException if the memory is not available
     */
    public static void expectBody(RoutingContext context, int bytesMax) {
        InFlightRequest visit = visit(context);
        long length = declaredBytes(context.request(), bytesMax);
        visit.expectBody(length, length);
        visit.bodyReader = context.vertx().getOrCreateContext();
    }

    /**
     * Charges the part of the body that can arrive while the request is paused, until {@link #expectBody} is called.
     *
     * @throws ProblemException if the memory is not available
     */
    static void expectPause(RoutingContext context) {
        InFlightRequest visit = visit(context);
        long length = declaredBytes(context.request(), Integer.MAX_VALUE);
        visit.expectBody(length, Math.min(length, PAUSED_BODY_BYTES));
        visit.bodyReader = context.vertx().getOrCreateContext();
    }

    /** Reduces the charge to the actual length of the body, since the request may now wait for a long time. */
    public static void bodyRead(RoutingContext context) {
        visit(context).shrinkBody(Math.max(0, context.body().length()));
    }

    /**
     * Charges what a request retains in addition to its body until it is answered, such as its parsed JSON.
     *
     * @throws ProblemException if the memory is not available
     */
    public static void retain(RoutingContext context, long bytes) {
        if (bytes > SMALL_RETAINED_BYTES) {
            visit(context).retain(bytes);
        }
    }

    private static long declaredBytes(HttpServerRequest request, int bytesMax) {
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        if (length == null) {
            boolean hasBody = request.version() == HttpVersion.HTTP_2
                    ? !request.isEnded()
                    : request.headers().contains(HttpHeaders.TRANSFER_ENCODING);
            return hasBody ? bytesMax : 0;
        }
        try {
            long bytes = Long.parseLong(length);
            return bytes > bytesMax ? 0 : Math.max(0, bytes); // A longer body is rejected without being read.
        } catch (NumberFormatException e) {
            return bytesMax;
        }
    }

    /**
     * Counts a request as an event stream or long poll until it is answered.
     *
     * @throws ProblemException if too many requests are waiting, or the credential has been revoked
     */
    public static void beginWaiting(RoutingContext context) {
        RequestCredential.of(context).requireValid();
        bodyRead(context); // A waiting request does not retain its parsed body.
        visit(context).beginWaiting();
    }

    static boolean isWaiting(RoutingContext context) {
        return visit(context).waiting;
    }

    /** Creates the queue through which a large or streamed response body is sent. */
    public static ResponseQueue responseQueue(RoutingContext context) {
        return visit(context).responseQueue(context.response());
    }

    /**
     * Runs an action when the client can no longer receive the response. With HTTP/2 it also runs after each response;
     * with HTTP/1.1 only if the connection is lost before the response.
     */
    public static void onClose(RoutingContext context, Runnable action) {
        visit(context).onClose.add(action);
    }

    /** Runs an action once, when the response is complete or the client has disconnected. */
    public static void onComplete(RoutingContext context, Runnable action) {
        InFlightRequest visit = visit(context);
        if (visit.over) {
            action.run();
        } else {
            visit.onComplete.add(action);
        }
    }

    private static InFlightRequest visit(RoutingContext context) {
        return context.get(InFlightRequest.NAME);
    }

    /** One request, until it is answered or its client has disconnected. */
    private final class InFlightRequest {
        private static final String NAME = "visit";

        private final List<Runnable> onClose = new ArrayList<>(1);
        private final List<Runnable> onComplete = new ArrayList<>(2);
        private final HttpServerRequest request;
        private final @Nullable ConnectionSlot slot;
        private @Nullable Reservation head;
        private @Nullable Reservation body;
        private @Nullable Context bodyReader;
        private @Nullable String credential;

        /** Why the request is in the overflow, or null if it is not. */
        private @Nullable String exceededLimit;

        private long expectedLength;
        private boolean waiting;
        private boolean over;

        InFlightRequest(HttpServerRequest request, @Nullable ConnectionSlot slot) {
            this.request = request;
            this.slot = slot;
        }

        /** Replaces any earlier observer. */
        void observeResponse() {
            request.response().endHandler(ended -> onAnswered()).closeHandler(closed -> close());
        }

        private void onAnswered() {
            if (!over && request.version() == HttpVersion.HTTP_2) {
                chargeUntilClosed();
            }
            end();
        }

        /** A stream stays in memory until its client has sent the whole request and accepted the whole response. */
        private void chargeUntilClosed() {
            MemoryAccount account = ledger.httpClients;
            long responseBytes = request.response().bytesWritten(); // A ResponseQueue charges a large body.
            Reservation stream = account.reserve(
                    headBytes(request) + (responseBytes <= BufferCharge.SMALL_BYTES ? responseBytes : 0));
            onClose.add(stream::close);
            ConnectionSlot connection = slot;
            if (head != null || connection == null) {
                return;
            }
            connection.unadmittedStreams++;
            onClose.add(() -> connection.unadmittedStreams--);
            if (connection.unadmittedStreams > UNADMITTED_STREAMS_TOLERATED
                    && account.used() > account.limit() + account.limit() / OVERDRAFT_PARTS) {
                account.rejected();
                connection.close();
            }
        }

        void count(AtomicInteger counter) {
            counter.incrementAndGet();
            onComplete.add(counter::decrementAndGet);
        }

        boolean tryReserveHead() {
            head = ledger.httpClients.tryReserveEssential(headBytes(request));
            return head != null;
        }

        /** Replaces any earlier expectation. */
        void expectBody(long length, long buffered) {
            if (slot != null) {
                slot.expectBody(length - expectedLength);
            }
            expectedLength = length;
            shrinkBody(0);
            long bytes = charged(buffered);
            if (over || bytes == 0) {
                return;
            }
            body = reserveBody(bytes);
        }

        void retain(long bytes) {
            // The request's own body must not count against it, or a request that exceeds the account could never run.
            long own = body == null ? 0 : body.bytes();
            shrinkBody(0);
            body = over ? null : reserveBody(own + bytes);
        }

        private Reservation reserveBody(long bytes) {
            Reservation memory = ledger.httpBodies.tryReserveItem(bytes);
            if (memory == null) {
                throw ProblemException.overloaded(
                        "the memory for request bodies is exhausted; nothing was changed, so retry later");
            }
            return memory;
        }

        void shrinkBody(long length) {
            if (body != null) {
                body.resize(Math.min(body.bytes(), charged(length)));
            }
        }

        private long charged(long length) {
            return length <= SMALL_BODY_BYTES ? 0 : HttpLimits.COPIES * length;
        }

        void identify(String name) {
            if (over) {
                return;
            }
            credential = name;
            ConnectionSlot connection = slot;
            if (connection != null) {
                connection.chargeTo(name, usage.shares);
                connection.requests++;
                onComplete.add(() -> connection.requests--);
            }
            if (exceededLimit != null) {
                chargeShare(name);
            }
            if ((exceededLimit != null || isNearlyFull()) && usage.shares.isCause(name)) {
                closeWhenIdle();
                if (exceededLimit != null && usage.overflow.get() > OVERFLOW_OF_CAUSE_MAX) {
                    throw shareExceeded(name);
                }
            }
        }

        private void closeWhenIdle() {
            ConnectionSlot connection = slot;
            if (request.version() != HttpVersion.HTTP_2) {
                request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
            } else if (connection != null) {
                onClose.add(() -> {
                    if (connection.requests == 0) {
                        request.connection().shutdown();
                    }
                });
            }
        }

        private void chargeShare(String name) {
            usage.shares.add(name);
            onComplete.add(() -> usage.shares.remove(name));
        }

        private ProblemException shareExceeded(String name) {
            return overloaded(usage.shares.reject(name, loop.dependencies().alerts()));
        }

        void chargeWait(boolean nearLimit) {
            String name = credential;
            if (name == null || over) {
                return;
            } else if ((nearLimit || exceededLimit != null || isNearlyFull()) && usage.shares.isCause(name)) {
                throw shareExceeded(name);
            } else if (exceededLimit != null && usage.overflow.get() > OVERFLOW_WAITING_MAX) {
                throw overloaded(exceededLimit);
            }
            chargeShare(name);
        }

        void beginWaiting() {
            if (waiting || over) {
                return;
            }
            boolean full = usage.waiting.get() >= limits.streamsMax();
            chargeWait(full);
            // For the other credentials, the limit on requests remains.
            if (full && (credential == null || !usage.shares.hasCause())) {
                throw ProblemException.overloaded("the limit of " + limits.streamsMax()
                        + " event streams and long polls is reached (http.waitingMax); close some, or retry later");
            }
            waiting = true;
            count(usage.waiting);
        }

        ResponseQueue responseQueue(HttpServerResponse response) {
            ResponseQueue queue = new ResponseQueue(output, response, slot, request.version() == HttpVersion.HTTP_2);
            onClose.add(queue::discard);
            return queue;
        }

        void end() {
            if (!over) {
                over = true;
                if (bodyReader == null) {
                    releaseMemory();
                } else {
                    // Vert.x queues a task that retains the request and its body. The loop may read and reject the
                    // requests of all other connections before it runs that task.
                    bodyReader.runOnContext(ignored -> releaseMemory());
                }
                onComplete.forEach(Runnable::run);
            }
        }

        private void releaseMemory() {
            if (head != null) {
                head.close();
            }
            shrinkBody(0);
        }

        void close() {
            end();
            onClose.forEach(Runnable::run);
        }
    }
}
