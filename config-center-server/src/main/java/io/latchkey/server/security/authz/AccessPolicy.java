package io.latchkey.server.security.authz;

import io.latchkey.server.security.authz.OidcUser.ProviderAccount;
import io.latchkey.server.security.authz.ReadScope.Sight;
import io.latchkey.server.security.authz.ReadScope.VerbScope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that is needed to decide who may do what: users, roles and tokens as one tree has them. What no rule allows is
 * refused. Somebody with several roles may do what any of them allows. So the order of roles never matters, and one
 * rule can always be named as the reason.
 */
public final class AccessPolicy {
    /** Nobody has to sign in. */
    public static final AccessPolicy OPEN = new AccessPolicy(Map.of(), Map.of(), Map.of());

    private static final Role KEY_HOLDER = new Role(Role.ADMIN, ruleOf(Role.ADMIN));

    private final Map<String, User> users;
    private final Map<String, Role> roles; // the roles that administrators have made
    /** These, and those of {@link Role#ofNamespace} that somebody has. */
    private final Map<String, Role> usable;

    private final Map<String, Token> tokens;
    /** The effective roles of tokens that were created with other tokens, computed on first use. */
    private final Map<String, List<Role>> limited = new ConcurrentHashMap<>();

    /** What the password takes that takes most. */
    public final int passwordRounds;

    /** Whether ACLs alone decide what clients of the client port may do. */
    final boolean freeForClients;

    public AccessPolicy(Map<String, User> users, Map<String, Role> roles, Map<String, Token> tokens) {
        this.users = new TreeMap<>(users);
        this.roles = new TreeMap<>(roles);
        this.tokens = new TreeMap<>(tokens);
        this.usable = new HashMap<>(roles);
        users.values().forEach(user -> user.roles().forEach(this::use));
        tokens.values().forEach(token -> token.roles().forEach(this::use));
        this.passwordRounds = users.values().stream()
                .mapToInt(user -> PasswordHash.rounds(user.password()))
                .max()
                .orElse(0);
        this.freeForClients = isOpen() || isAnonymousFree();
    }

    private void use(String name) {
        Role role = usable.containsKey(name) ? null : Role.ofNamespace(name);
        if (role != null) {
            usable.put(name, role);
        }
    }

    private static List<Permission> ruleOf(String role) {
        Role found = Role.BUILT_IN.get(role);
        return found == null ? List.of() : found.rules();
    }

    /** Whether there are no users: then nobody signs in. */
    public boolean isOpen() {
        return users.isEmpty();
    }

    public Collection<User> users() {
        return List.copyOf(users.values());
    }

    public @Nullable User user(String name) {
        return users.get(name);
    }

    /** The user whom the company's provider knows by that account; null if there is none. */
    public @Nullable User user(ProviderAccount account) {
        return users.values().stream()
                .filter(user -> account.equals(user.account()))
                .findFirst()
                .orElse(null);
    }

    /**
     * The first user with one of these names who may sign in; null if there is none. People of the company's provider
     * are not meant, since somebody else has given them their names.
     */
    public @Nullable User named(List<String> names) {
        return names.stream()
                .map(users::get)
                .filter(user -> user != null && !user.disabled() && user.account() == null)
                .findFirst()
                .orElse(null);
    }

    /** The built-in roles, then those that administrators have made. */
    public List<Role> roles() {
        List<Role> all = new ArrayList<>(new TreeMap<>(Role.BUILT_IN).values());
        if (isAnonymousFree()) {
            all.add(Role.FREE);
        }
        all.addAll(roles.values());
        return all;
    }

    public @Nullable Role role(String name) {
        return find(List.of(name), usable).stream().findFirst().orElseGet(() -> Role.ofNamespace(name));
    }

    /**
     * The roles of these names. One that is gone allows nothing.
     *
     * @param others than the built-in ones
     */
    private static List<Role> find(List<String> names, Map<String, Role> others) {
        List<Role> found = new ArrayList<>();
        for (String name : names) {
            Role role = Role.BUILT_IN.getOrDefault(name, others.get(name));
            if (role != null) {
                found.add(role);
            } else if (name.equals(Role.ANONYMOUS)) {
                found.add(Role.FREE);
            }
        }
        return found;
    }

    public Collection<Token> tokens() {
        return List.copyOf(tokens.values());
    }

