package io.latchkey.server.http.support;

import io.latchkey.server.common.TraceLogContext;
import io.latchkey.server.config.TraceContext;
import io.vertx.ext.web.RoutingContext;

/** Which trace a request belongs to, for its answer and for what is logged meanwhile. */
public final class RequestTrace {
    private static final String TRACE = "trace";
    private static final TraceLogContext NO_TRACE = new TraceLogContext(null);

    private RequestTrace() {}

    /** Reads it, and lets the request go on. */
    public static void take(RoutingContext context) {
        String trace = TraceContext.read(context.request().getHeader(TraceContext.HEADER));
        if (trace != null) {
            context.response().putHeader(TraceContext.HEADER, trace);
            context.put(TRACE, new TraceLogContext(TraceContext.traceId(trace)));
        }
        of(context).during(context::next);
    }

    /** To be used wherever a request goes on after it had to wait. */
    public static TraceLogContext of(RoutingContext context) {
        return context.get(TRACE, NO_TRACE);
    }
}
