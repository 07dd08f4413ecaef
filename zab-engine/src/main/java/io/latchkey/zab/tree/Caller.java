package io.latchkey.zab.tree;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A requester: the ids that a connection has authenticated, and what its server reports about the request.
 *
 * @param ids may identify the user on whose behalf the server acts
 * @param trusted true for the server's own requests (HTTP API on loopback, reapers), which bypass ACLs
 * @param metadata set only by servers, for the leader. It is never an identity, and ACLs ignore it
 */
public record Caller(List<Id> ids, boolean trusted, List<Metadata> metadata) {
    public static final Caller SERVER = new Caller(List.of(), true);

    /** A caller that only the {@code world} entries of an ACL match. */
    public static final Caller UNKNOWN = new Caller(List.of(), false);

    private static final Metadata DELEGATION = new Metadata("delegate", "");

    /**
     * The server, when it maintains a session's queue entry. Its request does not show that the client is alive, so it
     * does not renew the session. It applies only to a znode that the session owns, because a queue that is created
     * again can reuse an entry's name.
     */
    public static final Caller DELEGATE = SERVER.with(DELEGATION);

    /** One named value. The engine passes it to the {@link WriteRule}s without interpreting it, except for its own flags. */
    public record Metadata(String name, String value) {}

    /** Creates a caller without metadata. */
    public Caller(List<Id> ids, boolean trusted) {
        this(ids, trusted, List.of());
    }

    /** Returns a copy with more metadata. */
    public Caller with(Metadata more) {
        List<Metadata> all = new ArrayList<>(metadata);
        all.add(more);
        return new Caller(ids, trusted, List.copyOf(all));
    }

    /** Returns the value of the first metadata with the given name, or null. */
    public @Nullable String metadata(String name) {
        for (int i = 0; i < metadata.size(); i++) { // Avoid an iterator, because this runs for every write.
            if (metadata.get(i).name().equals(name)) {
                return metadata.get(i).value();
            }
        }
        return null;
    }

    /** Returns whether this is {@link #DELEGATE}, with or without other metadata. */
    public boolean isDelegate() {
        return trusted && metadata.contains(DELEGATION);
    }

    /**
     * Returns whether the server itself is the requester, as opposed to a client that bypasses ACLs, which has at least
     * an address id.
     */
    public boolean isServer() {
        return trusted && ids.stream().noneMatch(id -> id.scheme().equals("ip"));
    }
}
