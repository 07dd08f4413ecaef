package io.latchkey.compat.springcloud;

import io.latchkey.compat.common.PropertyDocument;
import io.latchkey.server.common.ExpansionBudget;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The properties of documents with higher precedence, matched in any spelling as Spring Boot does. */
final class OverridingProperties {
    private final Set<String> spellings = new HashSet<>();
    private final Map<String, String> values = new HashMap<>();

    /** Properties that are not list elements, and the lists of those that are. */
    private final Set<String> defined = new HashSet<>();

    /** Adds a document whose precedence is lower than that of all documents added so far. */
    void add(PropertyDocument document) {
        document.properties().forEach((property, value) -> {
            ExpansionBudget.chargeEntry(property, property);
            spellings.add(property);
            values.putIfAbsent(relaxed(property), value);
            defined.add(relaxed(PropertyDocument.listName(property)));
        });
    }

    /** Returns a copy of a lower document that cannot override these properties, wherever it is served. */
    PropertyDocument removeFrom(PropertyDocument lower) {
        Map<String, String> remaining = new LinkedHashMap<>();
        lower.properties().forEach((property, value) -> {
            String list = PropertyDocument.listName(property);
            String winner = values.get(relaxed(property));
            if (!defined.contains(relaxed(list))) {
                remaining.put(property, value);
            } else if (winner != null && list.equals(property) && !spellings.contains(property)) {
                remaining.put(property, winner); // A placeholder may refer to exactly this spelling.
            }
        });
        return new PropertyDocument(lower.name(), remaining, lower.profile(), lower.onProfiles(), lower.onPlatform());
    }

    /** Spring Boot ignores case, hyphens and underscores, except within brackets. */
    private static String relaxed(String name) {
        StringBuilder relaxed = new StringBuilder();
        boolean inBrackets = false;
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            inBrackets = c == '[' || (inBrackets && c != ']');
            if (inBrackets) {
                relaxed.append(c);
            } else if (c != '-' && c != '_') {
                relaxed.append(Character.toLowerCase(c));
            }
        }
        return relaxed.toString();
    }
}
