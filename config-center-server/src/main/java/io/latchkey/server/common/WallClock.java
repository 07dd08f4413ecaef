package io.latchkey.server.common;

/**
 * The time of day. People can set it, so it may jump. It is only for times that people see, and for dates that they
 * have chosen.
 */
public final class WallClock {
    private WallClock() {}

    /** In ms since 1970. */
    public static long nowMs() {
        return System.currentTimeMillis();
    }
}
