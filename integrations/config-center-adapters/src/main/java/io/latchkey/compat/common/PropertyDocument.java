package io.latchkey.compat.common;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.split.PropertyNames;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Profiles;

/**
 * Properties that are activated together: a file, one {@code ---} section of a file, or all plain keys.
 *
 * @param name the file's key with the section number, or empty for the plain keys
 * @param properties in file order; a value is a String, or a Boolean or Number from YAML
 * @param onProfiles expressions such as {@code prod & !eu}, one of which must match; empty for all applications
 * @param profile the profile in the file's name, or null
 * @param onPlatform the required cloud platform, or null for any
 */
public record PropertyDocument(
        String name,
        Map<String, Object> properties,
        @Nullable String profile,
        List<String> onProfiles,
        @Nullable String onPlatform) {
    /** The properties with which Spring Boot decides whether a source is active. */
    private static final String ACTIVATE = "spring.config.activate.";

    /** Charges the properties of a file, with their copies in a response. Those of plain keys are charged in advance. */
    void charge() {
        if (!name.isEmpty()) {
            ExpansionBudget.charge(ExpansionBudget.ENTRY_BYTES * (4L + properties.size() + onProfiles.size()));
            properties.forEach((property, value) -> ExpansionBudget.chargeEntry(property, value.toString()));
            onProfiles.forEach(expression -> ExpansionBudget.charge(expression.length()));
        }
    }

    /** Returns whether the document is active in all applications. */
    public boolean isUnconditional() {
        return onProfiles.isEmpty() && onPlatform == null;
    }

    /** Returns whether the document is active with these profiles. The platform is unknown here and is not checked. */
    public boolean isActiveFor(Collection<String> profiles) {
        return onProfiles.isEmpty()
                || Profiles.of(onProfiles.toArray(String[]::new)).matches(profiles::contains);
    }

    /** Returns an empty document for a profile. */
    public static PropertyDocument forProfile(String profile) {
        return new PropertyDocument("", Map.of(), profile, List.of(profile), null);
    }

    /** Returns only the activation conditions, which are equal for documents that are active together. */
    public PropertyDocument withoutProperties() {
        return new PropertyDocument("", Map.of(), profile, onProfiles, onPlatform);
    }

    /** Returns the activation properties for Spring Boot. */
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

    /** Describes the activation conditions. */
    public String conditions() {
        return String.join(",", activation().values());
    }

    /**
     * Merges documents in increasing precedence. A list is replaced as a whole. The result has the order in which Spring
     * Boot binds a map: the highest document first.
     */
    public static Map<String, Object> merged(List<PropertyDocument> documents) {
        Map<String, Object> merged = new LinkedHashMap<>();
        Set<String> defined = new HashSet<>();
        for (int i = documents.size() - 1; i >= 0; i--) {
            Map<String, Object> properties = documents.get(i).properties();
            properties.forEach((name, value) -> {
                if (defined.isEmpty() || !defined.contains(PropertyNames.unit(name))) {
                    merged.put(name, value);
                }
            });
            if (i > 0) {
                properties.keySet().forEach(name -> defined.add(PropertyNames.unit(name)));
            }
        }
        return merged;
    }
}
