package io.latchkey.client.internal.session;

import io.latchkey.client.internal.session.ZkRequest.BodyWriter;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.OpCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests for tools that copy a whole tree, covering ACLs and the full Stat. Applications do not need them. */
public final class TreeCopyRequest {
    private TreeCopyRequest() {}

    /** An ACL entry. */
    public record AclEntry(int permissions, String scheme, String id) {}

    /** The metadata of a node, excluding its timestamps. */
    public record FullStat(
            long czxid,
            long mzxid,
            long pzxid,
            int cversion,
            int aversion,
            long ephemeralOwner,
            int dataLength,
            int children) {
        /** Returns the number of children ever created, which is the next sequence number. */
        public int createCount() {
            return Math.max(0, (cversion + children) / 2);
        }

        private static FullStat read(FieldReader in) {
            long czxid = in.readLong();
            long mzxid = in.readLong();
            in.readLong(); // ctime
            in.readLong(); // mtime
            in.readInt(); // version
            int cversion = in.readInt();
            int aversion = in.readInt();
            long owner = in.readLong();
            int length = in.readInt();
            int children = in.readInt();
            return new FullStat(czxid, mzxid, in.readLong(), cversion, aversion, owner, length, children);
        }
    }

    /** The data and Stat of a node. */
    public record FullNode(byte @Nullable [] data, FullStat stat) {}

    /** Reads a node, and sets a one-shot watch if it exists and a watcher is given. */
    public static ZkRequest<FullNode> readFullNode(String path, @Nullable Watcher watcher) {
        return ZkRequest.readNode(path, watcher, (in, chroot) -> new FullNode(in.readBuffer(), FullStat.read(in)));
    }

    /** The children of a node, and its Stat. */
    public record Listing(List<String> names, FullStat stat) {}

    /** Lists a node, and sets a one-shot child watch if it exists and a watcher is given. */
    public static ZkRequest<Listing> readListing(String path, @Nullable Watcher watcher) {
        return ZkRequest.listChildren(
                OpCode.GET_CHILDREN2, path, watcher, (in, chroot) -> new Listing(in.readStrings(), FullStat.read(in)));
    }

    /** Reads the Stat of a node. */
    public static ZkRequest<FullStat> readStat(String path) {
        return ZkRequest.readRequest(OpCode.EXISTS, path, false, (in, chroot) -> FullStat.read(in));
    }

    /** Reads the ACL of a node. */
    public static ZkRequest<List<AclEntry>> readAcl(String path) {
        return ZkRequest.unordered(
                OpCode.GET_ACL, (out, chroot) -> out.writeString(chroot.toServer(path)), (in, chroot) -> {
                    List<AclEntry> acl = new ArrayList<>();
                    for (int left = in.readInt(); left > 0; left--) {
                        int permissions = in.readInt();
                        acl.add(new AclEntry(permissions, in.readString(), in.readString()));
                    }
                    return List.copyOf(acl);
                });
    }

    /** Replaces the ACL of a node. */
    public static ZkRequest<Boolean> writeAcl(String path, List<AclEntry> acl) {
        BodyWriter body = (out, chroot) -> {
            out.writeString(chroot.toServer(path));
            writeAcl(out, acl);
            out.writeInt(-1);
        };
        return ZkRequest.ordered(OpCode.SET_ACL, body, ZkRequest.DONE);
    }

    /** Creates a persistent node. */
    public static ZkRequest<Boolean> createPersistent(String path, byte @Nullable [] data, List<AclEntry> acl) {
        BodyWriter body = (out, chroot) -> {
            out.writeString(chroot.toServer(path));
            out.writeBuffer(data);
            writeAcl(out, acl);
            out.writeInt(0);
        };
        return ZkRequest.ordered(OpCode.CREATE, body, ZkRequest.DONE);
    }

    private static void writeAcl(FieldWriter out, List<AclEntry> acl) {
        out.writeInt(acl.size());
        for (AclEntry grant : acl) {
            out.writeInt(grant.permissions());
            out.writeString(grant.scheme());
            out.writeString(grant.id());
        }
    }
}
