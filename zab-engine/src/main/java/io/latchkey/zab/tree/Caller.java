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

    /**
     * Returns whether the server itself is the requester, as opposed to a client that bypasses ACLs, which has at least
     * an address id.
     */
    boolean isServer() {
        return trusted && ids.stream().noneMatch(id -> id.scheme().equals("ip"));
    }
}
