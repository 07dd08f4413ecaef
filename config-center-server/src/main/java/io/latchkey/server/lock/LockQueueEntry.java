package io.latchkey.server.lock;

import io.latchkey.zab.tree.MinHold;
import org.jspecify.annotations.Nullable;

/**
 * A queue entry.
 *
 * @param name the znode name
 * @param session the owning session, or 0 for none
 * @param token the zxid that created the entry, which is the fencing token once it is granted
 * @param sinceMs the creation time on the leader's clock, in epoch milliseconds
 * @param owner the client's self-description, possibly empty
 * @param minHold the minimum hold, or null if there is none
 */
public record LockQueueEntry(
        String name,
        LockMode mode,
        long session,
        long token,
        long sinceMs,
        String owner,
        @Nullable MinHold minHold) {}
