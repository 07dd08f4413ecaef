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
    static void requireGrantable(AuthenticatedCaller caller, AccessPolicy policy, List<String> roles) {
        for (String name : roles) {
            Role role = policy.role(name);
            if (role == null || !policy.canViewRole(caller.identity(), role)) {
                // Use one message for both cases, so that role names cannot be probed.
                throw AccessChangeException.conflict(
                        "role '" + name + "' does not exist or you cannot grant it; available roles: "
                                + policy.roles().stream()
                                        .filter(other -> policy.canViewRole(caller.identity(), other))
                                        .map(Role::name)
                                        .collect(Collectors.joining(", ")));
            }
            requireRules(caller, policy, role);
        }
    }

    static void requireRules(AuthenticatedCaller caller, AccessPolicy policy, Role role) {
        for (Permission rule : role.rules()) {
            if (!has(caller, policy, rule)) {
                throw ProblemException.notAllowed("permission denied: role " + role.name() + " includes '" + rule
                        + "', and " + caller.identity() + " cannot grant a permission without holding it");
            }
        }
    }

    /**
     * Requires the caller to have every permission of the {@code admin} role.
     *
     * @param reason the reason, for the error message
     */
    public static void requireFullAdmin(AuthenticatedCaller caller, AccessPolicy policy, String reason) {
        for (Permission rule : Objects.requireNonNull(policy.role(Role.ADMIN)).rules()) {
            if (!has(caller, policy, rule)) {
                throw ProblemException.notAllowed("permission denied: " + reason
                        + ", so this operation requires all permissions of role " + Role.ADMIN + "; "
                        + policy.decide(caller.identity(), rule.verb(), rule.scope())
                                .reason());
            }
        }
    }

    private static boolean has(AuthenticatedCaller caller, AccessPolicy policy, Permission rule) {
        if (caller.identity().kind() == Identity.IdentityType.ANYBODY) {
            return true; // The admin key creates the first user.
        }
        return rule.parts().stream()
                .allMatch(part -> policy.decide(caller.identity(), part.verb(), part.scope())
                        .allowed());
    }
}
