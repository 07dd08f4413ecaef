package io.latchkey.zab.storage;

import io.latchkey.zab.core.Proposal;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The write-ahead log. Not thread-safe. Any IOException is fatal and must not be retried. */
public interface Journal extends AutoCloseable {
    /** Appends a record, which is durable once a later {@link #force} returns. */
    void append(JournalRecord record) throws IOException;

    /** Makes everything appended so far durable. */
    void force() throws IOException;

    /** Allows the loop to make records appended on its thread durable, if supported. May block on the disk. */
    default void lendTo(AsyncDiskIo loop) {
        // Nothing to lend in a journal without files.
    }

    /**
     * Returns whether {@link #append} accepts these records without blocking, and a loop can make them durable.
     *
     * @param bytes the total size of their transactions
     */
    default boolean canAppendWithoutBlocking(int records, long bytes) {
        return false;
    }

    /**
     * Like {@link #force()}, but performed asynchronously by the calling thread's loop. Only for records that passed
     * {@link #canAppendWithoutBlocking}.
     *
     * @param ended called on the loop's thread once all records are durable, or with the cause of failure; no other
     *     method may be called until then
     */
    default void force(Consumer<@Nullable IOException> ended) throws IOException {
        throw new UnsupportedOperationException("this journal does not support synchronous writes");
    }

    /**
     * Deletes whole segments that are obsolete.
     *
     * @param coveredZxid the zxid up to which a durable snapshot exists
     * @param keepAfter proposals above this zxid are retained for DIFF
     */
    void purge(long coveredZxid, long keepAfter) throws IOException;

    /**
     * Returns the retained proposals in ascending order, including truncated ones. Their transactions are read lazily.
     *
     * @param from the first zxid of the range that ends with {@code to}
     */
    List<Proposal> proposals(long from, long to) throws IOException;

    long sizeBytes();

    /** Returns the transaction size that the journals of all releases accept, in bytes. */
    int txnBytesMax();

    @Override
    void close() throws IOException;
}
