package io.latchkey.server.config;

import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A write whose new values are validated first. Values that are already stored are not validated, so that an old
 * malformed value does not block other changes.
 */
public final class ValidatedWrite implements ConfigWrite {
    private final ConfigWrite write;
    private final String namespace;
    private final @Nullable CheckLevel requestedLevel;
    private final boolean isLong;
    private final SchemaValidator schemas = new SchemaValidator();

    private volatile List<ValidationIssue> findings = List.of();

    /**
     * @param requestedLevel the level in the request, or null for the namespace's setting
     * @param isLong whether validation may be slow, apart from the write itself
     */
    public ValidatedWrite(ConfigWrite write, String namespace, @Nullable CheckLevel requestedLevel, boolean isLong) {
        this.namespace = namespace;
        this.write = write;
        this.requestedLevel = requestedLevel;
        this.isLong = isLong;
    }

    @Override
    public boolean isExpensive() {
        return isLong || write.isExpensive();
    }

    @Override
    public Future<WritePlan> planInBackground(Vertx vertx, ConfigTree center) {
        return FormatSettings.hasSchemas(center.tree(), namespace)
                ? ValidationQueue.of(vertx).run(vertx, namespace, () -> plan(center))
                : ConfigWrite.super.planInBackground(vertx, center);
    }

    @Override
    public WritePlan plan(ConfigTree center) {
        WritePlan plan = write.plan(center);
        List<ValidationIssue> found = new ArrayList<>(0);
        Map<String, FormatSettings> settings = new HashMap<>(1);
        boolean refused = false;
        for (Request op : plan.requests()) {
            byte[] value = ClientWriteValidator.value(op);
            ConfigKey key = value == null ? null : ClientWriteValidator.key(op);
            if (key != null && value != null) {
                refused |= shouldReject(center, key, value, settings, found);
            }
        }
        for (Map.Entry<ConfigKey, byte[]> one : plan.indirectValues().entrySet()) {
            refused |= shouldReject(center, one.getKey(), one.getValue(), settings, found);
        }
        if (refused) {
            throw ConfigWriteException.malformed(
                    found.stream().filter(one -> !one.doubtful()).toList());
        }
        findings = List.copyOf(found);
        return plan;
    }

    /** Validates a value and returns whether it must be rejected. */
    private boolean shouldReject(
            ConfigTree center,
            ConfigKey key,
            byte[] value,
            Map<String, FormatSettings> known,
            List<ValidationIssue> found) {
        ZNode node = center.tree().node(key.path());
        if (node != null && Arrays.equals(node.data(), value)) {
            return false;
        }
        FormatSettings settings =
                known.computeIfAbsent(key.namespace(), namespace -> FormatSettings.of(center.tree(), namespace));
        ValidationIssue finding = finding(settings, key.key(), value, schemas);
        if (finding == null) {
            ambiguity(settings.format(key.key()), key.key(), value, found);
            return false;
        }
        found.add(finding);
        return (requestedLevel == null ? settings.check() : requestedLevel) != CheckLevel.WARN;
    }

    private static void ambiguity(ValueFormat format, String key, byte[] value, List<ValidationIssue> found) {
        String text = format == ValueFormat.YAML ? SyntaxValidator.text(value) : null;
        if (text != null) {
            Yaml11AmbiguityCheck.differences(text)
                    .forEach(each -> found.add(new ValidationIssue(key, format, each, true)));
        }
    }

    /** Returns null if the value matches its declared format. */
    static @Nullable ValidationIssue finding(
            FormatSettings settings, String key, byte[] value, SchemaValidator schemas) {
        ValueFormat format = settings.format(key);
        SyntaxFault fault = SyntaxValidator.fault(format, value);
        var schema = fault == null ? settings.schema(key) : null;
        fault = schema == null ? fault : schemas.fault(schema, format, value);
        return fault == null ? null : new ValidationIssue(key, format, fault, false);
    }

    /** Returns the issues in values that were published anyway. */
    public List<ValidationIssue> findings() {
        return findings;
    }
}
