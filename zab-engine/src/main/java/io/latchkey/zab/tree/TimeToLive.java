package io.latchkey.zab.tree;

import java.util.ArrayList;
import java.util.List;

/**
 * The TTL of a node, after which it is deleted if its data is unchanged and it has no children. It is stored as a final
 * ACL entry that grants nothing, which every version of the journal, snapshot and peer formats can carry. ZooKeeper
 * similarly stores it in the owner field.
 */
public final class TimeToLive {
    /** The maximum, about 34 years. */
    public static final long MS_MAX = 0xff_ffff_ffffL;

    /** Not allowed in client ACLs. */
    public static final String SCHEME = "latchkey-ttl";

    private TimeToLive() {}

    /** @param ms 1 to {@link #MS_MAX} */
    public static List<Acl> with(List<Acl> acl, long ms) {
        List<Acl> all = new ArrayList<>(without(acl));
        all.add(new Acl(0, new Id(SCHEME, Long.toString(ms))));
        return List.copyOf(all);
    }

    /** Returns the TTL in milliseconds, or 0 if the node has none. */
    public static long of(List<Acl> acl) {
        Acl last = acl.isEmpty() ? null : acl.getLast();
        return last != null && isTimeToLive(last) ? Long.parseLong(last.id().id()) : 0;
    }

    /** Returns the ACL as clients see it. */
    public static List<Acl> without(List<Acl> acl) {
        return of(acl) == 0 ? acl : acl.subList(0, acl.size() - 1);
    }

    static boolean isTimeToLive(Acl entry) {
        return entry.perms() == 0
                && entry.id().scheme().equals(SCHEME)
                && entry.id().id().matches("[1-9][0-9]{0,12}");
    }

    /** Returns whether the leader should delete the node now. */
    public static boolean isExpired(ZNode node, long nowMs) {
        long ms = of(node.acl());
        return ms > 0 && node.childCount() == 0 && nowMs - node.mtime() > ms;
    }
}
