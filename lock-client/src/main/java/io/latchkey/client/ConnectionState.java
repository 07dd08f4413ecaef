package io.latchkey.client;

/** The state of a client's connection to the cluster. */
public enum ConnectionState {
    /** The client is establishing its first session. */
    CONNECTING,
    /** The client is connected to a server. */
    CONNECTED,
    /** The connection is lost. Leases stay valid until the session deadline, and views return the last known values. */
    SUSPENDED,
    /** The session has expired and all its leases are lost. The client is opening a new session. */
    EXPIRED,
    /** The application has closed the client. */
    CLOSED
}
