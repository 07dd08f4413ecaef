package io.latchkey.server.zk.lock;

/** The state of a queue entry. */
public enum EntryState {
    /** Other entries are ahead of it. */
    QUEUED(0),
    /** It holds the lock. */
    GRANTED(1),
    /** It was removed, or belongs to another session. */
    GONE(2);

    private final int code;

    EntryState(int code) {
        this.code = code;
    }

    /** Returns the value on the wire. */
    public int code() {
        return code;
    }
}
