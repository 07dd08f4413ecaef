package io.latchkey.server.security.authz;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The authorization policy: the users, roles and tokens of one tree. Access is denied unless a rule allows it, and the
 * permissions of several roles are additive. The order of roles is therefore irrelevant, and every grant can be
 * attributed to a single rule.
 */
public final class AccessPolicy {
    /** The policy that requires no authentication. */
    public static final AccessPolicy OPEN = new AccessPolicy(Map.of(), Map.of(), Map.of());

    private static final Role KEY_HOLDER = new Role(Role.ADMIN, ruleOf(Role.ADMIN));

    private final Map<String, User> users;
    private final Map<String, Role> roles; // The custom roles.
    /** The custom and the replaceable roles, plus the assigned roles from {@link Role#parameterized}. */
    private final Map<String, Role> assignableRoles;

    private final Map<String, Token> tokens;
    /** The effective roles of tokens that were created with other tokens, computed on first use. */
    private final Map<String, List<Role>> derivedTokenRoles = new ConcurrentHashMap<>();

    /** The highest round count among the stored password hashes. */
    public final int passwordRounds;

    public AccessPolicy(Map<String, User> users, Map<String, Role> roles, Map<String, Token> tokens) {
        this.users = new TreeMap<>(users);
        this.roles = new TreeMap<>(roles);
        this.tokens = new TreeMap<>(tokens);
        this.assignableRoles = new HashMap<>(Role.REPLACEABLE);
        assignableRoles.putAll(roles);
        users.values().forEach(user -> user.roles().forEach(this::use));
        tokens.values().forEach(token -> token.roles().forEach(this::use));
        this.passwordRounds = users.values().stream()
                .mapToInt(user -> PasswordHash.rounds(user.password()))
                .max()
                .orElse(0);
    }

    private void use(String name) {
        Role role = assignableRoles.containsKey(name) ? null : Role.parameterized(name);
        if (role != null) {
            assignableRoles.put(name, role);
        }
    }

    private static List<Permission> ruleOf(String role) {
        Role found = Role.BUILT_IN.get(role);
        return found == null ? List.of() : found.rules();
    }

    /** Returns whether there are no users, in which case authentication is disabled. */
    public boolean isOpen() {
        return users.isEmpty();
    }

    /** Returns whether unauthenticated clients have no permissions. */
    public boolean deniesAnonymous() {
        return !isOpen() && rules(rolesOfClient(Identity.NOBODY)).findAny().isEmpty();
    }

    /** Returns whether a client without credentials may perform the action on the client port. */
    public boolean allowsAnonymous(Action verb, Resource target) {
        return isOpen() || allowsClient(Identity.NOBODY, verb, target);
    }

    public Collection<User> users() {
        return List.copyOf(users.values());
    }

    public @Nullable User user(String name) {
        return users.get(name);
    }

