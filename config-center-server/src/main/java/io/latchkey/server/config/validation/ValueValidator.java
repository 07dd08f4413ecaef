package io.latchkey.server.config.validation;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.common.ExpansionQueue;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.format.BareScalarCheck;
import io.latchkey.server.config.format.CheckLevel;
import io.latchkey.server.config.format.SchemaValidator;
import io.latchkey.server.config.format.SyntaxFault;
import io.latchkey.server.config.format.SyntaxValidator;
import io.latchkey.server.config.format.ValidationIssue;
import io.latchkey.server.config.format.ValueFormat;
import io.latchkey.server.config.format.YamlAmbiguityCheck;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Validates the values of one request against their declared formats and schemas, within one {@link io.latchkey.server.config.format.CpuBudget}. A value
 * that is already live is accepted, so that an old malformed value does not block other changes. One thread at a time.
 */
public final class ValueValidator {
    /** Up to this many bytes are parsed on the event loop. */
    private static final int SHORT_BYTES = 2_000;

    /** The total length of the warnings about ambiguous values. Each repeats its key, and can stem from three bytes. */
    private static final int DOUBT_CHARACTERS_MAX = 1_000_000;

    private final SchemaValidator schemas = new SchemaValidator();
    private final ExpansionQueue expansions;

    public ValueValidator(ExpansionQueue expansions) {
        this.expansions = expansions;
    }

    /** @param level what to do if the value is invalid, or null for the level of its namespace */
    public record Candidate(
            ConfigKey key, byte[] value, @Nullable CheckLevel level) {}

    /**
     * @param issues the errors and warnings, including those of values that are accepted
     * @param rejected whether the request must be rejected
     */
    public record Verdict(List<ValidationIssue> issues, boolean rejected) {
        static final Verdict VALID = new Verdict(List.of(), false);

        /** Returns the issues that are not merely doubts. */
        public List<ValidationIssue> errors() {
            return issues.stream().filter(issue -> !issue.doubtful()).toList();
        }
    }

    /**
     * Validates on the calling event loop if that is quick, and otherwise on a worker.
     *
     * @param live the tree with the current values
     * @param rules the tree with the formats and schemas
     * @return a future that completes on the calling context
     */
    public Future<Verdict> validate(Vertx vertx, DataTree live, DataTree rules, List<Candidate> candidates) {
        List<Candidate> changed = new ArrayList<>(0);
        Map<String, FormatSettings> formats = new HashMap<>(2);
        String withSchemas = null;
        long bytes = 0;
        boolean slow = false;
        for (Candidate candidate : candidates) {
            ConfigKey key = candidate.key();
            ZNode node = live.node(key.path());
            ValueFormat format = formats.computeIfAbsent(
                            key.namespace(), name -> FormatSettings.withoutSchemas(rules, name))
                    .validatedFormat(key.key());
            if (format != ValueFormat.ANY && (node == null || !Arrays.equals(node.data(), candidate.value()))) {
                changed.add(candidate);
                bytes += candidate.value().length + 1;
                // The check of a scalar parses the live value, which can be large.
                slow = slow
                        || bytes > SHORT_BYTES
                        || (node != null && BareScalarCheck.isScalar(format, candidate.value()));
            }
        }
        if (changed.isEmpty()) {
            return Future.succeededFuture(Verdict.VALID);
        }
        for (Map.Entry<String, FormatSettings> each : formats.entrySet()) {
            withSchemas = each.getValue().schemas().isEmpty() ? withSchemas : each.getKey();
        }
        Callable<Verdict> work = () -> verdict(live, rules, changed);
        ExpansionQueue.Job job = new ExpansionQueue.Job(changed.get(0).key().namespace(), live.memoryBytes(), 0, bytes);
        if (withSchemas != null) {
            String namespace = withSchemas;
            return expansions.run(
                    vertx, job, attempt -> ValidationQueue.of(vertx).run(vertx, namespace, attempt), work);
        }
        return slow ? expansions.run(vertx, job, work) : Future.succeededFuture(verdict(live, rules, changed));
    }

    private Verdict verdict(DataTree live, DataTree rules, List<Candidate> candidates) {
        Map<String, FormatSettings> byNamespace = new HashMap<>(2);
        List<ValidationIssue> issues = new ArrayList<>(0);
        boolean rejected = false;
        long doubtCharacters = 0;
        for (Candidate candidate : candidates) {
            FormatSettings settings =
                    byNamespace.computeIfAbsent(candidate.key().namespace(), name -> FormatSettings.of(rules, name));
            String key = candidate.key().key();
            ValueFormat format = settings.validatedFormat(key);
            SyntaxFault fault = SyntaxValidator.fault(format, candidate.value());
            JsonObject schema = fault == null ? settings.schema(key) : null;
            fault = schema == null ? fault : schemas.fault(schema, format, candidate.value());
            ZNode replaced = fault == null ? live.node(candidate.key().path()) : null;
            fault = replaced == null ? fault : BareScalarCheck.fault(format, replaced.data(), candidate.value());
            String yaml = fault == null && format == ValueFormat.YAML ? SyntaxValidator.text(candidate.value()) : null;
            if (fault != null) {
                issues.add(new ValidationIssue(key, format, fault, false));
                rejected |= Objects.requireNonNullElse(candidate.level(), settings.check(key)) != CheckLevel.WARN;
            } else if (yaml != null && doubtCharacters <= DOUBT_CHARACTERS_MAX) {
                for (SyntaxFault doubt : YamlAmbiguityCheck.differences(yaml)) {
                    doubtCharacters += 2L * key.length() + doubt.message().length();
                    ExpansionBudget.chargeCopy(ExpansionBudget.ENTRY_BYTES + ExpansionBudget.bytes(doubt.message()));
                    if (doubtCharacters > DOUBT_CHARACTERS_MAX) {
                        String omitted = "this and later ambiguous values of the request are not listed";
                        issues.add(new ValidationIssue(
                                key, format, SyntaxFault.at(doubt.line(), doubt.column(), omitted), true));
                        break;
                    }
                    issues.add(new ValidationIssue(key, format, doubt, true));
                }
            }
        }
        return new Verdict(issues, rejected);
    }
}
