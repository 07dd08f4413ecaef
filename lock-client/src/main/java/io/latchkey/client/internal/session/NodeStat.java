package io.latchkey.client.internal.session;

import io.latchkey.protocol.FieldReader;

/**
 * The metadata of a znode.
 *
 * @param czxid the zxid that created it
 * @param mzxid the zxid of its last data change
 * @param ctimeMillis the creation time, in epoch milliseconds on the leader's clock
 * @param mtimeMillis the time of the last data change
 * @param version the number of data changes
 * @param childVersion the number of changes to the children
 * @param ephemeralOwner the owning session, or 0 for none
 * @param dataLength the length of the data in bytes, or 0 if there is none
 * @param children the number of children
 */
public record NodeStat(
        long czxid,
        long mzxid,
        long ctimeMillis,
        long mtimeMillis,
        int version,
        int childVersion,
        long ephemeralOwner,
        int dataLength,
        int children) {
    static NodeStat read(FieldReader in) {
        long czxid = in.readLong();
        long mzxid = in.readLong();
        long ctimeMillis = in.readLong();
        long mtimeMillis = in.readLong();
        int version = in.readInt();
        int childVersion = in.readInt();
        in.readInt(); // aversion
        long ephemeralOwner = in.readLong();
        int dataLength = in.readInt();
        int children = in.readInt();
        in.readLong(); // pzxid
        return new NodeStat(
                czxid, mzxid, ctimeMillis, mtimeMillis, version, childVersion, ephemeralOwner, dataLength, children);
    }
}
