package io.latchkey.server.http.support;

import io.latchkey.server.security.authz.Target;
import io.latchkey.server.security.authz.Verb;
import java.util.function.Function;

/**
 * What the sender of a request must be allowed to do. Each {@link Endpoint} has one, so that no operation can be served
 * without a check.
 *
 * @param target of the verb, as the request names it
 */
public record Need(Kind kind, Verb verb, Function<ApiRequest, Target> target) {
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

    public static final Need NOTHING = new Need(Kind.NOTHING, Verb.READ, request -> Target.ENSEMBLE);
    public static final Need SIGNED_IN = new Need(Kind.SIGNED_IN, Verb.READ, request -> Target.ENSEMBLE);

    /** The operation checks the rights itself, since the target is in the body. */
    public static Need inside(Verb verb) {
        return new Need(Kind.SIGNED_IN, verb, request -> Target.ENSEMBLE);
    }

    public static Need ensemble(Verb verb) {
        return new Need(Kind.ALL, verb, request -> Target.ENSEMBLE);
    }

    public static Need namespace(Verb verb) {
        return new Need(Kind.ALL, verb, request -> Target.namespace(request.namespace()));
    }

    /** Some keys of a namespace. */
    public static Need someKeys() {
        return someKeys(Verb.READ);
    }

    /** Some keys of a namespace; the operation checks which, since they are in the body. */
    public static Need someKeys(Verb verb) {
        return new Need(Kind.SOME, verb, request -> Target.namespace(request.namespace()));
    }

    public static Need key(Verb verb) {
        return new Need(
                Kind.ALL,
                verb,
                request -> Target.key(request.key().namespace(), request.key().key()));
    }

    /** All locks. */
    public static Need locks(Verb verb) {
        return new Need(Kind.ALL, verb, request -> Target.lock(""));
    }

    public static Need someLocks(Verb verb) {
        return new Need(Kind.SOME, verb, request -> Target.lock(""));
    }
}
