package io.latchkey.compat.springcloud;

import io.latchkey.compat.common.PropertyDocument;
import io.latchkey.server.http.support.ProblemException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Applies {@code spring.profiles.include} and {@code spring.profiles.group.*} as Spring Cloud Config Server does. */
final class ProfileGroups {
    private static final int ADDED_MAX = 100;

    /** Excludes placeholders, which only the client can resolve. */
    private static final Pattern PROFILE = Pattern.compile("[\\p{L}\\p{N}_.+@-]+");

    private final List<Map<String, Object>> documents;
    private final int profilesMax;
    private final Set<String> profiles = new LinkedHashSet<>();

    private ProfileGroups(List<Map<String, Object>> documents, int profilesMax) {
        this.documents = documents;
        this.profilesMax = profilesMax;
    }

    /**
     * Returns the requested profiles and those that they activate, lowest precedence first.
     *
     * @param documents those of the namespaces without a profile, highest precedence first
     */
    static List<String> expand(List<String> requested, List<PropertyDocument> documents) {
        ProfileGroups groups = new ProfileGroups(
                documents.stream()
                        .filter(PropertyDocument::isUnconditional)
                        .map(PropertyDocument::properties)
                        .toList(),
                requested.size() + ADDED_MAX);
        requested.forEach(groups::add);
        groups.documents.forEach(
                document -> list(document, "spring.profiles.include").forEach(groups::add));
        return List.copyOf(groups.profiles);
    }

    private void add(String profile) {
        if (!profiles.add(profile)) {
            return;
        } else if (profiles.size() > profilesMax) {
            throw ProblemException.badRequest(
                    "spring.profiles.include and spring.profiles.group must not add more than " + ADDED_MAX
                            + " profiles; merge some of them");
        }
        String group = "spring.profiles.group." + profile;
        documents.stream()
                .filter(document -> document.containsKey(group) || document.containsKey(group + "[0]"))
                .findFirst()
                .ifPresent(document -> list(document, group).forEach(this::add));
    }

    private static List<String> list(Map<String, Object> document, String name) {
        List<String> items = new ArrayList<>(
                List.of(document.getOrDefault(name, "").toString().split(",", -1)));
        for (int i = 0; document.containsKey(name + "[" + i + "]"); i++) {
            items.add(document.getOrDefault(name + "[" + i + "]", "").toString());
        }
        return items.stream()
                .map(String::strip)
                .filter(PROFILE.asMatchPredicate())
                .toList();
    }
}
