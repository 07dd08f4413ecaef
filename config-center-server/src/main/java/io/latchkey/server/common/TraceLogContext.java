package io.latchkey.server.common;

import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * The trace of the request for which a thread works now. Every line that it logs meanwhile bears the trace's id. Since
 * a thread serves many requests in turns, who continues one later has to take its trace along.
 *
 * @param id 32 hexadecimal digits; null if the client has named none
 */
public record TraceLogContext(@Nullable String id) {
    /** What log lines call it, as OpenTelemetry does. */
    public static final String KEY = "trace_id";

    /** That of the work which this thread does now. */
    public static TraceLogContext current() {
        return new TraceLogContext(MDC.get(KEY));
    }

    /** Does something for the request. */
    public void during(Runnable work) {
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
