package io.latchkey.server.security.authz;

import io.latchkey.protocol.ScopeName;
import io.latchkey.protocol.ZPath;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A named set of rules. The permissions of several roles are additive. */
public record Role(String name, List<Permission> rules) {
    public static final String ADMIN = "admin";
    /** The role of clients that are neither a user nor a token, on the client port. It applies to no other client. */
    public static final String ANONYMOUS = "anonymous";

    /** The prefix of the roles that allow all recipes of one scope. */
    private static final String SCOPE = "scope:";
    /** The prefix of the roles that read one namespace. Unlike {@code service:}, they allow no lock. */
    private static final String READER = "reader:";

    /** The predefined, immutable roles. */
    static final Map<String, Role> BUILT_IN = builtIn();

    /**
     * The predefined roles that a stored role replaces. Users could already choose these names for their own roles,
     * whose holders must keep exactly the stored rules.
     */
    static final Map<String, Role> REPLACEABLE = Stream.of(
                    role(ANONYMOUS, List.of()),
                    role("backup", List.of("backup server")),
                    role("monitoring", List.of("read server", "read lock:")))
            .collect(Collectors.toUnmodifiableMap(Role::name, role -> role));

    public Role {
        rules = List.copyOf(rules);
    }

    public boolean isImmutable() {
        return BUILT_IN.containsKey(name);
    }

    /** Returns the built-in role for one scope or namespace, or null if the name denotes none. */
    static @Nullable Role parameterized(String name) {
        String argument = name.substring(name.indexOf(':') + 1);
        if (name.startsWith(SCOPE)) {
            return ScopeName.isValid(argument)
                    ? role(name, List.of("lock lock:" + argument, "lock election:" + argument))
                    : null;
        } else if (name.startsWith(READER)) {
            return isNamespace(argument)
                    ? new Role(name, List.of(new Permission(Action.READ, Resource.namespace(argument))))
                    : null;
        }
        return ofNamespace(name);
    }

    private static boolean isNamespace(String name) {
        return !name.contains("*") && ZPath.nameProblem(name) == null && ZPath.problem("/config/" + name) == null;
    }

    /**
     * Returns a built-in role scoped to one namespace, such as {@code service:orders}, or null if the name denotes
     * none. It keeps the lock permissions of the unscoped role and omits those for the cluster and other paths.
     */
    private static @Nullable Role ofNamespace(String name) {
        int colon = name.indexOf(':');
        Role whole = colon < 0 ? null : BUILT_IN.get(name.substring(0, colon));
        String namespace = name.substring(colon + 1);
        if (whole == null || whole.name().equals(ADMIN) || !isNamespace(namespace)) {
            return null;
        }
        return new Role(
                name,
                whole.rules().stream()
                        .filter(rule -> rule.scope().kind() != Resource.ResourceType.PATH
                                && rule.scope().kind() != Resource.ResourceType.SERVER)
                        .map(rule -> rule.scope().kind() == Resource.ResourceType.CONFIG
                                ? new Permission(rule.verb(), Resource.namespace(namespace))
                                : rule)
                        .toList());
    }

    private static Map<String, Role> builtIn() {
        List<String> viewer = List.of("read config:", "read lock:", "read path:/", "read server");
        List<String> editor = with(viewer, "write config:");
        List<String> publisher = with(editor, "administer config:");
        List<String> admin = with(
                publisher, "write path:/", "lock lock:", "administer lock:", "administer path:/", "administer server");
        return Stream.of(
                        role("viewer", viewer),
                        role("editor", editor),
                        role("publisher", publisher),
                        role("service", List.of("read config:", "read lock:", "lock lock:")),
                        role(ADMIN, admin))
                .collect(Collectors.toUnmodifiableMap(Role::name, role -> role));
    }

    private static List<String> with(List<String> rules, String... more) {
        return Stream.concat(rules.stream(), Stream.of(more)).toList();
    }

    private static Role role(String name, List<String> rules) {
        return new Role(name, rules.stream().map(Permission::parse).toList());
    }
}
