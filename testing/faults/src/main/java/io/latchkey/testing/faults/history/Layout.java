package io.latchkey.testing.faults.history;

/** The znodes that the ZooKeeper clients use. */
public final class Layout {
    public static final int REGISTERS = 5;

    /** The parent of all markers. */
    public static final String MARKERS = "/writes";

    private Layout() {}

    public static String register(int register) {
        return "/register-" + register;
    }

    /** Returns the znode that the write of this value creates. */
    public static String marker(long value) {
        return MARKERS + "/" + value;
    }
}
