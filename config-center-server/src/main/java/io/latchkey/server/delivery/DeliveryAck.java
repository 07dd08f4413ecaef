package io.latchkey.server.delivery;

import java.util.List;

/**
 * A client's latest delivery acknowledgment.
 *
 * @param presence the connection status
 * @param sinceMs when that status began, in epoch milliseconds; for a connected client, since when it has applied every
 *     change within a second
 * @param zxid the zxid up to which it has applied all changes, or 0
 * @param tookMicros the time from the commit, as seen by its server, to this acknowledgment
 * @param refused the values that the application cannot use
 */
public record DeliveryAck(Presence presence, long sinceMs, long zxid, long tookMicros, List<RejectedValue> refused) {
    /** The connection status of a client. */
    public enum Presence {
        CONNECTED(0),
        /** The connection was lost. The client may reconnect to any server. */
        LOST(1),
        /** The client disconnected cleanly. */
        LEFT(2);

        /** The wire code. */
        final int code;

        Presence(int code) {
            this.code = code;
        }

        /** @throws IllegalArgumentException if the code is unknown */
        static Presence of(int code) {
            for (Presence presence : values()) {
                if (presence.code == code) {
                    return presence;
                }
            }
            throw new IllegalArgumentException("presence " + code);
        }
    }

    /**
     * A value that the application does not use as published, or a {@link io.latchkey.protocol.DeliveryRemark}.
     *
     * @param key the key, relative to its namespace
     * @param version the value's version, or {@link #GONE} if a required key was deleted
     * @param reason the reason, whose prefix encodes its type so that earlier servers and clients pass it on unchanged
     */
    public record RejectedValue(String key, int version, String reason) {
        static final int GONE = -1;

        private static final String OVERRIDDEN = "overridden by ";
        private static final String RESTART = "needs a restart";

        /** Returns whether this refers to the change that set or deleted the key at that version. */
        boolean refersTo(int changed) {
            return version == GONE || version == changed;
        }

        /** Returns the version reported for a gray value, which no real key has. */
        public static int grayVersion(int release) {
            return -1 - release;
        }

        DeliveryReport.DeliveryState state() {
            return reason.startsWith(OVERRIDDEN)
                    ? DeliveryReport.DeliveryState.OVERRIDDEN
                    : reason.startsWith(RESTART)
                            ? DeliveryReport.DeliveryState.RESTART
                            : DeliveryReport.DeliveryState.REFUSED;
        }
    }

    public DeliveryAck {
        refused = List.copyOf(refused);
    }

    DeliveryAck withPresence(Presence next, long nowMs) {
        return new DeliveryAck(next, nowMs, zxid, tookMicros, refused);
    }
}
