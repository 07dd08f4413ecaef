package io.latchkey.server.security.authz;

import static java.util.Objects.requireNonNullElse;

import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Id;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The identity on whose behalf a request is submitted, and its channel. It travels to the leader in the {@link
 * Caller}, where no client can forge it.
 *
 * @param principal the authenticated identity
 * @param entryPoint {@link #HTTP}, {@link #CLIENT_PORT} or {@code server}; the origin has more detail
 */
public record RequestAttribution(String principal, String entryPoint, RequestOrigin origin) {
    /** The channel of requests from the HTTP API and the admin UI. */
    public static final String HTTP = "http";

    public static final String CLIENT_PORT = "client port";
    /** Attributes an action to the server itself. */
    public static final RequestAttribution SERVER = new RequestAttribution("server", "", "server");

    /** The ID scheme of an authenticated user. */
    public static final String USER = "latchkey";
    /** Scheme of the ID of an application that authenticated with an access token. */
    public static final String TOKEN = "latchkey-token";

    private static final String IP = "ip";

    public RequestAttribution(String principal, String address, String entryPoint) {
        this(principal, entryPoint, new RequestOrigin(address, "", ""));
    }

    public String address() {
        return origin.address();
    }

    /** Returns a copy attributed to an identity that has just authenticated. */
    public RequestAttribution withIdentity(String name) {
        return new RequestAttribution(name, entryPoint, origin);
    }

    /** Returns a caller that bypasses ACLs. The server must already have checked permissions. */
    public Caller caller() {
        return addOrigin(new Caller(List.of(new Id(USER, principal)), true));
    }

    /** Adds the request's origin for the audit log, without changing what the caller is permitted to do. */
    public Caller addOrigin(Caller caller) {
        return RequestMetadata.ofOrigin(address(), entryPoint, origin.channel(), origin.sanitizedClientInfo())
                .addTo(caller);
    }

    public static RequestAttribution of(Caller caller) {
        String token = find(caller, TOKEN, "");
        String principal = find(caller, USER, token.isEmpty() ? "nobody" : "token " + token);
        // Without users, the HTTP API acts as the server and attaches only metadata.
        if (caller.ids().isEmpty()
                || (caller.trusted() && token.isEmpty() && find(caller, USER) == null && find(caller, IP) == null)) {
            return SERVER;
        }
        RequestMetadata metadata = RequestMetadata.of(caller);
        String entryPoint = requireNonNullElse(metadata.port(), CLIENT_PORT);
        boolean client = entryPoint.equals(CLIENT_PORT);
        return new RequestAttribution(
                principal.isEmpty() ? Identity.ADMIN_KEY.toString() : principal, // The only identity without a name.
                entryPoint,
                new RequestOrigin(
                        requireNonNullElse(metadata.address(), find(caller, IP, "")),
                        requireNonNullElse(metadata.channel(), client ? CLIENT_PORT : ""),
                        client ? claimedName(caller, principal) : requireNonNullElse(metadata.clientInfo(), "")));
    }

    /** Returns the name that a client claims for ACLs, which need not be a user. */
    private static String claimedName(Caller caller, String principal) {
        String name = find(caller, "digest", "").split(":", 2)[0];
        return name.isEmpty() || name.equals(principal) ? "" : "digest " + name;
    }

    private static String find(Caller caller, String scheme, String otherwise) {
        return requireNonNullElse(find(caller, scheme), otherwise);
    }

    /** Returns the caller's first ID with the given scheme, or null. */
    private static @Nullable String find(Caller caller, String scheme) {
        for (Id id : caller.ids()) {
            if (id.scheme().equals(scheme)) {
                return id.id();
            }
        }
        return null;
    }
}
