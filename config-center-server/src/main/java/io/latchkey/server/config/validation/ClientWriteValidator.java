package io.latchkey.server.config.validation;

import io.latchkey.server.common.ExpansionQueue;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.format.CheckLevel;
import io.latchkey.server.config.format.ValidationIssue;
import io.latchkey.server.config.format.ValueFormat;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates the values in znode requests, which arrive through the client port or the znode endpoints. The receiving
 * server validates them before it forwards the request, and records that in the {@link RequestMetadata}.
 */
public final class ClientWriteValidator {
    /** Stands in for the sequence number that the leader appends, which can affect a key's format. */
    private static final String ANY_NUMBER = "0000000000";

    private ClientWriteValidator() {}

    /** Returns whether a request on the client port contains values to validate. */
    public static boolean needsValidation(DataTree tree, Request request) {
        if (request instanceof Request.Multi multi) {
            return multi.ops().stream().anyMatch(op -> needsValidation(tree, op));
        }
        ConfigKey key = value(request) == null ? null : key(request);
        return key != null && needsValidation(tree, key);
    }

    static boolean needsValidation(DataTree tree, ConfigKey key) {
        FormatSettings settings = FormatSettings.withoutSchemas(tree, key.namespace());
        return settings.check(key.key()) == CheckLevel.EVERYWHERE
                && settings.validatedFormat(key.key()) != ValueFormat.ANY;
    }

    /** Validates a request on the client port. The result is null if all values are valid, and otherwise a log message. */
    public static Future<@Nullable String> validate(
            Vertx vertx, ExpansionQueue expansions, DataTree tree, Request request) {
        List<ValueValidator.Candidate> candidates = candidates(request, null)
                .filter(each -> needsValidation(tree, each.key()))
                .toList();
        return new ValueValidator(expansions)
                .validate(vertx, tree, tree, candidates)
                .map(verdict -> {
                    ValidationIssue first =
                            verdict.rejected() ? verdict.errors().get(0) : null;
                    // The parser's message may quote the value, and this text is logged.
                    return first == null
                            ? null
                            : candidates.stream()
                                            .map(ValueValidator.Candidate::key)
                                            .filter(key -> key.key().equals(first.key()))
                                            .findFirst()
                                            .orElseThrow()
                                            .namespace()
                                    + "/" + first.key() + " does not match its declared format "
                                    + first.format().displayName() + ": "
                                    + first.fault().location();
                });
    }

    /**
     * Validates a request that arrived over HTTP, where the level {@code refuse} applies too.
     *
     * @param level the requested level, or null for that of each namespace
     * @return a future that fails with {@link ConfigWriteException} if a value must be rejected
     */
    public static Future<Void> requireValid(
            Vertx vertx, ExpansionQueue expansions, DataTree tree, Request request, @Nullable CheckLevel level) {
        return new ValueValidator(expansions)
                .validate(vertx, tree, tree, candidates(request, level).toList())
                .compose(verdict -> verdict.rejected()
                        ? Future.failedFuture(ConfigWriteException.malformed(verdict.errors(), false))
                        : Future.succeededFuture());
    }

    private static Stream<ValueValidator.Candidate> candidates(Request request, @Nullable CheckLevel level) {
        if (request instanceof Request.Multi multi) {
            return multi.ops().stream().flatMap(op -> candidates(op, level));
        }
        byte[] value = value(request);
        ConfigKey key = key(request);
        return value == null || key == null
                ? Stream.empty()
                : Stream.of(new ValueValidator.Candidate(key, value, level));
    }

    private static byte @Nullable [] value(Request request) {
        return request instanceof Request.Create create
                ? create.data()
                : request instanceof Request.SetData set ? set.data() : null;
    }

    private static @Nullable ConfigKey key(Request request) {
        if (request instanceof Request.SetData set) {
            return ConfigKey.fromPath(set.path());
        }
        ConfigKey key = request instanceof Request.Create create ? ConfigKey.fromPath(create.path()) : null;
        return key != null
                        && request instanceof Request.Create create
                        && create.mode().sequential()
                ? new ConfigKey(key.namespace(), key.key() + ANY_NUMBER)
                : key;
    }
}
