package io.latchkey.zab.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A file that supports one write at a time. */
public interface AsyncFile {
    /**
     * Starts writing whole blocks, on the loop's thread. The buffer must not be modified until the write completes.
     *
     * @param ended called on the loop's thread, after this method has returned, once the blocks are durable or with
     *     the cause of failure
     */
    void write(ByteBuffer blocks, long position, Consumer<@Nullable IOException> ended);

    /** May be called on any thread while no write is in progress. */
    void close() throws IOException;
}
