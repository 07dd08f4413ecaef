package io.latchkey.server.config;

import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.zab.tree.Caller;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the W3C {@code traceparent} header, which is stored with each version that the request creates. */
public final class TraceContext {
    /** The header name, in both request and response. */
    public static final String HEADER = "traceparent";

    /** Matches version, trace ID, span ID and flags. The version must not be ff, and the IDs must not be all zeros. */
    private static final Pattern FORM =
            Pattern.compile("(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}");

    private static final int ID_BEGIN = 3;
    private static final int ID_END = 35;

    private TraceContext() {}

    /** Returns the header's value, or null if it is absent or malformed. */
    public static @Nullable String read(@Nullable String header) {
        return header != null && FORM.matcher(header).matches() ? header : null;
    }

    /** Returns the trace ID of a value accepted by {@link #read}, or null for null. */
    public static @Nullable String traceId(@Nullable String trace) {
        return trace == null ? null : trace.substring(ID_BEGIN, ID_END);
    }

    /** Returns the caller with the trace attached. */
    public static Caller with(Caller caller, @Nullable String trace) {
        return trace == null ? caller : RequestMetadata.ofTrace(trace).addTo(caller);
    }

    /** Returns the caller's trace, or an empty string. */
    public static String of(Caller caller) {
        return Objects.requireNonNullElse(RequestMetadata.of(caller).trace(), "");
    }
}
