package io.latchkey.spring.internal.status;

import io.latchkey.spring.internal.beans.ReconciliationRound;
import io.latchkey.spring.internal.environment.ImportedKey;
import io.latchkey.spring.internal.environment.NamespaceSource;
import io.latchkey.spring.internal.environment.PropertyNames;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import io.latchkey.spring.internal.environment.PropertySnapshot.Definition;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Tracks the keys that are overridden or unread. Every key of a large namespace may be one, so a status is kept until
 * one of its inputs changes: the definitions and reads of the key's properties, or the application's other sources.
 * Confined to the refresher thread.
 */
final class DefinitionStatuses {
    private static final int NAMED_MAX = 3;

    private final Map<ImportedKey, Set<String>> lastChanged;
    private final Map<ImportedKey, KeyStatus> statuses = new HashMap<>();
    private Set<ImportedKey> outdated = new HashSet<>();
    private PropertySnapshot snapshot = PropertySnapshot.EMPTY;
    private List<Object> sources = List.of();

    /** @param lastChanged the properties that the last change of each key affected, if it is known */
    DefinitionStatuses(Map<ImportedKey, Set<String>> lastChanged) {
        this.lastChanged = lastChanged;
    }

    @Nullable
    KeyStatus get(ImportedKey key) {
        return statuses.get(key);
    }

    /** Signals that a key's entry in {@code lastChanged} is new. */
    void changed(ImportedKey key) {
        outdated.add(key);
    }

    /** Returns the keys whose status may have changed. */
    Set<ImportedKey> update(ReconciliationRound round) {
        Set<ConfigurationPropertyName> wholes = round.desired.changedWholes(snapshot);
        round.reads.takeFirstReads(name -> wholes.add(PropertyNames.listOf(name)));
        for (ConfigurationPropertyName whole : wholes) {
            snapshot.definitionsOf(whole).forEach(each -> outdated.add(each.key()));
            round.desired.definitionsOf(whole).forEach(each -> outdated.add(each.key()));
        }
        snapshot = round.desired;
        List<Object> now = round.context.getEnvironment().getPropertySources().stream()
                .map(DefinitionStatuses::fingerprint)
                .distinct()
                .toList();
        if (!now.equals(sources)) {
            outdated.addAll(snapshot.byKey().keySet());
            sources = now;
        }
        OverrideDetector overrides = new OverrideDetector(round);
        for (ImportedKey key : outdated) {
            Collection<Definition> definitions =
                    snapshot.byKey().getOrDefault(key, Map.of()).values();
            KeyStatus overridden = overrides.detect(definitions, lastChanged.get(key));
            statuses.compute(key, (_, _) -> overridden == null ? unread(key, definitions, round) : overridden);
        }
        Set<ImportedKey> updated = outdated;
        outdated = new HashSet<>();
        return updated;
    }

    /** Returns a value that changes with the names that another source can override. */
    private static Object fingerprint(PropertySource<?> source) {
        NamespaceSource ours = NamespaceSource.behind(source);
        if (ours != null) {
            return ours.namespace;
        }
        return source instanceof EnumerablePropertySource<?> listed && source.getSource() instanceof Map
                ? List.of(source.getName(), Arrays.asList(listed.getPropertyNames()))
                : source.getName();
    }

    /** For a file that has changed, only the properties of its last change are of interest. */
    private @Nullable KeyStatus unread(ImportedKey key, Collection<Definition> definitions, ReconciliationRound round) {
        Set<String> changed = lastChanged.get(key);
        List<String> unread = definitions.stream()
                .filter(each -> changed == null || changed.contains(each.spelling()))
                .filter(each -> !each.isAmong(round.reads.everRead))
                .map(Definition::spelling)
                .sorted()
                .toList();
        if (unread.isEmpty()) {
            return null;
        }
        String names = unread.stream().limit(NAMED_MAX).collect(Collectors.joining("', '", "'", "'"));
        String more = unread.size() > NAMED_MAX ? " and " + (unread.size() - NAMED_MAX) + " more" : "";
        return new KeyStatus(
                KeyStatus.Kind.UNREAD, "nothing has read " + names + more + " by name; check the spelling");
    }
}
