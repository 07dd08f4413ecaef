package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.access.AccessExplanation;
import io.latchkey.server.api.access.RoleInfo;
import io.latchkey.server.api.access.RoleList;
import io.latchkey.server.api.access.RoleRequest;
import io.latchkey.server.api.access.SignOutRequest;
import io.latchkey.server.api.access.UserInfo;
import io.latchkey.server.api.access.UserList;
import io.latchkey.server.api.access.UserRequest;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyAcls;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.account.AccessChangeException;
import io.latchkey.server.security.authn.SaslDigest;
import io.latchkey.server.security.authz.AccessDecision;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.LinkedIdentities;
import io.latchkey.server.security.authz.PasswordHash;
import io.latchkey.server.security.authz.Permission;
import io.latchkey.server.security.authz.ProviderAccount;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.authz.Role;
import io.latchkey.server.security.authz.User;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Endpoints that list and modify users and roles, sign users out, and explain authorization decisions. */
public record AccessRoutes(HttpLoopContext loop, RolloutLister rollouts) {
    /** Lists what continues after a user has been disabled or deleted. Must not run on an event loop. */
    public interface RolloutLister {
        /** Returns the active rollouts and schedules by user name. */
        Map<String, List<UserInfo.ActiveRollout>> activeByUser(
                DataTree tree, AccessPolicy policy, AuthenticatedCaller caller);
    }

    private static final String USERS = "/api/v1/access/users";
    private static final String ROLES = "/api/v1/access/roles";

    /** The parameter that also revokes the application tokens that the user created. */
    private static final String WITH_TOKENS = "withTokens";

    public List<Endpoint> endpoints() {
        RequiredPermission administer = RequiredPermission.cluster(Action.ADMINISTER);
        return List.of(
                Endpoint.of(GET, USERS, administer, this::listUsers).forAdministrators(),
                Endpoint.of(PUT, USERS + "/{user}", administer, this::putUser, WITH_TOKENS)
                        .withBody(RequestBodyType.JSON)
                        .forAdministrators(),
                Endpoint.of(DELETE, USERS + "/{user}", administer, this::removeUser, WITH_TOKENS)
                        .forAdministrators(),
                Endpoint.of(POST, USERS + "/{user}/sign-out", administer, this::signOut)
                        .forAdministrators(),
                Endpoint.of(GET, ROLES, RequiredPermission.SIGNED_IN, this::listRoles),
                Endpoint.of(PUT, ROLES + "/{role}", administer, this::putRole)
                        .withBody(RequestBodyType.JSON)
                        .forAdministrators(),
                Endpoint.of(DELETE, ROLES + "/{role}", administer, this::removeRole)
                        .forAdministrators(),
                Endpoint.of(
                        GET,
                        "/api/v1/access/explain",
                        RequiredPermission.SIGNED_IN,
                        this::explain,
                        "who",
                        "verb",
                        "target"));
    }

    private void listUsers(ApiRequest request) {
        request.respond(loop.tree(request).compose(tree -> users(request, tree, loop.policy(tree), null)));
    }

    /**
     * @param earlier see {@link #activeRollouts}
     * @param name restricts the result to the users linked to this person, or null for all
     */
    private Future<ApiResponse> users(ApiRequest request, DataTree tree, AccessPolicy earlier, @Nullable String name) {
        loop.reads().beforeExpose(tree.zxid());
        AccessPolicy policy = loop.policy(tree);
        return activeRollouts(request, tree, earlier).map(active -> {
            LinkedIdentities persons = LinkedIdentities.of(tree, policy);
            List<UserInfo> users = ApiJson.list(
                    policy.users().stream().filter(user -> name == null || persons.areSame(name, user.name())),
                    user -> describe(user, policy, persons, tree, active));
            return ApiResponse.ok(new UserList(users));
        });
    }

    /** @param earlier the policy before the request, because a revoked token no longer shows who created it */
    private Future<Map<String, List<UserInfo.ActiveRollout>>> activeRollouts(
            ApiRequest request, DataTree tree, AccessPolicy earlier) {
        return request.context()
                .vertx()
                .executeBlocking(() -> rollouts.activeByUser(tree, earlier, request.caller()), false);
    }

    private static UserInfo describe(
            User user,
            AccessPolicy policy,
            LinkedIdentities persons,
            DataTree tree,
            Map<String, List<UserInfo.ActiveRollout>> rollouts) {
        ProviderAccount account = user.account();
        return new UserInfo(
                user.name(),
                user.roles(),
                user.disabled(),
                user.password() != null,
                user.saslSecret() != null,
                account == null ? null : account.issuer(),
                ApiJson.list(
                        policy.tokensCreatedBy(user.name()),
                        token -> new UserInfo.CreatedToken(token.id(), token.name())),
                rollouts.getOrDefault(user.name(), List.of()),
                persons.explicitLink(user.name()),
                persons.names(user.name()).stream()
                        .filter(name -> !name.equals(user.name()))
                        .toList(),
                AccessStore.versionOfUser(tree, user.name()));
    }

