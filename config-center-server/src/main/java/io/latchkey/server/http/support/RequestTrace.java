package io.latchkey.server.http.support;

import io.latchkey.server.common.TraceLogContext;
import io.latchkey.server.config.TraceContext;
import io.vertx.ext.web.RoutingContext;

/** Tracks a request's trace context, for the response and for log lines. */
public final class RequestTrace {
    private static final String TRACE = "trace";
    private static final TraceLogContext NO_TRACE = new TraceLogContext(null);

    private RequestTrace() {}

    /** Reads the trace header and passes the request on. */
    public static void capture(RoutingContext context) {
        String trace = TraceContext.read(context.request().getHeader(TraceContext.HEADER));
        if (trace != null) {
            context.response().putHeader(TraceContext.HEADER, trace);
            context.put(TRACE, new TraceLogContext(TraceContext.traceId(trace)));
        }
        of(context).runWith(context::next);
    }

    /** Returns the context to restore whenever a request resumes after an asynchronous step. */
    public static TraceLogContext of(RoutingContext context) {
        return context.get(TRACE, NO_TRACE);
    }
}
