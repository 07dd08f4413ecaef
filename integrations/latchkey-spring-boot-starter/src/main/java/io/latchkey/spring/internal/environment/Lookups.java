package io.latchkey.spring.internal.environment;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The property names that a reader looked up, whether or not they had a value. As in Spring Boot, a name in canonical
 * form matches every spelling of the property, and any other name matches only itself. Thread-safe.
 */
public final class Lookups {
    private final Set<String> names = new HashSet<>();
    private final Map<ConfigurationPropertyName, ConfigurationPropertyName> canonical = new HashMap<>();
    private final Set<String> literal = new HashSet<>();

    /** Parsing is deferred, because most lookups happen during startup and are never needed. */
    private final List<String> unparsed = new ArrayList<>();

    /** Returns whether the name is new. */
    public synchronized boolean add(String name) {
        return names.add(name) && unparsed.add(name);
    }

    public void addAll(Lookups other) {
        other.names().forEach(this::add);
    }

    synchronized void remove(String name) {
        if (names.remove(name)) {
            canonical.clear();
            literal.clear();
            unparsed.clear();
            unparsed.addAll(names);
        }
    }

    public void removeAll(Lookups other) {
        other.names().forEach(this::remove);
    }

    synchronized Set<String> names() {
        return Set.copyOf(names);
    }

    public synchronized int size() {
        return names.size();
    }

    public synchronized boolean contains(String name) {
        return names.contains(name);
    }

    /**
     * Returns whether the property was looked up in canonical form, or is part of a list that was bound. The binder
     * probes each source for the list and its first element, and reads the rest directly from the source that has it.
     */
    public synchronized boolean containsCanonical(ConfigurationPropertyName property) {
        parse();
        ConfigurationPropertyName list = PropertyNames.listOf(property);
        return canonical.containsKey(property)
                || (!list.equals(property) && canonical.containsKey(list) && canonical.containsKey(list.append("[0]")));
    }

    /** Returns the property in the form in which it was first looked up, which decides between its spellings. */
    public synchronized ConfigurationPropertyName asLookedUp(ConfigurationPropertyName property) {
        parse();
        return canonical.getOrDefault(property, property);
    }

    /** Returns whether exactly this non-canonical spelling was looked up. */
    public synchronized boolean containsLiteral(String spelling) {
        parse();
        return literal.contains(spelling);
    }

    public synchronized List<ConfigurationPropertyName> childrenOf(ConfigurationPropertyName parent) {
        parse();
        return canonical.keySet().stream().filter(parent::isParentOf).toList();
    }

    private void parse() {
        for (String name : unparsed) {
            ConfigurationPropertyName property = ConfigurationPropertyName.ofIfValid(name);
            if (property == null) {
                literal.add(name);
            } else {
                canonical.putIfAbsent(property, property);
            }
        }
        unparsed.clear();
    }
}
