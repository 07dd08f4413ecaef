package io.latchkey.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.server.security.authz.Permission;
import io.latchkey.server.security.authz.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the client port allows to those who have not signed in. While it is shut, a role that nobody has keeps the rules
 * of before, so that people can see them.
 *
 * @param rules of the role {@code anonymous}
 * @param kept  the rules of before; null if there are none
 */
record AnonymousAccessPolicy(List<String> rules, @Nullable List<String> kept) {
    static final String KEPT = "anonymous-when-open";

    /** Each lets its holders change everything of a kind. */
    private static final List<String> WIDE = List.of("write config:", "write path:/");

    static AnonymousAccessPolicy of(JsonNode roles) {
        List<String> rules = rulesOf(Role.ANONYMOUS, roles);
        List<String> kept = rulesOf(KEPT, roles);
        return new AnonymousAccessPolicy(rules, kept.isEmpty() ? null : kept);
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

    /** Whether strangers may change all configuration, or all other znodes. */
    boolean isWideOpen() {
        return rules.stream().anyMatch(WIDE::contains);
    }

    /** Whether these are the rules that the role has until somebody changes it. */
    static boolean areThoseOfTheStart(List<String> rules) {
        return rules.equals(Role.FREE.rules().stream().map(Permission::toString).toList());
    }

    /** What these rules allow, for people. */
    static String inWords(List<String> rules) {
        return areThoseOfTheStart(rules)
                ? "read and write all configuration and znodes, and acquire any lock"
                : String.join(", ", rules);
    }

    /** What people should know as long as the port is wide open. */
    String warning(String api) {
        return "the client port is still open: unauthenticated clients can " + inWords(rules)
                + "; to list them and require authentication, run: latchkey access close --api " + api;
    }

    ObjectNode json() {
        ObjectNode json = ApiClient.object().put("open", isOpen());
        json.set("rules", ApiClient.JSON.valueToTree(rules));
        return json.set("rulesWhenOpen", ApiClient.JSON.valueToTree(kept));
    }
}
