package io.latchkey.server.http.support;

import io.latchkey.server.common.BufferCharge;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import org.jspecify.annotations.Nullable;

/** Sends response bodies and problems. */
public final class Responses {
    private static final String RETRY_AFTER_SECONDS = "1";
    /** The HTTP/2 error code. */
    private static final long INTERNAL_ERROR = 2;

    private Responses() {}

    /** Sends the body; for HEAD, only its length. Responds with status 503 if a large body does not fit in memory. */
    public static void end(RoutingContext context, Buffer body) {
        end(context, null, body, !context.request().method().equals(HttpMethod.GET));
    }

    /**
     * @param start precedes the body, and is small
     * @param urgent whether the response must not be replaced by status 503, for example because it reports a write
     */
    static void end(RoutingContext context, @Nullable Buffer start, Buffer body, boolean urgent) {
        HttpServerResponse response = context.response();
        String length = Integer.toString(body.length() + (start == null ? 0 : start.length()));
        if (context.request().method().equals(HttpMethod.HEAD)) {
            response.putHeader("Content-Length", length).end();
            return;
        } else if (body.length() <= BufferCharge.SMALL_BYTES) {
            response.end(start == null ? body : start.copy().appendBuffer(body));
            return;
        }
        ResponseQueue queue = RequestLimiter.responseQueue(context);
        if ((start == null || queue.offer(start, urgent)) && queue.offer(body, urgent)) {
            response.putHeader("Content-Length", length);
            queue.end();
        } else if (urgent) {
            queue.abort();
        } else {
            queue.clear();
            response.headers().remove("ETag").remove("Content-Encoding").set("Cache-Control", "no-store");
            fail(context, ProblemException.overloaded("the memory for unsent responses is exhausted; retry later"));
        }
    }

    /**
     * HTTP/1.0 has no chunks, so only the end of the connection ends a body of unknown length. Vert.x before 5.2.5 keeps
     * the connection open if the client requested keep-alive.
     */
    public static void closeAfterHttp10Stream(RoutingContext context) {
        if (context.request().version() == HttpVersion.HTTP_1_0) {
            HttpServerResponse response = context.response();
            context.addHeadersEndHandler(ignored -> {
                if (!response.headers().contains("Content-Length")) {
                    response.putHeader("Connection", "close");
                }
            });
            context.addBodyEndHandler(ignored -> {
                if (!response.headers().contains("Content-Length")) {
                    context.request().connection().shutdown(); // Sends the rest of the response first.
                }
            });
        }
        context.next();
    }

    /** Aborts a response when it is too late for an error status, so that it does not look complete. */
    public static void abort(HttpServerResponse response) {
        response.reset(INTERNAL_ERROR);
    }

    public static void fail(RoutingContext context, ProblemException problem) {
        if (problem.status() == 403) {
            AttemptedWrite.recordDenial(context);
            AuthorizationHandler.countDenial(context);
        }
        HttpServerResponse response = context.response();
        if (response.ended() || response.closed()) {
            return;
        }
        if (response.headWritten()) {
            abort(response);
            return;
        }
        if (problem.isRetryable()) {
            response.putHeader("Retry-After", RETRY_AFTER_SECONDS);
        }
        response.setStatusCode(problem.status()).putHeader("Content-Type", ProblemException.CONTENT_TYPE);
        end(context, null, JsonEncoder.encode(problem.problem()), true);
    }
}
