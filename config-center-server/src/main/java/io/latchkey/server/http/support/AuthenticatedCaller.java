package io.latchkey.server.http.support;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessPolicy.Decision;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.RequestOrigin;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a request, and the rights as they were when the request came.
 *
 * @param origin from where the request came
 */
public record AuthenticatedCaller(Authentication proof, AccessPolicy rights, RequestOrigin origin) {
    /** The same request, judged by other rights. */
    public AuthenticatedCaller with(AccessPolicy present) {
        return new AuthenticatedCaller(proof, present, origin);
    }

    /** The same request, whose sender has proved who he is in a way of his own. */
    public AuthenticatedCaller with(Authentication other, AccessPolicy present) {
        return new AuthenticatedCaller(other, present, origin);
    }

    public String address() {
        return origin.address();
    }

    public Identity who() {
        return proof.who();
    }

    /** Why the visitor's sign-in no longer counts; null if it still counts. */
    @Nullable
    public String whyInvalid(DataTree tree) {
        return proof.whyInvalid(tree, rights);
    }

    private Identity.Kind kind() {
        return who().kind();
    }

    Decision decide(Action verb, Resource target) {
        return rights.decide(who(), verb, target);
    }

    public boolean may(Action verb, Resource target) {
        return decide(verb, target).allowed();
    }

    /** Whether the visitor may read what is at a path of the tree, and so may know the path. */
    public boolean reads(String path) {
        return may(Action.READ, Resource.path(path));
    }

    public boolean readsKey(ConfigKey key) {
        return readsKey(key.namespace(), key.key());
    }

    public boolean readsKey(String namespace, String key) {
        return may(Action.READ, Resource.key(namespace, key));
    }

    /** Whether there is something at or below the target that the visitor may read. */
    public boolean seesSomeOf(Resource target) {
        return rights.reaches(who(), Action.READ, target);
    }

    public boolean isSignedIn() {
        return !rights.isOpen() && kind() != Identity.Kind.ANYBODY && kind() != Identity.Kind.NOBODY;
    }

    /**
     * The caller in whose name the server submits the visitor's requests. Servers of releases without users would not
     * know such a caller.
     */
    public Caller caller() {
        return rights.isOpen() ? Caller.SERVER : provenance().caller();
    }

    public RequestAttribution provenance() {
        return new RequestAttribution(who().toString(), RequestAttribution.HTTP, origin);
    }
}