    /** Creates a user, or updates the fields present in the body. */
    private void putUser(ApiRequest request) {
        String name = name(request, "user");
        UserRequest body = request.body(UserRequest.class);
        String password = body.password();
        if (password != null && !PasswordHash.isValidPassword(password)) {
            throw ProblemException.badRequest(PasswordHash.PASSWORD_RULE);
        }
        Optional<String> samePerson = body.samePersonAs();
        if (samePerson != null && samePerson.filter(String::isEmpty).isPresent()) {
            throw ProblemException.badRequest("\"samePersonAs\" must be a user name or null");
        } else if (Boolean.TRUE.equals(body.sasl()) && password == null) {
            throw ProblemException.badRequest("\"sasl\": true requires a new \"password\"");
        }
        loop.requireServing();
        AuthenticatedCaller caller = request.caller();
        Future<@Nullable String> hash = password == null
                ? Future.succeededFuture()
                : loop.passwords().hashPassword(password).map(hashed -> hashed);
        boolean withTokens = request.isTrue(WITH_TOKENS);
        int seen = Objects.requireNonNullElse(body.version(), -1);
        AccessPolicy earlier = loop.policy(loop.latest());
        request.respond(hash.compose(hashed -> loop.changeAccess(request, change -> {
                    change.requireUserVersion(name, seen);
                    User before = change.policy().user(name);
                    User there = before == null ? new User(name, null, null, List.of(), false) : before;
                    User now = there.with(
                            Objects.requireNonNullElse(body.roles(), there.roles()),
                            Objects.requireNonNullElse(body.disabled(), there.disabled()));
                    PrivilegeEscalationGuard.requireGrantable(caller, change.policy(), now.roles());
                    requireNotOidcUser(there, hashed != null || !now.roles().equals(there.roles()));
                    boolean usesSasl = Objects.requireNonNullElse(body.sasl(), there.saslSecret() != null);
                    String secret = usesSasl && password != null ? SaslDigest.secret(name, password) : null;
                    change.put(hashed == null ? now : now.withPassword(hashed, secret));
                    if (samePerson != null) {
                        change.linkUsers(name, samePerson.orElse(""), caller.identity());
                    }
                    if (withTokens) {
                        change.removeTokensOf(name);
                    }
                }))
                .compose(tree -> activeRollouts(request, tree, earlier).map(active -> {
                    AccessPolicy policy = loop.policy(tree);
                    User now = Objects.requireNonNull(policy.user(name));
                    return ApiResponse.ok(describe(now, policy, LinkedIdentities.of(tree, policy), tree, active));
                })));
    }

    /** Rejects an attempt to create a user whose name already belongs to an SSO user, which the caller may not know. */
    private static void requireNotOidcUser(User user, boolean changes) {
        ProviderAccount account = user.account();
        if (account != null && changes) {
            throw AccessChangeException.conflict("'" + user.name() + "' is an SSO user of " + account.issuer()
                    + ", whose roles come from the identity provider's groups. An SSO user can only be disabled or"
                    + " removed; choose another name for a local user");
        }
    }

    private void removeUser(ApiRequest request) {
        String name = name(request, "user");
        boolean withTokens = request.isTrue(WITH_TOKENS);
        boolean undecided = request.query(WITH_TOKENS) == null;
        request.respond(loop.changeAccess(request, change -> {
                    change.removeUser(name);
                    if (withTokens) {
                        change.removeTokensOf(name);
                    } else if (undecided) {
                        change.requireNoTokensOf(name);
                    }
                })
                .map(tree -> ApiResponse.noContent()));
    }

    /** Ends all of a person's sign-ins under all linked names, and optionally revokes the tokens they created. */
    private void signOut(ApiRequest request) {
        String name = name(request, "user");
        SignOutRequest body = request.body(SignOutRequest.class);
        boolean withTokens = Boolean.TRUE.equals(body.withTokens());
        boolean undecided = body.disable() && body.withTokens() == null;
        AccessPolicy earlier = loop.policy(loop.latest());
        request.respond(loop.changeAccess(request, change -> {
                    Set<String> names = change.signOut(name, body.disable());
                    if (withTokens) {
                        names.forEach(change::removeTokensOf);
                    } else if (undecided) {
                        names.forEach(change::requireNoTokensOf);
                    }
                })
                .compose(tree -> users(request, tree, earlier, name)));
    }

