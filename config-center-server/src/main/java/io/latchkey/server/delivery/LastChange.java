package io.latchkey.server.delivery;

/** The last change that affects a client. */
public record LastChange(long zxid, long timeMs) {
    public static final LastChange NONE = new LastChange(0, 0);
}
