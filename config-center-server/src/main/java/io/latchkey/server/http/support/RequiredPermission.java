package io.latchkey.server.http.support;

import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The permission that a request requires. Every {@link Endpoint} has one, so no operation can be served unchecked.
 *
 * @param target extracts the resource from the request
 * @param waived tests whether a request needs no credential, because it contains another secret that authorizes it
 */
public record RequiredPermission(
        Coverage kind, Action verb, Function<ApiRequest, Resource> target, Predicate<ApiRequest> waived) {
    public RequiredPermission(Coverage kind, Action verb, Function<ApiRequest, Resource> target) {
        this(kind, verb, target, request -> false);
    }

    /** Returns a copy that is not required of the matching requests. */
    public RequiredPermission unless(Predicate<ApiRequest> condition) {
        return new RequiredPermission(kind, verb, target, condition);
    }

    /** How much of the resource the permission must cover. */
    public enum Coverage {
        /** No permission is required. */
        NOTHING,
        /** The caller must be authenticated. The operation checks the rest. */
        SIGNED_IN,
        /** The whole resource. */
        ALL,
        /** Something at or under the resource. The operation omits what the caller may not see. */
        SOME
    }

    @SuppressWarnings("UnnecessaryLambda") // isOnCluster() compares its identity
    private static final Function<ApiRequest, Resource> CLUSTER = request -> Resource.ENSEMBLE;

    public static final RequiredPermission NOTHING =
            new RequiredPermission(Coverage.NOTHING, Action.READ, request -> Resource.ENSEMBLE);
    public static final RequiredPermission SIGNED_IN =
            new RequiredPermission(Coverage.SIGNED_IN, Action.READ, request -> Resource.ENSEMBLE);

    /** The operation checks the permission itself, because the resource is in the body. */
    public static RequiredPermission checkedByHandler(Action verb) {
        return new RequiredPermission(Coverage.SIGNED_IN, verb, request -> Resource.ENSEMBLE);
    }

    public static RequiredPermission cluster(Action verb) {
        return new RequiredPermission(Coverage.ALL, verb, CLUSTER);
    }

    /** Returns whether {@link #cluster} created this permission. */
    boolean isOnCluster() {
        return target.equals(CLUSTER);
    }

    public static RequiredPermission namespace(Action verb) {
        return new RequiredPermission(Coverage.ALL, verb, request -> Resource.namespace(request.namespace()));
    }

    /** Requires access to some keys of a namespace. */
    public static RequiredPermission someKeys() {
        return someKeys(Action.READ);
    }

    /** Requires access to some keys of a namespace. The operation checks which, because they are in the body. */
    public static RequiredPermission someKeys(Action verb) {
        return new RequiredPermission(Coverage.SOME, verb, request -> Resource.namespace(request.namespace()));
    }

    public static RequiredPermission key(Action verb) {
        return new RequiredPermission(
                Coverage.ALL,
                verb,
                request -> Resource.key(request.key().namespace(), request.key().key()));
    }

    /** Requires access to all locks. */
    public static RequiredPermission locks(Action verb) {
        return new RequiredPermission(Coverage.ALL, verb, request -> Resource.lock(""));
    }

    public static RequiredPermission someLocks(Action verb) {
        return new RequiredPermission(Coverage.SOME, verb, request -> Resource.lock(""));
    }
}
