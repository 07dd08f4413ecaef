package io.latchkey.protocol;

/** What frames have in place of a request's number. */
public final class Xid {
    public static final int EVENT = -1;
    public static final int PING = -2;
    public static final int SIGN_IN = -4;
    public static final int SET_WATCHES = -8;
    /**
     * Marks frames that tell, without a request, what has become of an entry in a queue. No request and no frame of
     * ZooKeeper uses this number.
     */
    public static final int ENTRY = -16;
    /** Marks frames with keys that a client follows. */
    public static final int PUSH = -17;

    private Xid() {}
}
