package io.latchkey.server.lock;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Context;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a new minimum hold, with the error of an older leader, while a member could not enforce it. A member that has
 * not started yet does not count, because adding one must not stop scheduled jobs.
 */
public record MinHoldRule(Predicate<DataTree> hasOlderMember) implements WriteRule {
    @Override
    public @Nullable ErrorCode authorize(DataTree before, Request op, Context context) {
        if (!(op instanceof Request.SetAcl set) || MinHold.requestedBy(set) == null) {
            return null;
        }
        ZNode entry = before.node(set.path());
        return entry != null && MinHold.of(entry) == null && hasOlderMember.test(before) ? ErrorCode.INVALID_ACL : null;
    }
}
