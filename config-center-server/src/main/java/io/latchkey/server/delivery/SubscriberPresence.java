package io.latchkey.server.delivery;

/** The connection status of a client. */
public enum SubscriberPresence {
    CONNECTED(0),
    /** The connection was lost. The client may reconnect to any server. */
    LOST(1),
    /** The client disconnected cleanly. */
    LEFT(2);

    /** The wire code. */
    final int code;

    SubscriberPresence(int code) {
        this.code = code;
    }

    /** @throws IllegalArgumentException if the code is unknown */
    static SubscriberPresence of(int code) {
        for (SubscriberPresence presence : values()) {
            if (presence.code == code) {
                return presence;
            }
        }
        throw new IllegalArgumentException("presence " + code);
    }
}
