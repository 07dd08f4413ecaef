package io.latchkey.server.security.authz;

import io.latchkey.zab.tree.Caller;
import org.jspecify.annotations.Nullable;

/**
 * Information about a request that the receiving server passes to the leader's write rules.
 *
 * <p>Each present field is one {@link Caller.Metadata}, whose name is part of the peer protocol. Only servers set
 * metadata, so clients cannot forge it. A null field is absent.
 *
 * @param address the client's IP address
 * @param port the port that received the request: HTTP or the client port
 * @param channel the component that received the request, such as the admin UI
 * @param clientInfo the client's unverified description of itself
 * @param trace the W3C {@code traceparent} of the request
 * @param release the encoded options of a configuration release
 * @param validatedAt the zxid of the tree against which the receiving server checked the request's configuration
 *     values, or {@link #NOT_VALIDATED}
 */
public record RequestMetadata(
        @Nullable String address,
        @Nullable String port,
        @Nullable String channel,
        @Nullable String clientInfo,
        @Nullable String trace,
        @Nullable String release,
        long validatedAt) {
    public static final long NOT_VALIDATED = -1;

    private static final String ADDRESS = "from";
    private static final String PORT = "door";
    private static final String CHANNEL = "way";
    private static final String CLIENT_INFO = "says";
    private static final String TRACE = "trace";
    private static final String RELEASE = "release";
    private static final String VALIDATED_VALUES = "looked-at";

    public static RequestMetadata ofOrigin(String address, String port, String channel, String clientInfo) {
        return new RequestMetadata(address, port, channel, clientInfo, null, null, NOT_VALIDATED);
    }

    public static RequestMetadata ofTrace(@Nullable String trace) {
        return new RequestMetadata(null, null, null, null, trace, null, NOT_VALIDATED);
    }

    public static RequestMetadata ofRelease(String release) {
        return new RequestMetadata(null, null, null, null, null, release, NOT_VALIDATED);
    }

    public static RequestMetadata ofValidation(long zxid) {
        return new RequestMetadata(null, null, null, null, null, null, zxid);
    }

    /** Decodes the metadata of a request. */
    public static RequestMetadata of(Caller caller) {
        return new RequestMetadata(
                caller.metadata(ADDRESS),
                caller.metadata(PORT),
                caller.metadata(CHANNEL),
                caller.metadata(CLIENT_INFO),
                caller.metadata(TRACE),
                caller.metadata(RELEASE),
                validatedAt(caller.metadata(VALIDATED_VALUES)));
    }

    private static long validatedAt(@Nullable String zxid) {
        return zxid == null ? NOT_VALIDATED : Long.parseLong(zxid);
    }

    /** Returns {@code caller} with the present fields appended. Its permissions are unchanged. */
    public Caller addTo(Caller caller) {
        Caller result = add(caller, ADDRESS, address);
        result = add(result, PORT, port);
        result = add(result, CHANNEL, channel);
        result = add(result, CLIENT_INFO, clientInfo);
        result = add(result, TRACE, trace);
        result = add(result, RELEASE, release);
        return add(result, VALIDATED_VALUES, validatedAt == NOT_VALIDATED ? null : Long.toString(validatedAt));
    }

    private static Caller add(Caller caller, String name, @Nullable String value) {
        return value == null ? caller : caller.with(new Caller.Metadata(name, value));
    }
}
