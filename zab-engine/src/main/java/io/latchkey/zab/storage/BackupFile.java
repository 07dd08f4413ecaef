package io.latchkey.zab.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * A backup, which is a snapshot outside of its data directory. It may have any name, and every snapshot file is a valid
 * backup.
 */
public final class BackupFile {
    private BackupFile() {}

    /** Writes and flushes a backup. The caller is responsible for making it durable. */
    public static void write(OutputStream out, long zxid, SnapshotStore.Body body) throws IOException {
        SnapshotFile.write(out, zxid, body);
    }

    /** Returns the zxid in the header, without verifying the rest. */
    public static long zxid(Path file) throws IOException {
        return SnapshotFile.zxid(file);
    }

    /**
     * Reads and verifies a whole backup.
     *
     * @throws IOException if the file is corrupt or was written by a later version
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
