package io.latchkey.zab.tree;

import java.util.List;

/**
 * The identity of a requester: the ids that a connection has authenticated.
 *
 * @param ids may identify the user on whose behalf the server acts
 * @param trusted true for the server's own requests (HTTP API on loopback, reapers), which bypass ACLs
 */
public record Caller(List<Id> ids, boolean trusted) {
    public static final Caller SERVER = new Caller(List.of(), true);

    private static final Id DELEGATION = new Id("latchkey-delegate", "");

    /**
     * The server, when it maintains a session's queue entry. Its request does not show that the client is alive, so it
     * does not renew the session. It applies only to a znode that the session owns, because a queue that is created
     * again can reuse an entry's name.
     */
    public static final Caller DELEGATE = new Caller(List.of(DELEGATION), true);

    /** Returns whether this is {@link #DELEGATE}, with or without request metadata. */
    public boolean isDelegate() {
        return trusted && ids.contains(DELEGATION);
    }

    /**
     * Returns whether the server itself is the requester, as opposed to a client that bypasses ACLs, which has at least
     * an address id.
     */
    boolean isServer() {
        return trusted && ids.stream().noneMatch(id -> id.scheme().equals("ip"));
    }
}
