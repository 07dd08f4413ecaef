package io.latchkey.zab.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An event loop that has the system write to a disk while it goes on. It need not wake a thread for that, nor be woken
 * by one: that takes a third of the time of a small write, and half of its processor time.
 */
public interface AsyncDiskIo {
    /** For machines that have none. */
    AsyncDiskIo NONE = new AsyncDiskIo() {
        @Override
        public boolean isHere() {
            return false;
        }

        @Override
        public File open(Path path) throws IOException {
            throw new IOException("asynchronous writes to " + path + " are not available");
        }
    };

    /** Whether the calling thread is this loop's, and can write. */
    boolean isHere();

    /** Opens a file that exists, to be written past the system's page cache. Any thread that may wait. */
    File open(Path path) throws IOException;

    /** One write at a time. */
    interface File {
        /**
         * Begins to write whole blocks, on the loop's thread. Nobody may change them until it has ended.
         *
         * @param ended called on the loop's thread, after this method has returned, when they are durable; with the
         *     reason if they are not
         */
        void write(ByteBuffer blocks, long position, Consumer<@Nullable IOException> ended);

        /** Any thread, while nothing is written. */
        void close() throws IOException;
    }
}
