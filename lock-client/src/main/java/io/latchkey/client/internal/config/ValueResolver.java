package io.latchkey.client.internal.config;

import io.latchkey.client.ConfigCipher;
import io.latchkey.client.internal.binding.EncryptedValues;
import io.latchkey.client.internal.binding.Placeholders;
import io.latchkey.client.internal.binding.Placeholders.Resolved;
import io.latchkey.client.internal.binding.Placeholders.Source;
import io.latchkey.client.internal.binding.ValueConversionException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Transforms published values into the values that the application sees. Confined to the thread that writes the local
 * copy.
 */
final class ValueResolver {
    /** Overrides that take precedence over published values. */
    private final Map<String, String> overrides;

    /** The published values of the overridden keys. Readable by any thread. */
    private final Map<String, StoredValue> shadowed = new ConcurrentHashMap<>();

    private final ConfigCipher cipher;
    private boolean begun;
    private final boolean placeholders;
    /** Values with placeholders, as published. */
    private final Map<String, StoredValue> templates = new HashMap<>();
    /** The keys that each template depends on. */
    private final Map<String, Set<String>> dependencies = new HashMap<>();

    /** The other templates that depend on each key. */
    private final Map<String, Set<String>> dependents = new HashMap<>();

    /**
     * @param overrides overrides that take precedence over published values
     * @param placeholders whether to resolve placeholders
     */
    ValueResolver(Map<String, String> overrides, ConfigCipher cipher, boolean placeholders) {
        this.overrides = overrides;
        this.cipher = cipher;
        this.placeholders = placeholders;
    }

    /**
     * Converts published updates into visible updates.
     *
     * @param shown returns the last result for a key
     */
    List<LocalKeyTable.Update> resolve(
            List<LocalKeyTable.Update> updates, Function<String, @Nullable StoredValue> shown) {
        List<LocalKeyTable.Update> visible = overrides.isEmpty() ? updates : applyOverrides(updates);
        List<LocalKeyTable.Update> clear = visible.stream().map(this::decrypt).toList();
        return placeholders ? resolvePlaceholders(clear, shown) : clear;
    }

    LocalKeyTable.Update decrypt(LocalKeyTable.Update update) {
        StoredValue value = update.value();
        String text = value == null ? null : value.text;
        if (value == null || text == null || !EncryptedValues.isEncrypted(text)) {
            return update;
        }
        StoredValue clear;
        try {
            clear = value.withVisibleText(EncryptedValues.decrypt(text, cipher), null, true, value.zxid);
        } catch (ValueConversionException e) {
            clear = value.withVisibleText(null, e.getMessage(), true, value.zxid);
        }
        return new LocalKeyTable.Update(update.key(), clear, update.zxid());
    }

    /** Returns whether the visible value would depend on other keys. */
    boolean isTemplate(LocalKeyTable.Update update) {
        StoredValue value = update.value();
        return placeholders && value != null && Placeholders.containsPlaceholder(value.text);
    }

    private List<LocalKeyTable.Update> applyOverrides(List<LocalKeyTable.Update> updates) {
        List<LocalKeyTable.Update> visible = new ArrayList<>();
        if (!begun) {
            begun = true;
            overrides.forEach((key, text) -> visible.add(
                    new LocalKeyTable.Update(key, StoredValue.of(text.getBytes(StandardCharsets.UTF_8), 0, 0), 0)));
        }
        for (LocalKeyTable.Update update : updates) {
            if (!overrides.containsKey(update.key())) {
                visible.add(update);
            } else if (update.value() == null) {
                shadowed.remove(update.key());
            } else {
                shadowed.put(update.key(), update.value());
            }
        }
        return visible;
    }

    /** Returns the published value of an overridden key, or null if it is not published. Thread-safe. */
    @Nullable
    StoredValue shadowed(String key) {
        return shadowed.get(key);
    }

    /** Returns the published values behind the given visible ones. */
    Map<String, StoredValue> published(Map<String, StoredValue> shown) {
        Map<String, StoredValue> published = new TreeMap<>(shown);
        published.keySet().removeAll(overrides.keySet());
        published.putAll(shadowed);
        return published;
    }

    private List<LocalKeyTable.Update> resolvePlaceholders(
            List<LocalKeyTable.Update> updates, Function<String, @Nullable StoredValue> shown) {
        Map<String, LocalKeyTable.Update> changed = new HashMap<>();
        long newest = -1;
        for (LocalKeyTable.Update update : updates) {
            changed.put(update.key(), update);
            newest = Math.max(newest, update.zxid());
            StoredValue value = update.value();
            if (value != null && !value.secret && Placeholders.containsPlaceholder(value.text)) {
                templates.put(update.key(), value);

            } else {
                templates.remove(update.key());
                setDependencies(update.key(), Set.of());
            }
        }
        if (templates.isEmpty()) {
            return updates;
        }
        List<LocalKeyTable.Update> all = new ArrayList<>(updates);
        all.removeIf(update -> templates.containsKey(update.key()));
        Placeholders filler = new Placeholders(key -> source(key, changed, shown));
        for (String key : dependentsOf(changed.keySet())) {
            Resolved filled = filler.resolve(key);
            setDependencies(key, filled.dependencies());
            all.add(update(key, filled, newest, shown.apply(key)));
        }
        return all;
    }

    private void setDependencies(String template, Set<String> used) {
        for (String key : dependencies.getOrDefault(template, Set.of())) {
            dependents.computeIfPresent(
                    key, (_, others) -> others.remove(template) && others.isEmpty() ? null : others);
        }
        dependencies.compute(template, (_, _) -> used.isEmpty() ? null : used);
        used.stream()
                .filter(key -> !key.equals(template))
                .forEach(key ->
                        dependents.computeIfAbsent(key, _ -> new HashSet<>()).add(template));
    }

    /** Returns whether the placeholders of another key refer to this one. */
    boolean isReferenced(String key) {
        return dependents.containsKey(key);
    }

    /** Returns the templates among these keys, and those that depend on one of them. */
    private Set<String> dependentsOf(Set<String> changed) {
        Set<String> found = new HashSet<>();
        for (String key : changed) {
            found.addAll(dependents.getOrDefault(key, Set.of()));
            if (templates.containsKey(key)) {
                found.add(key);
            }
        }
        return found;
    }

    private @Nullable Source source(
            String key, Map<String, LocalKeyTable.Update> changed, Function<String, @Nullable StoredValue> shown) {
        LocalKeyTable.Update update = changed.get(key);
        StoredValue value = templates.get(key);
        if (value == null) {
            value = update != null ? update.value() : shown.apply(key);
        }
        return value == null ? null : new Source(value.text, value.secret);
    }

    /** @param newest the zxid of the latest change that contributed to this one */
    private LocalKeyTable.Update update(String key, Resolved filled, long newest, @Nullable StoredValue before) {
        StoredValue template = Objects.requireNonNull(templates.get(key));
        long since = before != null && Objects.equals(before.text, filled.text()) ? before.zxid : newest;
        long zxid = Math.max(template.zxid, since);
        return new LocalKeyTable.Update(
                key, template.withVisibleText(filled.text(), filled.fault(), filled.secret(), zxid), zxid);
    }
}
