package io.latchkey.zab.tree;

import io.latchkey.protocol.MinHoldRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The minimum hold of a granted queue entry. If the entry is released or its session ends before {@link #untilMs}, a
 * tombstone takes its place and inherits the minimum hold. Like a {@link TimeToLive}, it is stored as a final ACL entry
 * that grants nothing.
 *
 * @param sinceMs when the holder accepted the grant, in epoch milliseconds on the leader's clock
 * @param keyHash see {@link MinHoldRequest#keyHash}
 */
public record MinHold(long sinceMs, long durationMs, String keyHash) {
    /** Returns the minimum hold of an entry or tombstone, or null if it has none. */
    public static @Nullable MinHold of(ZNode node) {
        String id = lastId(node.acl());
        if (id == null || node.kind().allowsChildren()) {
            return null;
        }
        String[] parts = id.split(":", -1);
        return new MinHold(Long.parseLong(parts[0]), Long.parseLong(parts[1]), parts[2]);
    }

    /** Returns the request that starts or changes the minimum hold of an entry. */
    public static Request.SetAcl request(String entry, MinHoldRequest wanted) {
        return new Request.SetAcl(
                entry, List.of(new Acl(0, new Id(MinHoldRequest.SCHEME, wanted.id()))), Request.ANY_VERSION);
    }

    /** Returns the minimum hold that a request specifies, or null if it is another request or invalid. */
    public static @Nullable MinHoldRequest requestedBy(Request request) {
        String id = request instanceof Request.SetAcl set && set.acl().size() == 1 ? lastId(set.acl()) : null;
        return id == null ? null : MinHoldRequest.parse(id);
    }

    /** Returns the ACL as clients see it. */
    public static List<Acl> without(List<Acl> acl) {
        return lastId(acl) == null ? acl : acl.subList(0, acl.size() - 1);
    }

    private static @Nullable String lastId(List<Acl> acl) {
        Id last = acl.isEmpty() ? null : acl.getLast().id();
        return last != null && last.scheme().equals(MinHoldRequest.SCHEME) ? last.id() : null;
    }

    List<Acl> addTo(List<Acl> acl) {
        List<Acl> all = new ArrayList<>(without(acl));
        all.add(new Acl(0, new Id(MinHoldRequest.SCHEME, sinceMs + ":" + durationMs + ":" + keyHash)));
        return List.copyOf(all);
    }

    public long untilMs() {
        return sinceMs + durationMs;
    }

    /** Returns the remaining time, which never exceeds the duration even if the clock was set back. */
    public long remainingMs(long nowMs) {
        return Math.max(0, Math.min(durationMs, untilMs() - nowMs));
    }
}
