package io.latchkey.server.http.support;

import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import java.util.function.Function;

/**
 * What the sender of a request must be allowed to do. Each {@link Endpoint} has one, so that no operation can be served
 * without a check.
 *
 * @param target of the verb, as the request names it
 */
public record RequiredPermission(Kind kind, Action verb, Function<ApiRequest, Resource> target) {
    /** How much of the target the sender must be allowed to use. */
    public enum Kind {
        /** Nothing: everybody gets an answer. */
        NOTHING,
        /** The sender must have signed in; the operation itself checks the rest. */
        SIGNED_IN,
        /** All of the target. */
        ALL,
        /** Something at or below the target. The operation leaves out what the sender may not see. */
        SOME
    }

    public static final RequiredPermission NOTHING =
            new RequiredPermission(Kind.NOTHING, Action.READ, request -> Resource.ENSEMBLE);
    public static final RequiredPermission SIGNED_IN =
            new RequiredPermission(Kind.SIGNED_IN, Action.READ, request -> Resource.ENSEMBLE);

    /** The operation checks the rights itself, since the target is in the body. */
    public static RequiredPermission inside(Action verb) {
        return new RequiredPermission(Kind.SIGNED_IN, verb, request -> Resource.ENSEMBLE);
    }

    public static RequiredPermission ensemble(Action verb) {
        return new RequiredPermission(Kind.ALL, verb, request -> Resource.ENSEMBLE);
    }

    public static RequiredPermission namespace(Action verb) {
        return new RequiredPermission(Kind.ALL, verb, request -> Resource.namespace(request.namespace()));
    }

    /** Some keys of a namespace. */
    public static RequiredPermission someKeys() {
        return someKeys(Action.READ);
    }

    /** Some keys of a namespace; the operation checks which, since they are in the body. */
    public static RequiredPermission someKeys(Action verb) {
        return new RequiredPermission(Kind.SOME, verb, request -> Resource.namespace(request.namespace()));
    }

    public static RequiredPermission key(Action verb) {
        return new RequiredPermission(
                Kind.ALL,
                verb,
                request -> Resource.key(request.key().namespace(), request.key().key()));
    }

    /** All locks. */
    public static RequiredPermission locks(Action verb) {
        return new RequiredPermission(Kind.ALL, verb, request -> Resource.lock(""));
    }

    public static RequiredPermission someLocks(Action verb) {
        return new RequiredPermission(Kind.SOME, verb, request -> Resource.lock(""));
    }
}
