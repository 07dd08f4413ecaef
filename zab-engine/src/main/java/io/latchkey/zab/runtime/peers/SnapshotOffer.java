package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.tree.DataTree;
import java.util.List;

/**
 * A snapshot for a follower: a base tree, and the transactions that lead from it to the target tree. There are usually
 * none, but a resumed transfer keeps its original base.
 *
 * @param followerSession the follower session
 * @param zxid the zxid of the target tree
 */
public record SnapshotOffer(long followerSession, long zxid, DataTree base, List<Proposal> tail) {
    /** The chunk size. The last chunk, and one with a large transaction, may differ. */
    static final int CHUNK_BYTES = 1 << 18;

    /** The maximum number of chunks in flight. */
    public static final int WINDOW_CHUNKS = 8;

    byte[] startFrame() {
        return PeerCodec.numbers(
                PeerCodec.SNAPSHOT_START, followerSession, zxid, base.zxid(), base.digest(), (long) tail.size());
    }
}
