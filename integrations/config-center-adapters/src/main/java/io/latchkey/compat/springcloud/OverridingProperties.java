package io.latchkey.compat.springcloud;

import io.latchkey.compat.common.PropertyDocument;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.split.PropertyNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The properties of documents with higher precedence, matched in any spelling as Spring Boot does. */
final class OverridingProperties {
    private final Set<String> spellings = new HashSet<>();
    private final Map<String, Object> values = new HashMap<>();

    /** Properties that are not list elements, and the lists of those that are. */
    private final Set<String> defined = new HashSet<>();

    /** Adds a document whose precedence is lower than that of all documents added so far. */
    void add(PropertyDocument document) {
        document.properties().forEach((property, value) -> {
            ExpansionBudget.chargeEntry(property, property);
            spellings.add(property);
            values.putIfAbsent(PropertyNames.relaxed(property), value);
            defined.add(PropertyNames.relaxedUnit(property));
        });
    }

    /** Returns a copy of a lower document that cannot override these properties, wherever it is served. */
    PropertyDocument removeFrom(PropertyDocument lower) {
        Map<String, Object> remaining = new LinkedHashMap<>();
        lower.properties().forEach((property, value) -> {
            String list = PropertyNames.unit(property);
            Object winner = values.get(PropertyNames.relaxed(property));
            if (!defined.contains(PropertyNames.relaxed(list))) {
                remaining.put(property, value);
            } else if (winner != null && list.equals(property) && !spellings.contains(property)) {
                remaining.put(property, winner); // A placeholder may refer to exactly this spelling.
            }
        });
        return new PropertyDocument(lower.name(), remaining, lower.profile(), lower.onProfiles(), lower.onPlatform());
    }
}
