package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.Json;
import io.latchkey.server.security.authz.Permission;
import io.latchkey.server.security.authz.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The permissions of unauthenticated clients on the client port. While the port is closed, an unassigned role stores
 * the previous rules, where operators can see them.
 *
 * @param rules the rules of the {@code anonymous} role
 * @param savedRules the previous rules, or null
 */
record AnonymousAccessPolicy(List<String> rules, @Nullable List<String> savedRules) {
    static final String BACKUP_ROLE = "anonymous-when-open";

    /** Rules that allow changing all resources of a type. */
    private static final List<String> UNRESTRICTED_RULES = List.of("write config:", "write path:/");

    static AnonymousAccessPolicy of(JsonNode roles) {
        List<String> rules = rulesOf(Role.ANONYMOUS, roles);
        List<String> savedRules = rulesOf(BACKUP_ROLE, roles);
        return new AnonymousAccessPolicy(rules, savedRules.isEmpty() ? null : savedRules);
    }

    private static List<String> rulesOf(String name, JsonNode roles) {
        return roles.path("roles")
                .valueStream()
                .filter(role -> role.path("name").asText().equals(name))
                .flatMap(role -> role.path("rules").valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    boolean isOpen() {
        return !rules.isEmpty();
    }

    /** Returns whether unauthenticated clients may change all configuration or all other znodes. */
    boolean isWideOpen() {
        return rules.stream().anyMatch(UNRESTRICTED_RULES::contains);
    }

    /** Returns whether these are the role's default rules. */
    static boolean areDefaultRules(List<String> rules) {
        return rules.equals(Role.DEFAULT_ANONYMOUS.rules().stream()
                .map(Permission::toString)
                .toList());
    }

    /** Describes what the rules allow. */
    static String describe(List<String> rules) {
        return areDefaultRules(rules)
                ? "read and write all configuration and znodes, and acquire any lock"
                : String.join(", ", rules);
    }

    /** Returns the warning to show while the port is wide open. */
    String warning(String api) {
        return "the client port is still open on servers without client.signInRequired: unauthenticated clients can "
                + describe(rules)
                + "; to list them and require authentication, run: latchkey access close --api " + api;
    }

    ObjectNode json() {
        ObjectNode json = ApiClient.object().put("open", isOpen());
        json.set("rules", Json.tree(rules));
        return json.set("rulesWhenOpen", Json.tree(savedRules));
    }
}
