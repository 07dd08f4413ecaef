package io.latchkey.client.internal.session;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.MalformedFrameException;

/**
 * The status of a queue entry as reported by a server.
 *
 * @param path the entry's path
 * @param czxid the entry's creation zxid, or 0 if it does not exist
 */
public record EntryStatus(String path, long czxid, EntryState state) {
    /** The state of an entry. */
    public enum EntryState {
        /** Waiting behind other entries. */
        QUEUED,
        /** Holding the lock. */
        GRANTED,
        /** Deleted. */
        GONE,
        /** Pushed by servers of earlier releases, and ignored. */
        UNCHANGED
    }

    private static final EntryState[] STATES = EntryState.values();

    static EntryStatus read(FieldReader in, Chroot chroot) {
        String path = chroot.toClient(in.readString());
        long czxid = in.readLong();
        int state = in.readInt();
        if (state < 0 || state >= STATES.length) {
            throw new MalformedFrameException("unknown entry state " + state);
        }
        return new EntryStatus(path, czxid, STATES[state]);
    }
}
