package io.latchkey.client.internal.session;

/** The protocol features that a client requests. */
public enum RequestedFeatures {
    /** Only the standard ZooKeeper protocol. */
    STOCK,
    /** Latchkey's extension as well. ZooKeeper ignores the request. */
    EXTENDED,
    /**
     * The extension, plus redirection to the leader. For write-heavy clients, since the leader orders all writes and
     * other servers only forward them.
     */
    LEADER
}
