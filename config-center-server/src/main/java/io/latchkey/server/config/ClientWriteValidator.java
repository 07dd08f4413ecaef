package io.latchkey.server.config;

import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Validates values written through the client port, in namespaces that require it. The receiving server validates them
 * before it forwards the request, and records that in the {@link RequestMetadata}.
 */
public final class ClientWriteValidator {
    /** Stands in for the sequence number that the leader appends, which can affect a key's format. */
    private static final String ANY_NUMBER = "0000000000";

    private ClientWriteValidator() {}

    /** Returns whether the request contains values to validate. */
    public static boolean needsValidation(DataTree tree, Request request) {
        if (request instanceof Request.Multi multi) {
            return multi.ops().stream().anyMatch(op -> needsValidation(tree, op));
        }
        ConfigKey key = value(request) == null ? null : key(request);
        return key != null && needsValidation(tree, key);
    }

    static boolean needsValidation(DataTree tree, ConfigKey key) {
        FormatSettings settings = FormatSettings.withoutSchemas(tree, key.namespace());
        return settings.check() == CheckLevel.EVERYWHERE
                && (settings.format(key.key()) != ValueFormat.ANY || FormatSettings.hasSchemas(tree, key.namespace()));
    }

    /** Validates the values of a request in the background. The result is null if all of them are valid. */
    public static Future<@Nullable String> validate(Vertx vertx, DataTree tree, Request request) {
        Callable<@Nullable String> validation = () -> fault(tree, request, new SchemaValidator(), new HashMap<>());
        String namespace = namespaceWithSchemas(tree, request);
        return namespace == null
                ? vertx.executeBlocking(validation, false)
                : ValidationQueue.of(vertx).run(vertx, namespace, validation);
    }

    private static @Nullable String namespaceWithSchemas(DataTree tree, Request request) {
        List<Request> ops = request instanceof Request.Multi multi ? multi.ops() : List.of(request);
        for (Request op : ops) {
            ConfigKey key = key(op);
            if (key != null && FormatSettings.hasSchemas(tree, key.namespace())) {
                return key.namespace();
            }
        }
        return null;
    }

    private static @Nullable String fault(
            DataTree tree, Request request, SchemaValidator schemas, Map<String, FormatSettings> settings) {
        if (request instanceof Request.Multi multi) {
            for (Request op : multi.ops()) {
                String fault = fault(tree, op, schemas, settings);
                if (fault != null) {
                    return fault;
                }
            }
            return null;
        }
        byte[] value = value(request);
        ConfigKey key = value == null ? null : key(request);
        if (value == null || key == null || !needsValidation(tree, key)) {
            return null;
        }
        ZNode node = tree.node(key.path());
        if (node != null && Arrays.equals(node.data(), value)) {
            return null; // Already stored, so it must not block changes to other keys.
        }
        ValidationIssue finding = ValidatedWrite.finding(
                settings.computeIfAbsent(key.namespace(), name -> FormatSettings.of(tree, name)),
                key.key(),
                value,
                schemas);
        // The parser's message may quote the value, and this text is logged.
        return finding == null
                ? null
                : key.namespace() + "/" + key.key() + " does not match its declared format "
                        + finding.format().displayName() + ": "
                        + finding.fault().location();
    }

    static byte @Nullable [] value(Request request) {
        return request instanceof Request.Create create
                ? create.data()
                : request instanceof Request.SetData set ? set.data() : null;
    }

    static @Nullable ConfigKey key(Request request) {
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
