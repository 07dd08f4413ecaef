package io.latchkey.zab.storage;

import java.io.IOException;
import java.nio.file.Path;

/**
 * An event loop that performs asynchronous disk writes. This avoids waking another thread and being woken by it, which
 * accounts for a third of the latency and half of the CPU time of a small write.
 */
public interface AsyncDiskIo {
    /** For platforms without asynchronous disk I/O. */
    AsyncDiskIo NONE = new AsyncDiskIo() {
        @Override
        public boolean isCurrentThread() {
            return false;
        }

        @Override
        public AsyncFile open(Path path) throws IOException {
            throw new IOException("asynchronous writes to " + path + " are not available");
        }
    };

    /** Returns whether the calling thread is this loop's thread and can write. */
    boolean isCurrentThread();

    /** Opens an existing file for direct I/O, bypassing the page cache. May be called on any thread that can block. */
    AsyncFile open(Path path) throws IOException;
}