    /** Returns the user linked to the identity provider account, or null. */
    public @Nullable User user(ProviderAccount account) {
        return users.values().stream()
                .filter(user -> account.equals(user.account()))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the first user with one of these names who may sign in, or null. SSO users are excluded, because their
     * names are assigned externally.
     */
    public @Nullable User firstLocalUser(List<String> names) {
        return names.stream()
                .map(users::get)
                .filter(user -> user != null && !user.disabled() && user.account() == null)
                .findFirst()
                .orElse(null);
    }

    /** Returns the built-in roles followed by the custom roles. */
    public List<Role> roles() {
        List<Role> all = new ArrayList<>(new TreeMap<>(Role.BUILT_IN).values());
        new TreeMap<>(Role.REPLACEABLE)
                .values().stream().filter(role -> !isStored(role.name())).forEach(all::add);
        all.addAll(roles.values());
        return all;
    }

    /** Returns whether the role's rules are stored instead of predefined. */
    public boolean isStored(String role) {
        return roles.containsKey(role);
    }

    public @Nullable Role role(String name) {
        return find(List.of(name), assignableRoles).stream().findFirst().orElseGet(() -> Role.parameterized(name));
    }

    /**
     * Returns the roles with these names. A deleted role grants nothing.
     *
     * @param others the roles that are not built in
     */
    private static List<Role> find(List<String> names, Map<String, Role> others) {
        List<Role> found = new ArrayList<>();
        for (String name : names) {
            Role role = Role.BUILT_IN.getOrDefault(name, others.get(name));
            if (role != null) {
                found.add(role);
            }
        }
        return found;
    }

    public Collection<Token> tokens() {
        return List.copyOf(tokens.values());
    }

    /** Authenticates a token. Returns null if it is unknown, revoked or expired, or if its user may not sign in. */
    public @Nullable Authentication authenticate(TokenFormat text, long nowMs) {
        Token token = tokens.get(text.id());
        OptionalLong version = token == null ? OptionalLong.empty() : token.secretVersion(text);
        if (token == null || version.isEmpty()) {
            return null;
        }
        Identity identity = token.user().isEmpty() ? Identity.token(token.id()) : Identity.user(token.user());
        return !token.isExpired(nowMs) && isValid(identity, nowMs)
                ? new Authentication(identity, Authentication.CredentialType.TOKEN, token.id(), version.getAsLong())
                : null;
    }

    /** Returns the valid application tokens that the user created, directly or through other such tokens. */
    public List<Token> tokensCreatedBy(String user) {
        return new TokenLineage(this).createdBy(user);
    }

    /**
     * Returns whether the identity may view a role, whose rules can reveal key names. Visible roles are the built-in
     * ones, the identity's own, and those that mention only names it can read. An identity that may modify roles sees
     * all of them.
     */
    public boolean canViewRole(Identity identity, Role role) {
        return isOpen()
                || role.isImmutable()
                || Role.REPLACEABLE.containsValue(role)
                || decide(identity, Action.ADMINISTER, Resource.ENSEMBLE).allowed()
                || rolesOf(identity).contains(role)
                || (!role.rules().isEmpty()
                        && role.rules().stream()
                                .allMatch(rule -> decide(
                                                identity,
                                                Action.READ,
                                                rule.scope().asPathResource())
                                        .allowed()));
    }

    public @Nullable Token token(String id) {
        return tokens.get(id);
    }

    /** Returns the identity as messages show it, with the name of an access token. */
    public String label(Identity identity) {
        Token token = identity.kind() == Identity.IdentityType.TOKEN ? token(identity.name()) : null;
        return token == null ? identity.id() : identity.id() + " (" + token.name() + ")";
    }

    /** Like {@link #isValid}, but accepts expired tokens. */
    public boolean isKnown(Identity identity) {
        return isValid(identity, 0);
    }

    /** Returns whether the identity still exists and has not been disabled or revoked. */
    public boolean isValid(Identity identity, long nowMs) {
        return switch (identity.kind()) {
            case ANYBODY -> isOpen();
            case NOBODY -> !isOpen();
            case ADMIN_KEY -> true;
            case USER -> {
                User user = users.get(identity.name());
                yield user != null && !user.disabled();
            }
            case TOKEN -> {
                Token token = tokens.get(identity.name());
                yield token != null && !token.isExpired(nowMs);
            }
        };
    }

    /** Makes an authorization decision. All such decisions go through this method. */
    public AccessDecision decide(Identity identity, Action verb, Resource target) {
        if (identity.kind() == Identity.IdentityType.ANYBODY && isOpen()) {
            return new AccessDecision(true, "authentication is disabled because no users exist");
        }
        for (Role role : rolesOf(identity)) {
            for (Permission rule : role.rules()) {
                if (rule.covers(verb, target)) {
                    return new AccessDecision(true, "role " + role.name() + " allows: " + rule);
                }
            }
        }
        boolean backup = verb == Action.BACKUP;
        if (backup && includeAdmin(rolesOf(identity))) {
            return new AccessDecision(true, "the permissions of role " + Role.ADMIN + " allow backups");
        }
        return new AccessDecision(
                false,
                "no rule of " + describe(identity) + " allows: " + new Permission(verb, target)
                        + (backup ? "; a backup requires that rule, or all permissions of role " + Role.ADMIN : ""));
    }

    /** @param principal an {@link Identity} as named in audit records */
    public boolean isAdministrator(String principal) {
        return decide(Identity.parse(principal), Action.ADMINISTER, Resource.ENSEMBLE)
                .allowed();
    }

    /** Returns the roles that apply on the client port. A credential has only its own, as on every other port. */
    private List<Role> rolesOfClient(Identity identity) {
        return identity.kind() == Identity.IdentityType.NOBODY
                ? find(List.of(Role.ANONYMOUS), assignableRoles)
                : rolesOf(identity);
    }

    /** Returns whether roles allow the action on the client port. */
    boolean allowsClient(Identity identity, Action verb, Resource target) {
        return allow(rolesOfClient(identity), verb, target);
    }

    /** Returns whether the action is allowed on the client port for anything at or under the target. */
    boolean allowsClientAnyUnder(Identity identity, Action verb, Resource target) {
        return reach(rolesOfClient(identity), verb, target);
    }

    /**
     * Returns the visibility of a znode on the client port that follows from write permission on it or on a descendant.
     */
    Visibility visibilityFromWriteAccess(Identity identity, String path) {
        Resource target = Resource.path(path);
        Action verb = Action.requiredToWrite(target);
        if (AccessStore.isSecret(path)) {
            return Visibility.NOTHING;
        } else if (isOpen() || allowsClient(identity, verb, target)) {
            return Visibility.ALL;
        }
        return allowsClientAnyUnder(identity, verb, target) && !Resource.isTerminalPath(path)
                ? Visibility.WAY
                : Visibility.NOTHING;
    }

    /** Returns the scope that the identity may read over HTTP. */
    public ReadScope httpReadScope(Identity identity) {
        return identity.kind() == Identity.IdentityType.ANYBODY && isOpen()
                ? ReadScope.ALL
                : new ReadScope(rules(rolesOf(identity)).toList());
    }

    /** Returns the scope that the identity may read on the client port. */
    ReadScope clientReadScope(Identity identity) {
        return isOpen()
                ? ReadScope.ALL
                : new ReadScope(rules(rolesOfClient(identity)).toList());
    }

    /**
     * Returns whether any of the paths has become readable or unreadable for a client since an earlier policy. Ignores
     * configuration, whose subscriptions handle permission changes themselves.
     */
    public boolean changesClientVisibility(AccessPolicy earlier, Identity identity, Stream<String> paths) {
        if (isOpen() == earlier.isOpen() && rolesOfClient(identity).equals(earlier.rolesOfClient(identity))) {
            return false;
        }
        ReadScope before = earlier.clientReadScope(identity);
        ReadScope now = clientReadScope(identity);
        return paths.filter(path -> path.startsWith("/") && !ReadScope.isCommonAncestor(path))
                .filter(path -> (before.of(path) == Visibility.NOTHING) != (now.of(path) == Visibility.NOTHING))
                .anyMatch(path -> Resource.path(path).kind() != Resource.ResourceType.CONFIG);
    }

    /** Returns the scope that roles allow the identity to write on the client port. */
    ActionScope clientWriteScope(Identity identity) {
        return new ActionScope(
                Action.WRITE, Action.LOCK, rules(rolesOfClient(identity)).toList());
    }

    /**
     * Returns whether the action is allowed on anything at or under the target, in which case the identity may know
     * that the target exists.
     */
    public boolean allowsAnyUnder(Identity identity, Action verb, Resource target) {
        return (identity.kind() == Identity.IdentityType.ANYBODY && isOpen()) || reach(rolesOf(identity), verb, target);
    }

    private static boolean allow(List<Role> roles, Action verb, Resource target) {
        return rules(roles).anyMatch(rule -> rule.covers(verb, target))
                || (verb == Action.BACKUP && includeAdmin(roles));
    }

    /** The admin role has no backup rule, because stored copies of its rules must remain equivalent to it. */
    private static boolean includeAdmin(List<Role> roles) {
        return KEY_HOLDER.rules().stream().allMatch(rule -> allow(roles, rule.verb(), rule.scope()));
    }

    private static boolean reach(List<Role> roles, Action verb, Resource target) {
        return rules(roles).anyMatch(rule -> rule.covers(verb, target) || rule.reachesBelow(verb, target));
    }

    private static Stream<Permission> rules(List<Role> roles) {
        return roles.stream().flatMap(role -> role.rules().stream());
    }

    /** Returns the person accountable for an identity. For an application, this is the creator of its root token. */
    public String accountablePerson(Identity identity) {
        Token token = identity.kind() == Identity.IdentityType.TOKEN ? tokens.get(identity.name()) : null;
        return token == null ? identity.id() : new TokenLineage(this).rootCreator(token);
    }

    /**
     * Returns whether the identity is a person. Programs use a token, a certificate-only user or the admin key.
     *
     * @param principal an {@link Identity} as named in audit records; a deleted user may have been a person
     */
    public boolean isHuman(String principal) {
        User user = users.get(principal);
        return user == null
                ? User.isValidName(principal) && !principal.equals(Identity.ANYBODY.id())
                : user.password() != null || user.person() != null;
    }

    /** Returns the roles of an identity of any kind. */
    public List<Role> rolesOf(Identity identity) {
        return switch (identity.kind()) {
            case ANYBODY, NOBODY -> List.of();
            case ADMIN_KEY -> List.of(KEY_HOLDER);
            case USER -> {
                User user = users.get(identity.name());
                yield user == null || user.disabled() ? List.of() : find(user.roles(), assignableRoles);
            }
            case TOKEN -> {
                Token token = tokens.get(identity.name());
                yield token == null ? List.of() : effectiveRoles(token);
            }
        };
    }

    private String describe(Identity identity) {
        List<String> names = rolesOf(identity).stream().map(Role::name).toList();
        return identity + (names.isEmpty() ? " (no roles)" : " (" + String.join(", ", names) + ")");
    }

    /** Returns whether this policy has an administrator who can sign in. */
    public boolean hasAdministrator() {
        return users.values().stream().anyMatch(user -> user.isAdministrator() && user.password() != null);
    }

    /**
     * Returns a token's roles, limited to what the token that created it may do now. A token therefore gains nothing
     * when rules are added to one of its roles later.
     */
    private List<Role> effectiveRoles(Token token) {
        if (token.source().isEmpty()) {
            return find(token.roles(), assignableRoles);
        }
        Deque<Token> chain = new ArrayDeque<>();
        Token first = token;
        while (first != null && !first.source().isEmpty() && !derivedTokenRoles.containsKey(first.id())) {
            chain.push(first);
            first = chain.size() > tokens.size() ? null : tokens.get(first.source());
        }
        List<Role> above = first == null || first.ended()
                ? List.of()
                : derivedTokenRoles.getOrDefault(first.id(), find(first.roles(), assignableRoles));
        for (Token created : chain) {
            above = restrictTo(above, find(created.roles(), assignableRoles));
            derivedTokenRoles.put(created.id(), above);
        }
        return above;
    }

    /** Returns the roles without the rules that exceed those of {@code above}. */
    private static List<Role> restrictTo(List<Role> above, List<Role> roles) {
        return roles.stream()
                .map(role -> above.contains(role)
                        ? role
                        : new Role(
                                role.name(),
                                role.rules().stream()
                                        .filter(rule -> rule.parts().stream()
                                                .allMatch(part -> allow(above, part.verb(), part.scope())))
                                        .toList()))
                .toList();
    }
}
