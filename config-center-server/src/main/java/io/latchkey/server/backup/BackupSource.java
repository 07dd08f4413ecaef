package io.latchkey.server.backup;

import io.latchkey.zab.tree.DataTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** A backup that is read on demand, from a file or a stream. {@code toString()} names it in messages. */
public sealed interface BackupSource {
    /** @throws IOException if the backup is missing, corrupt or truncated */
    DataTree read() throws IOException;

    record OfFile(Path file) implements BackupSource {
        @Override
        public DataTree read() throws IOException {
            return Backup.read(file);
        }

        @Override
        public String toString() {
            return file.toString();
        }
    }

    /** Can be read only once. */
    record OfStream(InputStream in, String name) implements BackupSource {
        @Override
        public DataTree read() throws IOException {
            return Backup.read(in, name);
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