    /** The proof that this token gives; null if it is unknown, revoked or expired, or if its user may not sign in. */
    public @Nullable Authentication proof(TokenFormat text, long nowMs) {
        Token token = tokens.get(text.id());
        if (token == null || !text.hasHash(token.hash())) {
            return null;
        }
        Identity who = token.user().isEmpty() ? Identity.token(token.id()) : Identity.user(token.user());
        return !token.isExpired(nowMs) && isValid(who, nowMs)
                ? new Authentication(who, Authentication.Means.TOKEN, token.id())
                : null;
    }

    /** The valid tokens that a user has made for applications, himself or with others of these tokens. */
    public List<Token> tokensMadeBy(String user) {
        return new TokenLineage(this).ofMaker(user);
    }

    /**
     * Whether somebody may see a role with its rules, which can have names of keys in them: built-in and own ones,
     * those whose rules have only names that he may read anyway, and who changes roles sees all.
     */
    public boolean shows(Identity who, Role role) {
        return isOpen()
                || role.isBuiltIn()
                || role.equals(Role.FREE)
                || decide(who, Action.ADMINISTER, Resource.ENSEMBLE).allowed()
                || rolesOf(who).contains(role)
                || (!role.rules().isEmpty()
                        && role.rules().stream()
                                .allMatch(rule -> decide(
                                                who, Action.READ, rule.scope().inTree())
                                        .allowed()));
    }

    public @Nullable Token token(String id) {
        return tokens.get(id);
    }

    /** As {@link #isValid}, but tokens that have expired count as valid. */
    public boolean isKnown(Identity who) {
        return isValid(who, 0);
    }

    /** Whether that identity still exists: it has not been removed, disabled or revoked. */
    public boolean isValid(Identity who, long nowMs) {
        return switch (who.kind()) {
            case ANYBODY -> isOpen();
            case NOBODY -> !isOpen();
            case ADMIN_KEY -> true;
            case USER -> {
                User user = users.get(who.name());
                yield user != null && !user.disabled();
            }
            case TOKEN -> {
                Token token = tokens.get(who.name());
                yield token != null && !token.isExpired(nowMs);
            }
        };
    }

    /** Every decision about rights is made here. */
    public Decision decide(Identity who, Action verb, Resource target) {
        if (who.kind() == Identity.Kind.ANYBODY && isOpen()) {
            return new Decision(true, "authentication is disabled because no users exist");
        }
        for (Role role : rolesOf(who)) {
            for (Permission rule : role.rules()) {
                if (rule.covers(verb, target)) {
                    return new Decision(true, "role " + role.name() + " allows: " + rule);
                }
            }
        }
        return new Decision(false, "no rule of " + named(who) + " allows: " + new Permission(verb, target));
    }

    /** @param who as records name an {@link Identity} */
    public boolean administers(String who) {
        String token = Identity.token("").toString();
        Identity identity = who.startsWith(token) ? Identity.token(who.substring(token.length())) : Identity.user(who);
        return who.equals(Identity.ADMIN_KEY.toString())
                || decide(identity, Action.ADMINISTER, Resource.ENSEMBLE).allowed();
    }

    private boolean isAnonymousFree() {
        return !roles.containsKey(Role.ANONYMOUS);
    }

    /**
     * By the client port, everybody may do what the role {@code anonymous} allows, and also what the own roles allow.
     */
    private List<Role> rolesOfClient(Identity who) {
        List<Role> roles = new ArrayList<>(rolesOf(who));
        roles.add(this.roles.getOrDefault(Role.ANONYMOUS, Role.FREE));
        return roles;
    }

    /** Whether somebody may do this by the client port, as far as roles decide it. */
    boolean allowsClient(Identity who, Action verb, Resource target) {
        return allow(rolesOfClient(who), verb, target);
    }

    /** Whether somebody may do this by the client port with something at or below the target. */
    boolean reachesForClient(Identity who, Action verb, Resource target) {
        return reach(rolesOfClient(who), verb, target);
    }

    /** How much somebody may know of a node by the client port because he may write it, or something below. */
    Sight toWriteByClient(Identity who, String path) {
        Resource target = Resource.path(path);
        Action verb = Action.toWrite(target);
        if (AccessStore.isSecret(path)) {
            return Sight.NOTHING;
        } else if (freeForClients || allowsClient(who, verb, target)) {
            return Sight.ALL;
        }
        return reachesForClient(who, verb, target) && !Resource.leadsNowhere(path) ? Sight.WAY : Sight.NOTHING;
    }