    static String name(ApiRequest request, String of) {
        String name = request.pathParam(of);
        if (!User.isValidName(name)) {
            throw ProblemException.badName("invalid " + of + " name '" + name + "': " + User.NAME_RULE);
        }
        return name;
    }

    private void listRoles(ApiRequest request) {
        AuthenticatedCaller caller = request.caller();
        loop.read(request, tree -> {
            AccessPolicy policy = loop.policy(tree);
            List<RoleInfo> roles = ApiJson.list(
                    policy.roles().stream().filter(role -> policy.canViewRole(caller.identity(), role)),
                    role -> describe(role, tree));
            return ApiResponse.ok(new RoleList(roles));
        });
    }

    private static RoleInfo describe(Role role, DataTree tree) {
        int version = AccessStore.versionOfRole(tree, role.name());
        return new RoleInfo(
                role.name(),
                version == 0 && !role.name().equals(Role.ANONYMOUS),
                role.rules().stream().map(Permission::toString).toList(),
                version);
    }

    private void putRole(ApiRequest request) {
        String name = name(request, "role");
        RoleRequest body = request.body(RoleRequest.class);
        List<Permission> rules = ProblemException.parseOrReject(
                () -> body.rules().stream().map(Permission::parse).toList());
        AuthenticatedCaller caller = request.caller();
        Role role = new Role(name, rules);
        int seen = Objects.requireNonNullElse(body.version(), -1);
        request.respond(loop.changeAccess(request, change -> {
                    change.requireRoleVersion(name, seen);
                    PrivilegeEscalationGuard.requireRules(caller, change.policy(), role);
                    change.put(role);
                })
                .map(tree -> ApiResponse.ok(describe(role, tree))));
    }

    private void removeRole(ApiRequest request) {
        String name = name(request, "role");
        request.respond(
                loop.changeAccess(request, change -> change.removeRole(name)).map(tree -> ApiResponse.noContent()));
    }

    /** Explains whether an action is allowed and by which rule. Only administrators may query other identities. */
    private void explain(ApiRequest request) {
        Action verb = ProblemException.parseOrReject(
                () -> Permission.parse(required(request, "verb")).verb());
        Resource target = ProblemException.parseOrReject(() -> Resource.parse(verb, required(request, "target")));
        String principal = request.query("who");
        AuthenticatedCaller caller = request.caller();
        loop.readInBackground(request, tree -> {
            AccessPolicy policy = loop.policy(tree);
            Identity requested = caller.identity();
            if (principal != null && !principal.equals(requested.toString())) {
                request.require(Action.ADMINISTER, Resource.ENSEMBLE);
                requested = policy.user(principal) != null ? Identity.user(principal) : Identity.token(principal);
                if (!policy.isValid(requested, loop.wallClockMs())) {
                    throw ProblemException.notFound(
                            policy.user(principal) != null
                                    ? "user '" + principal + "' is disabled"
                                    : "'" + principal + "' is neither a user nor the ID of a valid access token");
                }
            }
            AccessDecision decision = policy.decide(requested, verb, target);
            boolean some = policy.allowsAnyUnder(requested, verb, target);
            // An export asks this to learn whether it is complete. ACLs depend on the address, so only on the caller's.
            if (principal == null && verb == Action.READ && decision.allowed()) {
                List<ConfigKey> keys = restrictedKeys(caller.at(tree).acls(), target);
                long readable =
                        keys.stream().filter(caller.at(tree)::canReadKey).count();
                if (readable < keys.size()) {
                    decision = new AccessDecision(false, "an ACL protects a key of " + target);
                    some = readable > 0;
                }
            }
            return ApiResponse.ok(new AccessExplanation(
                    requested.toString(),
                    verb.externalName(),
                    target.toString(),
                    decision.allowed(),
                    some,
                    decision.reason()));
        });
    }

    /** Returns the keys at or under the target, or none if their namespace has no ACLs. */
    private static List<ConfigKey> restrictedKeys(KeyAcls acls, Resource target) {
        String namespace = target.name().split("/", -1)[0];
        if (target.kind() != Resource.ResourceType.CONFIG || !acls.restricts(namespace)) {
            return List.of();
        }
        return KeyIndex.all(new ConfigTree(acls.tree()), namespace).stream()
                .map(key -> new ConfigKey(namespace, key))
                .filter(key -> ZPath.isAtOrBelow(key.path(), ConfigKey.ROOT + "/" + target.name()))
                .toList();
    }

    private static String required(ApiRequest request, String name) {
        String text = request.query(name);
        if (text == null) {
            throw ProblemException.badRequest(
                    "query parameter " + name + " is required, for example ?verb=write&target=orders/pool.max");
        }
        return text;
    }
}
