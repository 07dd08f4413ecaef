package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.config.value.PropertyPreview;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.cli.support.ValueOutput;
import io.latchkey.server.api.plan.PlanStep.Kind;
import io.latchkey.server.config.format.PropertyDiff;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The keys that a change affects, each with its properties. Contains only what the user may read. */
public record PlanPreview(String namespace, List<Row> rows) {
    /** @param properties null if the key is not a document */
    public record Row(ChangePlan.Step step, @Nullable PropertyDiff properties) {
        /** Returns the values of a key without properties, or null if they are binary or may not be read. */
        private PropertyDiff.@Nullable Change plainValues() {
            RemoteValues.Value current = step.current();
            boolean unreadable = current == null && step.kind() != Kind.ADD;
            if (properties != null || unreadable || step.kind() == Kind.KEEP) {
                return null;
            }
            String before = ValueFormatter.text(current == null ? null : current.bytes());
            String after = ValueFormatter.text(step.value());
            return before == null || after == null
                    ? null
                    : PropertyDiff.ofTexts(
                            step.key(), current == null ? null : before, step.value() == null ? null : after);
        }
    }

    public static PlanPreview of(ApiClient client, ChangePlan plan) throws InterruptedException {
        PropertyPreview properties = new PropertyPreview(
                client,
                plan.to(),
                plan.changes().stream().map(ChangePlan.Step::change).toList());
        List<Row> rows = new ArrayList<>();
        for (ChangePlan.Step step : plan.steps()) {
            rows.add(row(properties, step));
        }
        return new PlanPreview(plan.to().namespace(), rows);
    }

    /** Like {@link #read}, but only for keys that are named like files, so that other writes need no further request. */
    public static PlanPreview readDocuments(ApiClient client, KeyName target, List<KeyChange> changes)
            throws InterruptedException {
        return read(
                client,
                target,
                changes.stream()
                        .filter(change -> PropertyPreview.isNamedLikeDocument(change.key()))
                        .toList(),
                changes);
    }

    /** Reads the current values of the keys. */
    static PlanPreview read(ApiClient client, KeyName target, List<KeyChange> changes) throws InterruptedException {
        return read(client, target, changes, changes);
    }

    private static PlanPreview read(ApiClient client, KeyName target, List<KeyChange> listed, List<KeyChange> all)
            throws InterruptedException {
        PropertyPreview properties = new PropertyPreview(client, target, all);
        List<Row> rows = new ArrayList<>();
        for (KeyChange change : listed) {
            try {
                RemoteValues.Value current =
                        RemoteValues.readKey(client, new KeyName(target.namespace(), change.key()));
                if (current != null || change.value() != null) {
                    rows.add(row(properties, step(change, current != null, current)));
                }
            } catch (AccessDeniedException e) {
                rows.add(new Row(
                        step(change, true, null),
                        PropertyPreview.isNamedLikeDocument(change.key())
                                ? PropertyDiff.unknown("the comparison requires read permission on the key")
                                : null));
            }
        }
        return new PlanPreview(target.namespace(), rows);
    }

    private static ChangePlan.Step step(KeyChange change, boolean exists, RemoteValues.@Nullable Value current) {
        Kind kind = change.value() == null ? Kind.DELETE : exists ? Kind.CHANGE : Kind.ADD;
        return new ChangePlan.Step(kind, change.key(), change.value(), current, null);
    }

    private static Row row(PropertyPreview properties, ChangePlan.Step step) throws InterruptedException {
        RemoteValues.Value current = step.current();
        return new Row(
                step,
                step.kind() == Kind.KEEP
                        ? null
                        : properties.changes(step.key(), current == null ? null : current.bytes(), step.value()));
    }

    List<String> lines(ValueOutput values) {
        return rows.stream().flatMap(row -> lines(row, values, false).stream()).toList();
    }

    /** Like {@link #lines(ValueOutput)}, but only counts skipped keys, and the properties of new documents. */
    List<String> summary(ValueOutput values) {
        List<String> lines = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (Row row : rows) {
            if (row.step().kind() == Kind.KEEP) {
                skipped.add(row.step().key());
            } else {
                lines.addAll(lines(row, values, row.step().kind() == Kind.ADD && !values.isRequested()));
            }
        }
        if (!skipped.isEmpty()) {
            lines.add("  " + namespace + ": " + skipped.size() + " skipped with a different value: "
                    + Table.abbreviate(skipped));
        }
        return lines;
    }

    private List<String> lines(Row row, ValueOutput values, boolean brief) {
        ChangePlan.Step step = row.step();
        List<String> lines = new ArrayList<>();
        lines.add(sign(step.kind()) + " " + namespace + "/" + step.key()
                + (step.version() == 0 ? "" : "  (version " + step.version() + ")"));
        PropertyDiff properties = row.properties();
        lines.addAll(
                brief && properties != null && properties.added() > 0
                        ? PropertyPreview.summarize(properties, values.isShown())
                        : PropertyPreview.describe(properties, values.isShown()));
        PropertyDiff.Change plain = values.isRequested() ? row.plainValues() : null;
        if (plain != null) {
            lines.add(PropertyPreview.describeValue(plain));
        }
        return lines;
    }

    private static char sign(Kind kind) {
        return switch (kind) {
            case ADD -> '+';
            case CHANGE, CONFLICT -> '~';
            case DELETE -> '-';
            case KEEP, UNCHANGED, OTHER -> '=';
        };
    }

    /** Prints the rows of documents that already exist, or that have overridden properties. */
    public void noteExistingDocuments(ValueOutput values, Consumer<String> notes) {
        List<Row> documents = rows.stream()
                .filter(row -> row.properties() != null
                        && (row.step().current() != null || row.properties().overridden() > 0))
                .toList();
        new PlanPreview(namespace, documents).summary(values).forEach(notes);
    }

    ArrayNode json(ValueOutput values) {
        ArrayNode changes = Json.array();
        for (Row row : rows) {
            ObjectNode change = changes.addObject()
                    .put("kind", row.step().kind().name())
                    .put("key", row.step().key())
                    .put("version", row.step().version());
            if (row.properties() != null) {
                change.set("properties", Json.tree(row.properties()));
            }
            PropertyDiff.Change plain = values.isRequested() ? row.plainValues() : null;
            if (plain != null) {
                change.put("before", plain.before()).put("after", plain.after());
            }
        }
        return changes;
    }
}
