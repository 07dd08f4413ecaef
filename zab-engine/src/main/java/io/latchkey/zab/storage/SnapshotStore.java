package io.latchkey.zab.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/** Stores snapshots. Thread-safe, with one write at a time. */
public interface SnapshotStore {
    /** Writes the body of a snapshot. */
    interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Reads the body of a snapshot. */
    interface Reader<T> {
        T readFrom(InputStream in) throws IOException;
    }

    /** A snapshot received from elsewhere, which {@link #list} omits until it is published. Not thread-safe. */
    interface Draft {
        /** Durably writes the content. A crash leaves nothing that recovery would treat as a snapshot. */
        void write(Body body) throws IOException;

        /** Durably adds the snapshot to {@link #list}. */
        void publish() throws IOException;

        /** Deletes the draft. Must not be called after {@link #publish}. */
        void discard() throws IOException;
    }

    /** Creates a draft that replaces any other with that zxid. */
    Draft draft(long zxid);

    /**
     * Returns once the snapshot, its checksum and its directory entry are durable. An earlier crash leaves no snapshot.
     */
    void write(long zxid, Body body) throws IOException;

    /** Returns the zxids of the complete snapshots in ascending order. Only {@link #read} detects a corrupt body. */
    List<Long> list() throws IOException;

    /** @throws IOException if the snapshot is missing or its checksum is invalid */
    <T> T read(long zxid, Reader<T> reader) throws IOException;

    /** Deletes all but the {@code keep} newest. */
    void purge(int keep) throws IOException;
}
