package io.latchkey.server.zk.codec;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.TimeToLive;
import java.util.List;

/** Encodes ACLs as ZooKeeper does in its frames and files. */
public final class AclCodec {
    private AclCodec() {}

    /** Missing names and the server-only scheme become empty strings, which the leader rejects. */
    public static List<Acl> read(FieldReader in) {
        List<Acl> acl = in.readList(AclCodec::readEntry);
        return acl.equals(Acl.OPEN) ? Acl.OPEN : List.copyOf(acl);
    }

    private static Acl readEntry(FieldReader in) {
        int perms = in.readInt();
        String scheme = in.readString();
        return new Acl(perms, new Id(scheme.equals(TimeToLive.SCHEME) ? "" : scheme, in.readString()));
    }

    public static void write(FieldWriter out, List<Acl> acl) {
        out.writeInt(acl.size());
        for (Acl entry : acl) {
            out.writeInt(entry.perms());
            out.writeString(entry.id().scheme());
            out.writeString(entry.id().id());
        }
    }
}
