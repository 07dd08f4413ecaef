package io.latchkey.cli.access;

import java.util.List;
import java.util.Optional;

/** Detects a scope role that restricts nothing, because roles are additive. */
final class ScopeRoleWarning {
    private ScopeRoleWarning() {}

    static Optional<String> of(List<String> roles) {
        if (roles.stream().noneMatch(role -> role.startsWith("scope:"))) {
            return Optional.empty();
        }
        return roles.stream()
                .filter(role -> role.equals("service") || role.startsWith("service:"))
                .findFirst()
                .map(role -> "warning: role " + role + " allows the locks of every scope; to allow only one scope, use"
                        + " reader:NAMESPACE instead");
    }
}
