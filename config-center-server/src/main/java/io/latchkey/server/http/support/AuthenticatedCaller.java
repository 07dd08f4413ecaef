package io.latchkey.server.http.support;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.KeyAcls;
import io.latchkey.server.config.KeyChange;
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
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.ZNode;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The caller of a request, with the access policy at the time of the request.
 *
 * @param origin the origin of the request
 * @param trees supplies the tree whose ACLs apply. A waiting request must not retain a tree
 * @param skipsAcls whether the server ignores ACLs, or an administrator has overridden them
 */
public record AuthenticatedCaller(
        Authentication authentication,
        AccessPolicy policy,
        RequestOrigin origin,
        Supplier<DataTree> trees,
        boolean skipsAcls) {
    /** Returns a copy evaluated against the ACLs of this tree. */
    public AuthenticatedCaller at(DataTree tree) {
        return new AuthenticatedCaller(authentication, policy, origin, () -> tree, skipsAcls);
    }

    AuthenticatedCaller skippingAcls() {
        return new AuthenticatedCaller(authentication, policy, origin, trees, true);
    }

    /** Returns a copy evaluated against another policy. */
    public AuthenticatedCaller with(AccessPolicy present) {
        return new AuthenticatedCaller(authentication, present, origin, trees, skipsAcls);
    }

    /**
     * Returns a copy for a caller that authenticated through another mechanism. For an HTTP request, use {@link
     * ApiRequest#authenticatedAs}.
     */
    public AuthenticatedCaller with(Authentication other, AccessPolicy present) {
        return new AuthenticatedCaller(other, present, origin, trees, skipsAcls);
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
        return new Authority() {
            @Override
            public @Nullable String denial(Action action, Resource resource) {
                AccessDecision decision = decide(action, resource);
                return decision.allowed() ? null : decision.reason();
            }

            @Override
            public Caller aclCaller() {
                return AuthenticatedCaller.this.aclCaller();
            }
        };
    }

    /** Returns the IDs that ACLs are checked against. HTTP credentials match no ACL scheme, so this is the address. */
    public Caller aclCaller() {
        return new Caller(List.of(new Id("ip", address())), skipsAcls);
    }

    public KeyAcls acls() {
        return new KeyAcls(trees.get(), aclCaller());
    }

    /** Returns whether the znode exists and its ACL denies reading its data and the names of its children. */
    public boolean isHiddenByAcl(String path) {
        ZNode node = trees.get().node(path);
        return node != null && !AccessRules.allows(node.acl(), Acl.READ, aclCaller());
    }

    /** Returns whether the caller's roles allow reading the path, and therefore knowing that it exists. */
    public boolean canRead(String path) {
        return isAllowed(Action.READ, Resource.path(path));
    }

    public boolean canReadKey(ConfigKey key) {
        return canReadKey(key.namespace(), key.key());
    }

    public boolean canReadKey(String namespace, String key) {
        return isAllowed(Action.READ, Resource.key(namespace, key)) && acls().mayRead(new ConfigKey(namespace, key));
    }

    public boolean canReadVersion(KeyChange change) {
        return isAllowed(
                        Action.READ,
                        Resource.key(change.key().namespace(), change.key().key()))
                && acls().mayRead(change);
    }

    /** Returns whether the caller may read every key that the namespace currently has. */
    public boolean canReadAllKeys(String namespace) {
        return isAllowed(Action.READ, Resource.namespace(namespace)) && !acls().restricts(namespace);
    }

    /** Returns whether a new ACL hides or reveals the key. */
    public boolean isAffectedByAcl(ConfigKey key, DataTree before, DataTree after) {
        return at(before).canReadKey(key) != at(after).canReadKey(key);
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
