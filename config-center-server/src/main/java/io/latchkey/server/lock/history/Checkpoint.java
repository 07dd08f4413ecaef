package io.latchkey.server.lock.history;

import io.latchkey.zab.tree.DataTree;
import java.util.List;

/**
 * The point up to which transactions are recorded. Recording resumes without a gap only from the same tree.
 *
 * @param digest the digest of the tree at {@code zxid}
 * @param timeMs the time of that transaction
 * @param open the holds that had not ended
 */
public record Checkpoint(long zxid, long digest, long timeMs, List<Hold> open) {
    /** The start of a new cluster. */
    static final Checkpoint INITIAL =
            new Checkpoint(DataTree.empty().zxid(), DataTree.empty().digest(), 0, List.of());
}
