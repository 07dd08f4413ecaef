package io.latchkey.zab.runtime.recovery;

import io.latchkey.zab.codec.ChunkReader;
import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.TreeAssembler;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.dispatch.EngineThreads;
import io.latchkey.zab.storage.CorruptDataException;
import io.latchkey.zab.storage.MissingProposalsException;
import io.latchkey.zab.storage.Storage;
import io.latchkey.zab.tree.DataTree;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The state that a server starts from: the stored history, and the tree of a matching snapshot. */
public record RecoveredState(DurableState disk, DataTree tree) {
    /**
     * @param alone whether this is the only copy, in which case nothing is quarantined
     * @throws MissingProposalsException if peers may have the lost data
     */
    public static RecoveredState from(Storage storage, boolean alone) throws IOException {
        DurableState disk = storage.recover();
        try {
            return new RecoveredState(disk, readTree(storage, disk));
        } catch (CorruptDataException e) {
            if (alone) {
                throw e;
            }
            storage.quarantine(e.description());
            DurableState emptied = storage.recover();
            return new RecoveredState(emptied, readTree(storage, emptied));
        }
    }

    private static DataTree readTree(Storage storage, DurableState disk) throws IOException {
        long zxid = disk.snapshotZxid();
        if (zxid == Zxid.NONE) {
            return DataTree.empty();
        }
        try {
            DataTree tree = storage.snapshots().read(zxid, ParallelTreeReader::read);
            if (tree.zxid() != zxid) {
                throw new CorruptDataException(
                        "snapshot " + Zxid.toString(zxid) + " contains the tree at " + Zxid.toString(tree.zxid()));
            }
            checkAgainstLog(tree, disk.log());
            return tree;
        } catch (FormatException | EOFException e) {
            throw new CorruptDataException("cannot read snapshot " + Zxid.toString(zxid) + ": " + e.getMessage(), e);
        }
    }

    /**
     * Verifies the snapshot's digest against the transaction that produced it, which is usually still in the journal.
     */
    private static void checkAgainstLog(DataTree tree, List<Proposal> log) throws CorruptDataException {
        for (int i = log.size() - 1; i >= 0 && log.get(i).zxid() >= tree.zxid(); i--) {
            if (log.get(i).zxid() == tree.zxid()) {
                long expected = TxnFormat.decode(log.get(i).txn()).digest();
                if (expected != tree.digest()) {
                    throw new CorruptDataException(
                            "snapshot " + Zxid.toString(tree.zxid()) + " has digest " + Long.toHexString(tree.digest())
                                    + ", but the journal expects " + Long.toHexString(expected));
                }
            }
        }
    }

    /**
     * Reads a tree with two threads to shorten startup. A helper reads, verifies and decompresses chunks while the
     * caller assembles the tree.
     */
    private static final class ParallelTreeReader {
        private static final int CHUNKS_MAX = 4;

        private final InputStream in;
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition change = lock.newCondition();
        private final ArrayDeque<byte[]> chunks = new ArrayDeque<>();
        private @Nullable Throwable failure;
        private boolean ended;
        private boolean abandoned;

        private ParallelTreeReader(InputStream in) {
            this.in = in;
        }

        /**
         * Equivalent to {@link io.latchkey.zab.codec.TreeFormat#read}.
         *
         * @throws FormatException if the bytes are not a valid tree
         * @throws IOException if {@code in} fails or ends early
         */
        static DataTree read(InputStream in) throws IOException {
            ParallelTreeReader intake = new ParallelTreeReader(in);
            Thread helper = new Thread(intake::readChunks, "latchkey-tree-reader");
            helper.setDaemon(true);
            helper.start();
            try {
                return intake.assemble();
            } finally {
                intake.abandon();
                EngineThreads.join(helper); // Return ownership of the stream to the caller.
            }
        }

        private DataTree assemble() throws IOException {
            TreeAssembler assembly = new TreeAssembler();
            for (byte[] chunk = next(); chunk != null; chunk = next()) {
                assembly.add(chunk);
            }
            return assembly.finish();
        }

        private byte @Nullable [] next() throws IOException {
            lock.lock();
            try {
                while (chunks.isEmpty() && !ended) {
                    change.awaitUninterruptibly();
                }
                if (!chunks.isEmpty()) {
                    change.signal();
                    return chunks.remove();
                }
                throwFailure();
                return null;
            } finally {
                lock.unlock();
            }
        }

        private void throwFailure() throws IOException {
            switch (failure) {
                case IOException e -> throw e;
                case RuntimeException e -> throw e;
                case Error e -> throw e;
                case null, default -> {}
            }
        }

        private void abandon() {
            lock.lock();
            try {
                abandoned = true;
                change.signal();
            } finally {
                lock.unlock();
            }
        }

        private void readChunks() {
            Throwable problem = null;
            try {
                ChunkReader source = new ChunkReader(in);
                byte[] chunk = source.next();
                while (chunk != null && offer(chunk)) {
                    chunk = source.next();
                }
            } catch (IOException | RuntimeException | Error e) {
                problem = e;
            }
            lock.lock();
            try {
                failure = problem;
                ended = true;
                change.signal();
            } finally {
                lock.unlock();
            }
        }

        /** Returns false if the read was abandoned. */
        private boolean offer(byte[] chunk) {
            lock.lock();
            try {
                while (chunks.size() == CHUNKS_MAX && !abandoned) {
                    change.awaitUninterruptibly();
                }
                chunks.add(chunk);
                change.signal();
                return !abandoned;
            } finally {
                lock.unlock();
            }
        }
    }
}
