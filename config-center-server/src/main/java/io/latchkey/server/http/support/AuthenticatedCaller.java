package io.latchkey.server.http.support;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.write.Authority;
import io.latchkey.server.security.authz.AccessDecision;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Permission;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.RequestOrigin;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Caller;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The caller of a request, with the access policy at the time of the request.
 *
 * @param origin the origin of the request
 */
public record AuthenticatedCaller(Authentication authentication, AccessPolicy policy, RequestOrigin origin) {
    /** Returns a copy evaluated against another policy. */
    public AuthenticatedCaller with(AccessPolicy present) {
        return new AuthenticatedCaller(authentication, present, origin);
    }

    /**
     * Returns a copy for a caller that authenticated through another mechanism. For an HTTP request, use {@link
     * ApiRequest#authenticatedAs}.
     */
    public AuthenticatedCaller with(Authentication other, AccessPolicy present) {
        return new AuthenticatedCaller(other, present, origin);
    }

    public String address() {
        return origin.address();
    }

    public Identity identity() {
        return authentication.identity();
    }

    private Identity.IdentityType kind() {
        return identity().kind();
    }

    AccessDecision decide(Action verb, Resource target) {
        return policy.decide(identity(), verb, target);
    }

    public boolean isAllowed(Action verb, Resource target) {
        return decide(verb, target).allowed();
    }

    /** Returns whether a later policy lacks a rule that the caller has. */
    boolean losesRuleIn(AccessPolicy later) {
        return later != policy && !rules(later).containsAll(rules(policy));
    }

    private Set<Permission> rules(AccessPolicy of) {
        return of.rolesOf(identity()).stream()
                .flatMap(role -> role.rules().stream())
                .collect(Collectors.toSet());
    }

    /** Returns the caller's permissions, for the configuration pipeline. */
    public Authority authority() {
        return (action, resource) -> {
            AccessDecision decision = decide(action, resource);
            return decision.allowed() ? null : decision.reason();
        };
    }

    /** Returns whether the caller may read the path, and therefore know that it exists. */
    public boolean canRead(String path) {
        return isAllowed(Action.READ, Resource.path(path));
    }

    public boolean canReadKey(ConfigKey key) {
        return canReadKey(key.namespace(), key.key());
    }

    public boolean canReadKey(String namespace, String key) {
        return isAllowed(Action.READ, Resource.key(namespace, key));
    }

    /** Returns whether the caller may read anything at or under the target. */
    public boolean canReadAnyUnder(Resource target) {
        return policy.allowsAnyUnder(identity(), Action.READ, target);
    }

    public boolean isAuthenticated() {
        return !policy.isOpen() && kind() != Identity.IdentityType.ANYBODY && kind() != Identity.IdentityType.NOBODY;
    }

    /** Returns the caller on whose behalf the server submits requests. */
    public Caller caller() {
        return policy.isOpen() ? Caller.SERVER : attribution().caller();
    }

    public RequestAttribution attribution() {
        return new RequestAttribution(identity().toString(), RequestAttribution.HTTP, origin);
    }
}
