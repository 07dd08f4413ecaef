package io.latchkey.server.replica;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.WriteRule;
import org.jspecify.annotations.Nullable;

/**
 * Rejects writes that exceed a {@link ZnodeLimit}. The client only receives an error code, so the reason is logged.
 */
public final class ZnodeLimitRule implements WriteRule {
    private static final String SEQUENCE_NUMBER = "0000000000";

    private final RateLimitedLogger log = new RateLimitedLogger(ZnodeLimitRule.class);

    @Override
    public @Nullable ErrorCode authorize(DataTree before, Request op, Context context) {
        if (op instanceof Request.Create create) {
            boolean nearLimit = create.path().length() + SEQUENCE_NUMBER.length() > ZPath.LENGTH_MAX;
            String path = nearLimit && create.mode().sequential() ? create.path() + SEQUENCE_NUMBER : create.path();
            return check(path, create.data());
        }
        return op instanceof Request.SetData set ? check(set.path(), set.data()) : null;
    }

    private @Nullable ErrorCode check(String path, byte @Nullable [] data) {
        int dataBytes = data == null ? 0 : data.length;
        if (path.length() <= ZPath.LENGTH_MAX && dataBytes <= ZnodeLimit.DEFAULT_DATA_BYTES_MAX) {
            return null;
        }
        ZnodeLimit limit = ZnodeLimit.exceededBy(path, dataBytes);
        if (limit == null) {
            return null;
        }
        log.warn(
                limit.name(),
                "rejected a write to " + ZnodeLimit.abbreviate(path) + ": it exceeds " + limit.description());
        return ErrorCode.BAD_ARGUMENTS;
    }
}
