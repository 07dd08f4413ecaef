package io.latchkey.server.security.oidc;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maps the identity provider's groups to roles.
 *
 * @param roles the roles of each group
 */
public record GroupRoleMapping(Map<String, Set<String>> roles) {
    /** Matches a group, quoted or without commas, and its role, which follows the last equals sign. */
    private static final Pattern ENTRY = Pattern.compile(
            "(?:\"((?:[^\"]|\"\")*+)\"|([^\",\\r\\n][^,\\r\\n]*?))\\s*=\\s*([^\",=\\r\\n]*?)\\s*(?:[,\\r\\n]|$)");

    private static final Pattern GAP = Pattern.compile("[\\s,]*+");
    /** Prefixes of the components of an LDAP distinguished name, which itself contains commas. */
    private static final Set<String> DN_PREFIXES = Set.of("cn", "ou", "o", "dc", "c", "l", "uid");

    public GroupRoleMapping {
        Map<String, Set<String>> copy = new LinkedHashMap<>();
        roles.forEach((group, its) -> copy.put(normalize(group), Set.copyOf(its)));
        roles = Map.copyOf(copy);
    }

    /**
     * Parses a mapping such as {@code developers=editor, "CN=ops,OU=groups,DC=company"=admin}.
     *
     * @throws IllegalArgumentException if the text is malformed; the message gives the location
     */
    public static GroupRoleMapping parse(String text) {
        Map<String, Set<String>> roles = new LinkedHashMap<>();
        Matcher entry = ENTRY.matcher(text);
        for (int at = gap(text, 0); at < text.length(); at = gap(text, entry.end())) {
            entry.region(at, text.length());
            if (!entry.lookingAt() || entry.group(3).isEmpty()) {
                String rest = text.substring(at).lines().findFirst().orElse("").strip();
                throw new IllegalArgumentException("'" + rest + "' must start with GROUP=ROLE");
            }
            String quoted = entry.group(1);
            String group = quoted == null ? entry.group(2) : quoted.replace("\"\"", "\"");
            if (quoted == null && DN_PREFIXES.contains(group.toLowerCase(Locale.ROOT))) {
                throw new IllegalArgumentException(
                        "a group name that contains commas must be quoted, as in \"CN=ops,OU=groups,DC=company\"=admin, but"
                                + " found " + entry.group().strip());
            }
            roles.computeIfAbsent(group, name -> new LinkedHashSet<>()).add(entry.group(3));
        }
        return new GroupRoleMapping(roles);
    }

    private static int gap(String text, int from) {
        Matcher gap = GAP.matcher(text).region(from, text.length());
        return gap.lookingAt() ? gap.end() : from;
    }

    /** Returns the roles of a member of these groups. */
    List<String> rolesFor(Collection<String> groups) {
        Set<String> found = new LinkedHashSet<>();
        groups.forEach(group -> found.addAll(roles.getOrDefault(normalize(group), Set.of())));
        return new ArrayList<>(found);
    }

    /**
     * Normalizes a Keycloak group path such as {@code /developers} or {@code /company/ops}. Only the leading slash may
     * be omitted, so that creating a nested group cannot confer the roles of a top-level one.
     */
    private static String normalize(String group) {
        return group.startsWith("/") ? group.substring(1) : group;
    }
}
