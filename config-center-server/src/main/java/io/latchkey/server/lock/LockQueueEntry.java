package io.latchkey.server.lock;

import io.latchkey.protocol.EntryName;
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
        @Nullable MinHold minHold) {
    /**
     * Returns whether a forced release must close the entry's session. Curator and kazoo do not watch their own entries:
     * after a deletion, a holder would keep working and a waiter would keep waiting.
     */
    public static boolean closesSession(String name, long session) {
        return session != 0 && !EntryName.isLatchkeys(name);
    }
}
