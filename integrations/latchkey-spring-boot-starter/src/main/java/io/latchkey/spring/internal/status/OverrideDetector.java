package io.latchkey.spring.internal.status;

import io.latchkey.client.WhyUnused;
import io.latchkey.spring.internal.beans.ReconciliationRound;
import io.latchkey.spring.internal.document.PropertyDocument;
import io.latchkey.spring.internal.environment.ImportedKey;
import io.latchkey.spring.internal.environment.Namespace;
import io.latchkey.spring.internal.environment.NamespaceSource;
import io.latchkey.spring.internal.environment.PropertyNames;
import io.latchkey.spring.internal.environment.PropertySnapshot.Definition;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Objects;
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
    private final ReconciliationRound round;
    private final Set<Namespace> installed = new HashSet<>();

    OverrideDetector(ReconciliationRound round) {
        this.round = round;
        NamespaceSource.in(round.context.getEnvironment()).forEach(source -> installed.add(source.namespace));
    }

    /**
     * Returns why one of a key's definitions is not in use, or null.
     *
     * @param changed the properties that the key's last change affected, or null if it is unknown
     */
    @Nullable
    KeyStatus detect(Collection<Definition> definitions, @Nullable Set<String> changed) {
        return definitions.stream()
                .sorted(Comparator.comparing(Definition::spelling))
                .map(each ->
                        installed.contains(each.key().namespace()) ? whyOverridden(each, changed) : whyNotCopied(each))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** A library has replaced the source with a copy, which no longer changes. */
    private @Nullable KeyStatus whyNotCopied(Definition definition) {
        Winner winner = winner(definition.property());
        ConfigurationProperty copy = winner == null ? null : winner.property();
        return copy != null && String.valueOf(copy.getValue()).equals(definition.value())
                ? null
                : KeyStatus.notInUse(
                        WhyUnused.RESTART.because("another library keeps a copy of the application's properties"));
    }

    /**
     * A file usually has some properties that are overridden on purpose, so only those of its last change count. After
     * a start without a gray value, the last change is unknown, and all count except those that a profile-specific file
     * overrides.
     */
    private @Nullable KeyStatus whyOverridden(Definition definition, @Nullable Set<String> changed) {
        boolean file = definition.isInFile();
        if (file && changed != null && !changed.contains(definition.spelling())) {
            return null;
        }
        Winner winner = winner(round.reads.everRead.asLookedUp(definition.property()));
        if (winner == null) {
            return null;
        }
        String property = file ? " (" + definition.spelling() + ")" : "";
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
            String name = sameKey ? "'" + spelling + "' in the same file" : key.toString();
            return overridden(KeyStatus.Kind.OVERRIDDEN, name + property);
        }
        if (winner.origin() instanceof TextResourceOrigin text && text.getResource() != null) {
            String name = Objects.requireNonNullElse(
                    text.getResource().getFilename(), text.getResource().getDescription());
            return overridden(
                    KeyStatus.Kind.OVERRIDDEN_BY_LOCAL_FILE,
                    "the local file " + name + property + "; remove the property from that file, or delete the file");
        }
        return overridden(KeyStatus.Kind.OVERRIDDEN, winner.describe() + property);
    }

    private static KeyStatus overridden(KeyStatus.Kind kind, String by) {
        return new KeyStatus(kind, WhyUnused.OVERRIDDEN.because(by).text());
    }

    /**
     * Returns the first source that defines a property. A list is taken from one source as a whole, and within that
     * source {@code hosts=a,b} takes precedence over {@code hosts[0]=a}.
     */
    private @Nullable Winner winner(ConfigurationPropertyName property) {
        ConfigurationPropertyName list = PropertyNames.listOf(property);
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

        @Nullable
        Origin origin() {
            Origin origin = property == null ? null : property.getOrigin();
            return origin instanceof PropertySourceOrigin outer
                    ? OriginLookup.getOrigin(outer.getPropertySource(), outer.getPropertyName())
                    : origin;
        }

        /** Describes a source that is neither a namespace nor a file. */
        String describe() {
            if (origin() instanceof SystemEnvironmentOrigin variable) {
                return "the environment variable " + variable.getProperty();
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
