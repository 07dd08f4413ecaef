package io.latchkey.server.zk.lock;

/** The state of a queue entry. */
public enum EntryState {
    /** Other entries are ahead of it. */
    QUEUED(0),
    /** It holds the lock. */
    GRANTED(1),
    /** It was removed, or belongs to another session. */
    GONE(2),
    /**
     * Its state is unchanged, but kazoo also uses the queue and may consider itself the holder. Sent in addition to
     * the other states.
     */
    BESIDE_KAZOO(3);

    private final int code;

    EntryState(int code) {
        this.code = code;
    }

    /** Returns the value on the wire. */
    public int code() {
        return code;
    }
}
