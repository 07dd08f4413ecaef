package io.latchkey.server.delivery;

/** The last change that affects a client. */
public record LastChange(long zxid, long timeMs) {
    public static final LastChange NONE = new LastChange(0, 0);

    /** Stands for any change, so that a client that has acknowledged nothing is pending. */
    public static final LastChange UNKNOWN = new LastChange(1, 0);
}
