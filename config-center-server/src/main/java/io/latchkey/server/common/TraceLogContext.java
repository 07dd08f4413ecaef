package io.latchkey.server.common;

import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * The trace of the request that a thread is working on. Every line logged during that work carries the trace ID. A
 * thread interleaves many requests, so each continuation must restore its trace.
 *
 * @param id 32 hexadecimal digits, or null if the client sent none
 */
public record TraceLogContext(@Nullable String id) {
    /** The field name in log lines, as in OpenTelemetry. */
    public static final String KEY = "trace_id";

    /** Returns the current thread's trace. */
    public static TraceLogContext current() {
        return new TraceLogContext(MDC.get(KEY));
    }

    /** Runs the work with this trace as the current one. */
    public void runWith(Runnable work) {
        String before = MDC.get(KEY);
        if (id == null || id.equals(before)) {
            work.run();
            return;
        }
        MDC.put(KEY, id);
        try {
            work.run();
        } finally {
            if (before == null) {
                MDC.remove(KEY);
            } else {
                MDC.put(KEY, before);
            }
        }
    }
}
