package io.latchkey.server.config.validation;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.vertx.core.Context;
import org.jspecify.annotations.Nullable;

/**
 * Rejects unvalidated values from ZooKeeper clients in namespaces that require validation. The leader cannot
 * validate them itself, because a 1 MB document can occupy a parser for seconds and this thread orders writes for
 * the whole cluster. Only clients of servers that lag are rejected here.
 */
public final class UncheckedValueRule implements WriteRule {
    private final RateLimitedLogger log = new RateLimitedLogger(UncheckedValueRule.class);

    @Override
    public @Nullable ErrorCode validateOp(DataTree before, Txn op, Context context) {
        if (context.caller().trusted()) {
            return null; // The HTTP API validates its own writes.
        }
        boolean value = op instanceof Txn.Create create
                ? create.data() != null
                : op instanceof Txn.SetData set && set.data() != null;
        String path = op instanceof Txn.Create create ? create.path() : op instanceof Txn.SetData set ? set.path() : "";
        ConfigKey key = value ? ConfigKey.fromPath(path) : null;
        if (key == null
                || !ClientWriteValidator.needsValidation(before, key)
                || FormatSettings.changedAt(before, key.namespace())
                        <= RequestMetadata.of(context.caller()).validatedAt()) {
            return null;
        }
        log.warn(
                "format",
                "rejected a write to " + key.namespace() + "/" + key.key()
                        + " because the client's server did not validate the value against the current formats; that server is lagging or runs an earlier"
                        + " version, and the client can retry");
        return ErrorCode.NO_AUTH;
    }
}
