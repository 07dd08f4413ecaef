package io.latchkey.compat.common;

import io.latchkey.compat.common.PropertyFileParser.MalformedFile;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Properties that count together: a file or, where it is divided by {@code ---}, a part of one; or all keys that are no
 * files.
 *
 * @param name       the key of the file, with the number of the part; empty for the keys that are no files
 * @param onProfiles expressions like {@code prod & !eu}, of which one has to match; empty for all applications
 * @param profile    for which the file is by its name; null for none
 * @param onPlatform where the application has to run; null for anywhere
 */
public record PropertyDocument(
        String name,
        Map<String, String> properties,
        @Nullable String profile,
        List<String> onProfiles,
        @Nullable String onPlatform) {
    /** With these, Spring Boot decides in which applications a source counts. */
    private static final String ACTIVATE = "spring.config.activate.";

    private static final Pattern PLACE = Pattern.compile("\\[\\d+]");

    /** Whether it counts in all applications. */
    public boolean isForAll() {
        return onProfiles.isEmpty() && onPlatform == null;
    }

    /** Whether it counts with these profiles, as far as that is known here: not where the application runs. */
    public boolean isFor(Collection<String> profiles) {
        return onProfiles.isEmpty()
                || onProfiles.stream().anyMatch(expression -> {
                    try {
                        return ProfileExpression.matches(expression, profiles);
                    } catch (MalformedFile e) {
                        throw new IllegalStateException("a parsed file contains an invalid profile expression", e);
                    }
                });
    }

    /** One that has nothing for a profile. */
    public static PropertyDocument forProfile(String profile) {
        return new PropertyDocument("", Map.of(), profile, List.of(profile), null);
    }

    /** What all documents have in common that count in the same applications. */
    public PropertyDocument withoutProperties() {
        return new PropertyDocument("", Map.of(), profile, onProfiles, onPlatform);
    }

    /** The properties by which Spring Boot knows whether others beside them count. */
    public Map<String, String> activation() {
        Map<String, String> all = new LinkedHashMap<>();
        if (!onProfiles.isEmpty()) {
            all.put(ACTIVATE + "on-profile", String.join(",", onProfiles));
        }
        if (onPlatform != null) {
            all.put(ACTIVATE + "on-cloud-platform", onPlatform);
        }
        return all;
    }

    /** The same, for people. */
    public String conditions() {
        return String.join(",", activation().values());
    }

    /** Several as one: each wins over those before it; of lists, the last is there whole. */
    public static Map<String, String> merged(List<PropertyDocument> documents) {
        Map<String, String> merged = new HashMap<>();
        for (PropertyDocument document : documents) {
            if (!merged.isEmpty()) {
                dropLists(merged, document.properties().keySet());
            }
            merged.putAll(document.properties());
        }
        return merged;
    }

    /** Those that are given anew, so that a shorter list does not end in elements of the longer one before. */
    private static void dropLists(Map<String, String> merged, Set<String> anew) {
        Set<String> names = new HashSet<>();
        anew.forEach(name -> names.add(list(name)));
        merged.keySet().removeIf(name -> names.contains(list(name)));
    }

    /** In {@code routes[/api]} the brackets hold a name, and not a place in a list. */
    public static String list(String name) {
        Matcher place = PLACE.matcher(name);
        return place.find() ? name.substring(0, place.start()) : name;
    }
}
