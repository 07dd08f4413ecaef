package io.latchkey.cli.config.value;

import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.NamespaceFormats;
import io.latchkey.server.config.format.CheckLevel;
import io.latchkey.server.config.format.PropertyDiff;
import io.latchkey.server.config.format.PropertyParser;
import io.latchkey.server.config.format.ValueFormat;
import io.latchkey.server.config.validation.FormatSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the properties that changes to the keys of one namespace remove, change and add. Not thread-safe. */
public final class PropertyPreview {
    private static final String INDENT = "    ";
    /** Every YAML or JSON mapping, and nearly every properties file, contains one of these. */
    private static final String SEPARATORS = ":=";

    private final ApiClient client;
    private final KeyName namespace;
    private final @Nullable OverridingKeys overriding;
    private @Nullable FormatSettings formats;

    /** Compares values that are not being published. */
    public PropertyPreview(ApiClient client, KeyName namespace) {
        this.client = client;
        this.namespace = namespace;
        this.overriding = null;
    }

    /** Previews changes that are published together, and marks the properties that another key overrides. */
    public PropertyPreview(ApiClient client, KeyName namespace, List<KeyChange> changes) {
        this.client = client;
        this.namespace = namespace;
        this.overriding = new OverridingKeys(client, namespace, changes);
    }

    /** Returns indented lines with secrets masked, or none if the key is not a document. A null value is absent. */
    public List<String> lines(String key, byte @Nullable [] before, byte @Nullable [] after)
            throws InterruptedException {
        return describe(changes(key, before, after), true);
    }

    public @Nullable PropertyDiff changes(String key, byte @Nullable [] before, byte @Nullable [] after)
            throws InterruptedException {
        return isNamedLikeDocument(key) || hasSeparator(before) || hasSeparator(after)
                ? PropertyDiff.between(
                        key,
                        format(key),
                        before,
                        after,
                        overriding == null ? PropertyDiff.Overrides.NONE : overriding.of(key))
                : null;
    }

    public static boolean isNamedLikeDocument(String key) {
        return PropertyParser.supports(ValueFormat.ofKey(key));
    }

    private static boolean hasSeparator(byte @Nullable [] value) {
        return value != null
                && new String(value, StandardCharsets.ISO_8859_1).chars().anyMatch(c -> SEPARATORS.indexOf(c) >= 0);
    }

    /** Returns the declared format, or the one that the name implies if the user may not read the declarations. */
    public ValueFormat format(String key) throws InterruptedException {
        if (formats == null) {
            Map<String, ValueFormat> declared = new HashMap<>();
            try {
                client.get(namespace.namespaceApiPath() + "/formats", NamespaceFormats.class)
                        .declarations()
                        .forEach((pattern, rule) -> {
                            String name = rule.format();
                            ValueFormat format = name == null ? null : ValueFormat.fromName(name);
                            if (format != null) {
                                declared.put(pattern, format);
                            }
                        });
            } catch (CliException e) {
                if (e.exitCode() != ExitCode.NOT_FOUND && !(e instanceof AccessDeniedException)) {
                    throw e;
                }
            }
            formats = new FormatSettings(CheckLevel.WARN, declared, Map.of());
        }
        return formats.format(key);
    }

    /** @param withValues false to list only the names */
    public static List<String> describe(@Nullable PropertyDiff changes, boolean withValues) {
        if (changes == null) {
            return List.of();
        } else if (changes.problem() != null) {
            return List.of(INDENT + "properties are not listed: " + changes.problem());
        } else if (changes.changes().isEmpty()) {
            return List.of(INDENT + "no property changes");
        }
        List<String> lines = new ArrayList<>();
        lines.add(counts(changes));
        changes.changes()
                .forEach(change -> lines.add(INDENT + line(change, withValues).replace("\n", "\\n")));
        if (changes.omitted() > 0) {
            lines.add(INDENT + "and " + changes.omitted() + " more");
        }
        return lines;
    }

    /** Returns the counts, and lists only the properties that another key overrides. */
    public static List<String> summarize(PropertyDiff changes, boolean withValues) {
        Stream<String> overridden = changes.changes().stream()
                .filter(change -> change.overriddenBy() != null)
                .map(change -> INDENT + line(change, withValues).replace("\n", "\\n"));
        return Stream.concat(Stream.of(counts(changes)), overridden).toList();
    }

    /** Returns the line with the values of a key that has no properties. */
    public static String describeValue(PropertyDiff.Change change) {
        return INDENT + "value: " + values(change).replace("\n", "\\n");
    }

    private static String counts(PropertyDiff changes) {
        return INDENT + "properties: " + changes.removed() + " removed, " + changes.changed() + " changed, "
                + changes.added() + " added"
                + (changes.overridden() == 0 ? "" : "; " + changes.overridden() + " overridden");
    }

    private static String values(PropertyDiff.Change change) {
        return Stream.of(change.before(), change.after())
                .filter(Objects::nonNull)
                .map(value -> value.isEmpty() || !value.equals(value.strip()) ? '"' + value + '"' : value)
                .collect(Collectors.joining(" -> "));
    }

    private static String line(PropertyDiff.Change change, boolean withValues) {
        return (change.before() == null ? "+ " : change.after() == null ? "- " : "~ ")
                + change.name()
                + (withValues ? " = " + values(change) : "")
                + (change.condition().isEmpty() ? "" : "  (" + change.condition() + ")")
                + (change.overriddenBy() == null
                        ? ""
                        : "  (no effect: overridden by key '" + change.overriddenBy() + "')");
    }
}
