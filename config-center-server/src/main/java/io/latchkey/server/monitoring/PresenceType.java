package io.latchkey.server.monitoring;

/** The type of presence. A message starts with its code, or with the code plus one to reset the sender's state. */
public enum PresenceType {
    /** Clients, by session. */
    SESSIONS(16),
    /** Users editing a key, by window. */
    EDITORS(18),
    /** The last renewals of leases, by session. */
    LEASES(22);

    final byte cursors;
    final byte resetCode;

    PresenceType(int code) {
        this.cursors = (byte) code;
        this.resetCode = (byte) (code + 1);
    }
}
