package io.latchkey.server.delivery;

/**
 * A value that the application does not use as published, or a {@link io.latchkey.protocol.DeliveryRemark}.
 *
 * @param key the key, relative to its namespace
 * @param version the value's version, or {@link #GONE} if a required key was deleted
 * @param reason the reason, whose prefix encodes its type so that earlier servers and clients pass it on unchanged
 */
public record RejectedValue(String key, int version, String reason) {
    public static final int GONE = -1;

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

    /** Returns the status that the reason stands for. */
    public DeliveryState state() {
        return reason.startsWith(OVERRIDDEN)
                ? DeliveryState.OVERRIDDEN
                : reason.startsWith(RESTART) ? DeliveryState.RESTART : DeliveryState.REFUSED;
    }
}
