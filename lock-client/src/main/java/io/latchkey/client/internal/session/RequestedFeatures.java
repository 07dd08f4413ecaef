package io.latchkey.client.internal.session;

/** What a client asks of a server beyond a session. */
public enum RequestedFeatures {
    /** ZooKeeper's protocol alone. */
    STOCK,
    /** Latchkey's own requests too; ZooKeeper ignores the offer. */
    EXTENDED,
    /**
     * The same, and the wish to be sent to the leader by any other server. This is for clients that write more than
     * they read: the leader orders all writes, and other servers only pass them on.
     */
    LEADER
}
