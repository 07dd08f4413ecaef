package io.latchkey.protocol;

/** Reserved values that frames use instead of a request id. */
public final class Xid {
    public static final int EVENT = -1;
    public static final int PING = -2;
    public static final int SIGN_IN = -4;
    public static final int SET_WATCHES = -8;
    /** Marks an unsolicited status update for a queue entry. ZooKeeper does not use this value. */
    public static final int ENTRY = -16;
    /** Marks a frame with pushed keys for a subscription. */
    public static final int PUSH = -17;
    /** Marks the close of a session that its client has given up, and whose locks it has reported as lost. */
    public static final int CLOSE_AFTER_LOSS = -18;
    /** Marks the close of a session that its client has given up while it held no lock. */
    public static final int CLOSE_WITHOUT_LOSS = -19;
    /** Marks the ping of a process that is about to exit. The end of its connection then ends its session. */
    public static final int EXITING = -20;

    private Xid() {}
}