    /** All that somebody may read by HTTP. */
    public ReadScope readBy(Identity who) {
        return who.kind() == Identity.Kind.ANYBODY && isOpen()
                ? ReadScope.ALL
                : new ReadScope(rules(rolesOf(who)).toList());
    }

    /** All that somebody may read by the client port. */
    ReadScope readByClient(Identity who) {
        return freeForClients
                ? ReadScope.ALL
                : new ReadScope(rules(rolesOfClient(who)).toList());
    }

    /** Where somebody may write by the client port, as far as roles decide it. */
    VerbScope writtenByClient(Identity who) {
        return new VerbScope(
                Action.WRITE, Action.LOCK, rules(rolesOfClient(who)).toList());
    }

    /**
     * Whether that identity may do this with something at or below the target. Then it may know that the target exists.
     */
    public boolean reaches(Identity who, Action verb, Resource target) {
        return (who.kind() == Identity.Kind.ANYBODY && isOpen()) || reach(rolesOf(who), verb, target);
    }

    private static boolean allow(List<Role> roles, Action verb, Resource target) {
        return rules(roles).anyMatch(rule -> rule.covers(verb, target));
    }

    private static boolean reach(List<Role> roles, Action verb, Resource target) {
        return rules(roles).anyMatch(rule -> rule.covers(verb, target) || rule.reachesBelow(verb, target));
    }

    private static Stream<Permission> rules(List<Role> roles) {
        return roles.stream().flatMap(role -> role.rules().stream());
    }

    /** Who answers for what somebody does: of an application, whoever has made its first token. */
    public String person(Identity who) {
        Token token = who.kind() == Identity.Kind.TOKEN ? tokens.get(who.name()) : null;
        return token == null ? who.toString() : new TokenLineage(this).maker(token);
    }

    /**
     * Whether a human signs so. Programs have a token, a user who signs in by a certificate alone, or the
     * admin key.
     *
     * @param who as records name an {@link Identity}; a user who is gone may have been a human
     */
    public boolean isHuman(String who) {
        User user = users.get(who);
        return user == null
                ? User.isName(who) && !who.equals(Identity.ANYBODY.toString())
                : user.password() != null || user.person() != null;
    }

    /** The roles of an identity of any kind. */
    public List<Role> rolesOf(Identity who) {
        return switch (who.kind()) {
            case ANYBODY, NOBODY -> List.of();
            case ADMIN_KEY -> List.of(KEY_HOLDER);
            case USER -> {
                User user = users.get(who.name());
                yield user == null || user.disabled() ? List.of() : find(user.roles(), usable);
            }
            case TOKEN -> {
                Token token = tokens.get(who.name());
                yield token == null ? List.of() : effectiveRoles(token);
            }
        };
    }

    private String named(Identity who) {
        List<String> names = rolesOf(who).stream().map(Role::name).toList();
        return who + (names.isEmpty() ? " (no roles)" : " (" + String.join(", ", names) + ")");
    }

    /** Whether there would be an administrator who can sign in, if these were the rights. */
    public boolean hasAdministrator() {
        return users.values().stream().anyMatch(user -> user.isAdministrator() && user.password() != null);
    }

    /**
     * Returns a token's roles, limited to what the token that created it may do now. A token therefore gains nothing
     * when rules are added to one of its roles later.
     */
    private List<Role> effectiveRoles(Token token) {
        if (token.source().isEmpty()) {
            return find(token.roles(), usable);
        }
        Deque<Token> chain = new ArrayDeque<>();
        Token first = token;
        while (first != null && !first.source().isEmpty() && !limited.containsKey(first.id())) {
            chain.push(first);
            first = chain.size() > tokens.size() ? null : tokens.get(first.source());
        }
        List<Role> above = first == null || first.ended()
                ? List.of()
                : limited.getOrDefault(first.id(), find(first.roles(), usable));
        for (Token created : chain) {
            above = within(above, find(created.roles(), usable));
            limited.put(created.id(), above);
        }
        return above;
    }

    /** The roles without the rules that allow more than those above. */
    private static List<Role> within(List<Role> above, List<Role> roles) {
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

    /**
     * Whether somebody may do something.
     *
     * @param because of which rule of which role, or what is missing; for people
     */
    public record Decision(boolean allowed, String because) {}
}
