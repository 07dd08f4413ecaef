package io.latchkey.server.common;

/** The wall clock, which can jump. Use it only for displayed times and user-specified dates. */
public final class WallClock {
    private WallClock() {}

    /** Returns the time in epoch milliseconds. */
    public static long nowMs() {
        return System.currentTimeMillis();
    }
}
