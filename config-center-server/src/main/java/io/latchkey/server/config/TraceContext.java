package io.latchkey.server.config;

import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.zab.tree.Caller;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the W3C {@code traceparent} header, which is stored with each version that the request creates. */
public final class TraceContext {
    /** Of the request and of its answer. */
    public static final String HEADER = "traceparent";

    /** Version, trace, span, flags; neither is ff, or all zeros. */
    private static final Pattern FORM =
            Pattern.compile("(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}");

    private static final int ID_BEGIN = 3;
    private static final int ID_END = 35;

    private TraceContext() {}

    /** The header's value; null if there is none, or a malformed one, which is to be ignored. */
    public static @Nullable String read(@Nullable String header) {
        return header != null && FORM.matcher(header).matches() ? header : null;
    }

    /** The part that names the trace, of what {@link #read} has accepted; null for null. */
    public static @Nullable String traceId(@Nullable String trace) {
        return trace == null ? null : trace.substring(ID_BEGIN, ID_END);
    }

    /** The same caller, whose change belongs to that trace. */
    public static Caller with(Caller caller, @Nullable String trace) {
        return trace == null ? caller : RequestMetadata.ofTrace(trace).addTo(caller);
    }

    /** Empty if there is none. */
    static String of(Caller caller) {
        return Objects.requireNonNullElse(RequestMetadata.of(caller).trace(), "");
    }
}
