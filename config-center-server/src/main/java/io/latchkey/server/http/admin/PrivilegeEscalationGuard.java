package io.latchkey.server.http.admin;

import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.security.account.AccessChangeException;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Permission;
import io.latchkey.server.security.authz.Role;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Prevents callers from granting permissions that they do not have. */
public final class PrivilegeEscalationGuard {
    private PrivilegeEscalationGuard() {}

    /** @throws ProblemException if one of these roles allows something that the visitor may not do */
    static void require(AuthenticatedCaller visitor, AccessPolicy rights, List<String> roles) {
        for (String name : roles) {
            Role role = rights.role(name);
            if (role == null || !rights.shows(visitor.who(), role)) {
                // Use one message for both cases, so that role names cannot be probed.
                throw AccessChangeException.conflict(
                        "role '" + name + "' does not exist or you cannot grant it; available roles: "
                                + rights.roles().stream()
                                        .filter(other -> rights.shows(visitor.who(), other))
                                        .map(Role::name)
                                        .collect(Collectors.joining(", ")));
            }
            requireRules(visitor, rights, role);
        }
    }

    static void requireRules(AuthenticatedCaller visitor, AccessPolicy rights, Role role) {
        for (Permission rule : role.rules()) {
            if (!has(visitor, rights, rule)) {
                throw ProblemException.notAllowed("permission denied: role " + role.name() + " includes '" + rule
                        + "', and " + visitor.who() + " cannot grant a permission without holding it");
            }
        }
    }

    /**
     * Requires the caller to have every permission of the {@code admin} role.
     *
     * @param why the reason, for the error message
     */
    public static void requireEverything(AuthenticatedCaller visitor, AccessPolicy rights, String why) {
        for (Permission rule : Objects.requireNonNull(rights.role(Role.ADMIN)).rules()) {
            if (!has(visitor, rights, rule)) {
                throw ProblemException.notAllowed("permission denied: " + why
                        + ", so this operation requires all permissions of role " + Role.ADMIN + "; "
                        + rights.decide(visitor.who(), rule.verb(), rule.scope())
                                .because());
            }
        }
    }

    private static boolean has(AuthenticatedCaller visitor, AccessPolicy rights, Permission rule) {
        if (visitor.who().kind() == Identity.Kind.ANYBODY) {
            return true; // The admin key creates the first user.
        }
        return rule.parts().stream()
                .allMatch(part ->
                        rights.decide(visitor.who(), part.verb(), part.scope()).allowed());
    }
}
