package io.latchkey.zab.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;

/** A backup: a snapshot that has left its data directory. It may have any name, and a snapshot file is one too. */
public final class BackupFile {
    private BackupFile() {}

    /** Writes a whole one, flushed; it is for the caller to make it durable. */
    public static void write(OutputStream out, long zxid, SnapshotStore.Body body) throws IOException {
        SnapshotFile.write(out, zxid, body);
    }

    /**
     * Reads one to its end.
     *
     * @throws IOException naming the file and what is wrong, if anything in it is not as it was written, or if a later
     *     version has written it
     */
    public static <T> T read(Path file, SnapshotStore.Reader<T> reader) throws IOException {
        return SnapshotFile.read(file, SnapshotFile.zxid(file), reader);
    }

    /**
     * Reads and verifies a backup from a stream, without a temporary file.
     *
     * @param name identifies the stream in error messages
     */
    public static <T> T read(InputStream in, String name, SnapshotStore.Reader<T> reader) throws IOException {
        return SnapshotStream.read(in, name, reader);
    }
}
