package io.latchkey.zab.tree;

/**
 * The metadata of a znode, with ZooKeeper's fields and semantics.
 *
 * @param cversion the number of child creations and deletions
 * @param ephemeralOwner the owning session's id, or 0 if the znode is not ephemeral
 */
public record Stat(
        long czxid,
        long mzxid,
        long ctime,
        long mtime,
        int version,
        int cversion,
        int aversion,
        long ephemeralOwner,
        int dataLength,
        int numChildren,
        long pzxid) {
    /**
     * Returns the data or ACL version after a write. It wraps to 0, because -1 matches any version and clients take a
     * negative one for a missing znode. Transactions carry the result, so replicas never compute it.
     */
    public static int nextVersion(int version) {
        return Math.max(0, version + 1);
    }

    /** Returns a copy for a node whose children are partly hidden. */
    public Stat withChildren(int newCversion, int count) {
        return new Stat(
                czxid, mzxid, ctime, mtime, version, newCversion, aversion, ephemeralOwner, dataLength, count, pzxid);
    }

    /** Returns a copy for a node whose data is generated on read. */
    public Stat withDataLength(int bytes) {
        return new Stat(
                czxid, mzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner, bytes, numChildren, pzxid);
    }
}
