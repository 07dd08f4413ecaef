package io.latchkey.server.delivery;

import java.util.List;

/**
 * What a client has said last of the values that it got.
 *
 * @param presence   whether it is there
 * @param sinceMs    since when that is so, in ms since 1970; of a client that is there, since when it has taken all
 *                   that it was told within a second
 * @param zxid       up to which it has taken everything; 0 if nothing yet
 * @param tookMicros from the commit, as its server saw it, to this receipt
 * @param refused    values that the application can't use
 */
public record DeliveryAck(Presence presence, long sinceMs, long zxid, long tookMicros, List<Refusal> refused) {
    /** Whether a client is there. */
    public enum Presence {
        CONNECTED(0),
        /** Its connection was lost; it may come back, here or at another server. */
        LOST(1),
        /** It has ended by itself. */
        LEFT(2);

        /** As servers tell each other. */
        final int code;

        Presence(int code) {
            this.code = code;
        }

        /** @throws IllegalArgumentException if this release knows no such code */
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
     * A value that the application does not use as it was published, or a {@link io.latchkey.protocol.DeliveryRemark}.
     *
     * @param key relative to its namespace
     * @param version of the value; {@link #GONE} if what it can't do without is the key itself
     * @param reason  its beginning tells the kind, so that servers and clients of earlier releases pass it on as it is
     */
    public record Refusal(String key, int version, String reason) {
        static final int GONE = -1;

        private static final String OVERRIDDEN = "overridden by ";
        private static final String RESTART = "needs a restart";

        /** Whether it is about the change that gave the key that version, or took it away. */
        boolean isOf(int changed) {
            return version == GONE || version == changed;
        }

        /** The version that clients are told of a gray value; no key ever has it. */
        public static int versionByGray(int release) {
            return -1 - release;
        }

        DeliveryReport.State state() {
            return reason.startsWith(OVERRIDDEN)
                    ? DeliveryReport.State.OVERRIDDEN
                    : reason.startsWith(RESTART) ? DeliveryReport.State.RESTART : DeliveryReport.State.REFUSED;
        }
    }

    public DeliveryAck {
        refused = List.copyOf(refused);
    }

    DeliveryAck become(Presence next, long nowMs) {
        return new DeliveryAck(next, nowMs, zxid, tookMicros, refused);
    }
}
