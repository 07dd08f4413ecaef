package io.latchkey.zab.storage;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The log of everything that must survive. One thread at a time. Any IOException is final: stop, never retry. */
public interface Journal extends AutoCloseable {
    /** Takes the record; it is durable once a later {@link #force} has returned. */
    void append(JournalRecord record) throws IOException;

    /** Makes everything appended so far durable. */
    void force() throws IOException;

    /** Lets that loop make records durable that are appended on its thread, if it can. May wait for the disk. */
    default void lendTo(AsyncDiskIo loop) {
        // a journal without files has none to lend
    }

    /**
     * Whether {@link #append} takes these records without a wait for the disk, and a loop can make them durable.
     *
     * @param bytes of their transactions
     */
    default boolean takesAtOnce(int records, long bytes) {
        return false;
    }

    /**
     * As {@link #force()}, but left to the loop on whose thread this is, after records that it {@link #takesAtOnce}.
     *
     * @param ended called on the loop's thread when all is durable, with the reason if it is not; until then nothing
     *     may be called
     */
    default void force(Consumer<@Nullable IOException> ended) throws IOException {
        throw new UnsupportedOperationException("this journal does not support synchronous writes");
    }

    /**
     * Deletes whole segments that nothing needs any more.
     *
     * @param coveredZxid a durable snapshot covers everything up to here
     * @param keepAfter proposals above this are still wanted for DIFF
     */
    void purge(long coveredZxid, long keepAfter) throws IOException;

    /**
     * Proposals that are still here, rising, also those that a truncation has made void. Their transactions are read
     * when they are asked for.
     *
     * @param from the first zxid wanted, {@code to} the last
     */
    List<Proposal> proposals(long from, long to) throws IOException;

    long sizeBytes();

    /** Length in bytes of the longest transaction that {@link #append} takes; the same for ever. Any thread. */
    int txnBytesMax();

    @Override
    void close() throws IOException;

    /** One durable step of a server's history; recovery folds them in order. */
    sealed interface JournalRecord {
        record Append(Proposal proposal) implements JournalRecord {}

        /** Every proposal above {@code keepTo} is void. */
        record Truncate(long keepTo) implements JournalRecord {}

        /** Every proposal before is void: the history starts after the snapshot at {@code zxid}. */
        record Install(long zxid) implements JournalRecord {}

        /** @param disk the disk's label, see {@link DurableState#disk} */
        record Epochs(long acceptedEpoch, long currentEpoch, long disk) implements JournalRecord {
            /** Before anything was written. */
            static final Epochs NONE = new Epochs(0, 0, DurableState.UNLABELLED);

            /**
             * Of a disk whose data was set aside. That the first epoch is promised tells everybody that the ensemble is
             * not a new one: several such disks must not take themselves for its first voters, and forget what they
             * had.
             */
            static final Epochs SET_ASIDE = new Epochs(1, 0, DurableState.UNLABELLED);
        }
    }
}
