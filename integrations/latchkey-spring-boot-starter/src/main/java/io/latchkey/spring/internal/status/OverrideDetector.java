package io.latchkey.spring.internal.status;

import io.latchkey.client.UnusedReason;
import io.latchkey.client.WhyUnused;
import io.latchkey.spring.internal.beans.ReconciliationRound;
import io.latchkey.spring.internal.document.PropertyDocument;
import io.latchkey.spring.internal.environment.ImportedKey;
import io.latchkey.spring.internal.environment.ImportedNamespace;
import io.latchkey.spring.internal.environment.NamespaceSource;
import io.latchkey.spring.internal.environment.PropertySnapshot;
import io.latchkey.spring.internal.environment.PropertySnapshot.Definition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.PropertySourceOrigin;
import org.springframework.boot.origin.SystemEnvironmentOrigin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.PropertySource;

/** Finds keys whose values are not in use because another source, file, key or spelling takes precedence. */
final class OverrideDetector {
    private static final String LOCAL_FILE = "the local file ";

    private final ReconciliationRound round;
    private final Map<ImportedKey, Set<String>> lastChanged;

    /** @param lastChanged the properties that the last change of each key affected, if it is known */
    OverrideDetector(ReconciliationRound round, Map<ImportedKey, Set<String>> lastChanged) {
        this.round = round;
        this.lastChanged = lastChanged;
    }

    /** Returns the affected keys of a namespace, with the reasons. */
    Map<ImportedKey, UnusedReason> detect(ImportedNamespace namespace) {
        Map<ImportedKey, UnusedReason> reasons = new HashMap<>();
        Map<String, String> plainKeys = namespace.plainKeys();
        boolean replaced = NamespaceSource.in(round.context.getEnvironment()).stream()
                .noneMatch(source -> source.namespace.equals(namespace));
        round.desired.byKey().forEach((key, definitions) -> {
            if (key.namespace().equals(namespace)) {
                definitions.values().stream()
                        .sorted(Comparator.comparing(Definition::spelling))
                        .forEach(each -> reasons.computeIfAbsent(
                                key,
                                same -> replaced
                                        ? whyNotCopied(each)
                                        : whyOverridden(each, !plainKeys.containsKey(key.name()))));
            }
        });
        // Two keys such as pool/max and pool.max define the same property, so the snapshot has only the winner.
        plainKeys.forEach((name, property) -> {
            ImportedKey key = new ImportedKey(namespace, name);
            Definition winner = round.desired.bySpelling().get(property);
            if (winner != null && !round.desired.byKey().containsKey(key)) {
                reasons.put(key, WhyUnused.OVERRIDDEN.because(winner.key().toString()));
            }
        });
        return reasons;
    }

    /** A library has replaced the source with a copy, which no longer changes. */
    private @Nullable UnusedReason whyNotCopied(Definition definition) {
        Winner winner = winner(definition.property());
        ConfigurationProperty copy = winner == null ? null : winner.property();
        return copy != null && String.valueOf(copy.getValue()).equals(definition.value())
                ? null
                : WhyUnused.RESTART.because("another library keeps a copy of the application's properties");
    }

    /**
     * A file usually has some properties that are overridden on purpose, so only those of its last change count. After
     * a start without a gray value, the last change is unknown, and all count except those that a profile-specific file
     * overrides.
     */
    private @Nullable UnusedReason whyOverridden(Definition definition, boolean file) {
        Set<String> changed = lastChanged.get(definition.key());
        if (file && changed != null && !changed.contains(definition.spelling())) {
            return null;
        }
        Winner winner = winner(round.reads.everRead.asLookedUp(definition.property()));
        if (winner == null) {
            return null;
        }
        String name = winner.describe();
        String remedy = name.startsWith(LOCAL_FILE) ? KeyStatus.LOCAL_FILE_REMEDY : "";
        NamespaceSource ours = NamespaceSource.behind(winner.source());
        PropertyDocument document = ours == null ? null : ours.document();
        if (ours != null && document != null) {
            String spelling = winner.spelling();
            ImportedKey key = new ImportedKey(ours.namespace, document.keyOf(spelling));
            boolean sameKey = key.equals(definition.key());
            if (sameKey
                    ? spelling.equals(definition.spelling())
                    : changed == null && file && document.profile() != null) {
                return null;
            }
            name = sameKey ? "'" + spelling + "' in the same file" : key.toString();
            remedy = "";
        }
        return WhyUnused.OVERRIDDEN.because((file ? name + " (" + definition.spelling() + ")" : name) + remedy);
    }

    /**
     * Returns the first source that defines a property. A list is taken from one source as a whole, and within that
     * source {@code hosts=a,b} takes precedence over {@code hosts[0]=a}.
     */
    private @Nullable Winner winner(ConfigurationPropertyName property) {
        ConfigurationPropertyName list = PropertySnapshot.listOf(property);
        boolean element = !list.equals(property);
        for (ConfigurationPropertySource source : round.sources) {
            ConfigurationProperty found = find(source, list);
            if (found == null) {
                found = find(source, element ? property : list.append("[0]"));
            }
            if (found != null || (element && source.containsDescendantOf(list) == ConfigurationPropertyState.PRESENT)) {
                return new Winner(source, found, list);
            }
        }
        return null;
    }

    private static @Nullable ConfigurationProperty find(
            ConfigurationPropertySource source, ConfigurationPropertyName name) {
        try {
            return source.getConfigurationProperty(name);
        } catch (RuntimeException e) {
            // A wrapper cannot decrypt the value, but this source still takes precedence.
            return new ConfigurationProperty(name, "", null);
        }
    }

    /** @param property null if the source has only other elements of {@code list} */
    private record Winner(
            ConfigurationPropertySource source,
            @Nullable ConfigurationProperty property,
            ConfigurationPropertyName list) {

        String spelling() {
            if (property == null) {
                return list + "[0]";
            }
            return property.getOrigin() instanceof PropertySourceOrigin origin
                    ? origin.getPropertyName()
                    : property.getName().toString();
        }

        /** Describes a source that is not a namespace. */
        String describe() {
            Origin origin = property == null ? null : property.getOrigin();
            if (origin instanceof PropertySourceOrigin outer) {
                origin = OriginLookup.getOrigin(outer.getPropertySource(), outer.getPropertyName());
            }
            if (origin instanceof SystemEnvironmentOrigin variable) {
                return "the environment variable " + variable.getProperty();
            } else if (origin instanceof TextResourceOrigin text && text.getResource() != null) {
                String file = text.getResource().getFilename();
                return LOCAL_FILE + (file == null ? text.getResource().getDescription() : file);
            }
            String name = source.getUnderlyingSource() instanceof PropertySource<?> known ? known.getName() : "";
            return switch (name) {
                case "commandLineArgs" -> "the command line";
                case "systemProperties" -> "the system property " + spelling();
                case "systemEnvironment" -> "the environment";
                default -> name;
            };
        }
    }
}
