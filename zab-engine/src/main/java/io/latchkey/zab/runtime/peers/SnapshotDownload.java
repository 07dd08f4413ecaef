package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.dispatch.EngineThreads;
import io.latchkey.zab.storage.SnapshotStore;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.InconsistentStateException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives one snapshot from the leader. A dedicated thread writes chunks to disk and builds the tree as they arrive,
 * so the serialized snapshot is never held whole by the engine's turn or the heap. If the link fails, the transfer
 * resumes on the next link.
 */
final class SnapshotDownload {
    private static final Logger log = LoggerFactory.getLogger(SnapshotDownload.class);

    /** One transfer attempt. {@code tail} grows to {@code tailCount}. Guarded by the lock. */
    private static final class Attempt {
        final int peer;
        final long link;
        final PeerFrame.SnapshotStart start;
        final List<Proposal> tail = new ArrayList<>();

        Attempt(int peer, long link, PeerFrame.SnapshotStart start) {
            this.peer = peer;
            this.link = link;
            this.start = start;
        }

        boolean isComplete() {
            return tail.size() == start.tailCount();
        }
    }

    /** The target tree and its file. */
    private record DownloadResult(Attempt attempt, DataTree tree, SnapshotStore.Draft draft) {}

    private final SnapshotStore store;
    private final PeerTransport transport;
    private final long base;
    private final long baseDigest;
    private final Thread thread;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition change = lock.newCondition();
    private final ChunkPipe pipe = new ChunkPipe(this::onChunkConsumed);
    private long chunks; // Confined to the engine's turn.
    private @Nullable Attempt attempt;
    private @Nullable DownloadResult result;
    private boolean cancelled;
    private boolean failed;
    private boolean kept;

    SnapshotDownload(SnapshotStore store, PeerTransport transport, PeerFrame.SnapshotStart first) {
        this.store = store;
        this.transport = transport;
        base = first.base();
        baseDigest = first.baseDigest();
        thread = new Thread(this::run, "latchkey-snapshot-in");
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** Returns whether the offer resumes this download. Confined to the engine's turn. */
    boolean isResumedBy(PeerFrame.SnapshotStart start) {
        lock.lock();
        try {
            return !failed && !cancelled && start.base() == base && start.baseDigest() == baseDigest;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Continues the download on the given link. Confined to the engine's turn.
     *
     * @return the number of chunks already received
     */
    long attach(int peer, long link, PeerFrame.SnapshotStart start) {
        lock.lock();
        try {
            attempt = new Attempt(peer, link, start);
            change.signal();
            return chunks;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Confined to the engine's turn.
     *
     * @throws FormatException if the sender exceeds the flow control window
     */
    void chunk(byte[] chunk) {
        if (chunk.length == 0 || chunk.length > SnapshotOffer.CHUNK_BYTES || !pipe.put(chunk)) {
            throw new FormatException("unexpected chunk of " + chunk.length + " bytes after chunk " + chunks);
        }
        chunks++;
    }

    /**
     * Adds transactions that follow the chunks. Confined to the engine's turn.
     *
     * @throws FormatException if there are more than announced
     */
    void tail(List<Proposal> proposals) {
        lock.lock();
        try {
            Attempt to = attempt;
            if (to == null || to.tail.size() + proposals.size() > to.start.tailCount()) {
                throw new FormatException("received more transactions after the snapshot than announced");
            }
            to.tail.addAll(proposals);
            change.signal();
            credit(to);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the snapshot when the leader ends the transfer, which it does after receiving the acknowledgment.
     * Confined to the engine's turn.
     *
     * @throws FormatException if the snapshot is incomplete
     */
    ReceivedSnapshot received(long followerSession) {
        lock.lock();
        try {
            DownloadResult here = result;
            if (here == null
                    || here.attempt() != attempt
                    || here.attempt().start.followerSession() != followerSession) {
                throw new FormatException("the snapshot transfer ended before it was complete");
            }
            return new ReceivedSnapshot(here.tree(), here.draft(), this);
        } finally {
            lock.unlock();
        }
    }

    /** Gives up ownership of the file. */
    void keep() {
        end(true);
    }

    /** Cancels the download and deletes its files. */
    void cancel() {
        end(false);
    }

    private void end(boolean keep) {
        lock.lock();
        try {
            if (!cancelled) {
                kept = keep;
                cancelled = true;
                change.signal();
            }
        } finally {
            lock.unlock();
        }
        pipe.cancel();
    }

    boolean hasEnded() {
        return !thread.isAlive();
    }

    void join() {
        EngineThreads.join(thread);
    }

    private void run() {
        SnapshotStore.Draft draft = store.draft(base);
        try {
            DataTree tree = readBase(draft);
            for (Attempt next = awaitComplete(null); ; next = awaitComplete(next)) {
                complete(next, tree, draft);
            }
        } catch (TransferCancelledException e) {
            log.debug("the snapshot {} is {}", Zxid.toString(base), kept ? "here" : "no longer needed");
        } catch (IOException | RuntimeException | InconsistentStateException e) {
            fail(e);
        }
        cleanUp(draft);
    }

    private DataTree readBase(SnapshotStore.Draft draft) throws IOException {
        DataTree[] read = new DataTree[1];
        draft.write(out -> read[0] = TreeFormat.read(new TeeInputStream(pipe, out)));
        DataTree tree = read[0];
        if (tree.zxid() != base || tree.digest() != baseDigest || !pipe.isEmpty()) {
            throw new FormatException("the received snapshot is not the announced one at " + Zxid.toString(base));
        }
        return tree;
    }

    /** Waits until an attempt other than {@code done} is complete. */
    private Attempt awaitComplete(@Nullable Attempt done) throws TransferCancelledException {
        lock.lock();
        try {
            while (!cancelled && (attempt == null || attempt == done || !attempt.isComplete())) {
                change.awaitUninterruptibly();
            }
            if (cancelled || attempt == null) {
                throw new TransferCancelledException();
            }
            return attempt;
        } finally {
            lock.unlock();
        }
    }

    private void complete(Attempt currentChunk, DataTree baseTree, SnapshotStore.Draft baseDraft) throws IOException {
        DataTree tree = baseTree;
        for (Proposal proposal : currentChunk.tail) {
            tree = tree.apply(proposal.zxid(), TxnFormat.decode(proposal.txn())).tree();
        }
        if (tree.zxid() != currentChunk.start.zxid()) {
            throw new FormatException("transactions up to " + Zxid.toString(currentChunk.start.zxid())
                    + " were announced, but the last one received is " + Zxid.toString(tree.zxid()));
        }
        SnapshotStore.Draft draft = baseDraft;
        if (!currentChunk.tail.isEmpty()) {
            DataTree last = tree;
            draft = store.draft(last.zxid());
            draft.write(out -> TreeFormat.write(last, out));
        }
        lock.lock();
        try {
            discardExtra(baseDraft);
            result = new DownloadResult(currentChunk, tree, draft);
        } finally {
            lock.unlock();
        }
        transport.send(
                currentChunk.peer,
                currentChunk.link,
                List.of(PeerCodec.numbers(PeerCodec.SNAPSHOT_ACK, currentChunk.start.followerSession())));
    }

    /** Deletes the second file that exists if the link failed after the snapshot was complete. */
    @SuppressWarnings("ReferenceEquality")
    private void discardExtra(SnapshotStore.Draft baseDraft) throws IOException {
        if (result != null && result.draft() != baseDraft) {
            result.draft().discard();
        }
    }

    private void onChunkConsumed() {
        lock.lock();
        try {
            if (attempt != null) {
                credit(attempt);
            }
        } finally {
            lock.unlock();
        }
    }

    private void credit(Attempt to) {
        transport.send(to.peer, to.link, List.of(PeerCodec.numbers(PeerCodec.SNAPSHOT_CREDIT, 1)));
    }

    /**
     * Fails the download and closes the link, so that the leader retries from the start. Nothing received can be
     * trusted.
     */
    private void fail(Throwable problem) {
        log.error("cannot receive snapshot {}; retrying", Zxid.toString(base), problem);
        lock.lock();
        try {
            failed = true;
            if (attempt != null) {
                transport.reset(attempt.peer, attempt.link);
            }
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void cleanUp(SnapshotStore.Draft baseDraft) {
        try {
            DownloadResult here = result;
            boolean baseKept = kept && here != null && here.draft() == baseDraft;
            if (!baseKept) {
                baseDraft.discard();
            }
            if (!kept) {
                discardExtra(baseDraft);
            }
        } catch (IOException e) {
            log.warn("cannot delete the partial snapshot {}", Zxid.toString(base), e);
        }
    }

    /** Copies everything it reads from an endless stream to an output. */
    private static final class TeeInputStream extends InputStream {
        private final InputStream in;
        private final OutputStream out;

        TeeInputStream(InputStream in, OutputStream out) {
            this.in = in;
            this.out = out;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            read(one, 0, 1);
            return one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int count = in.read(bytes, from, length);
            if (count < 0) {
                throw new EOFException("unexpected end of the snapshot stream");
            }
            out.write(bytes, from, count);
            return count;
        }
    }

    /** Passes chunks from one thread to another, which reads them as a byte stream. */
    private static final class ChunkPipe extends InputStream {
        private final Runnable onChunkConsumed;
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition arrival = lock.newCondition();
        private final ArrayDeque<byte[]> chunks = new ArrayDeque<>();
        private boolean cancelled;
        private byte[] currentChunk = {}; // Confined to the reading thread.
        private int at;

        /** @param onChunkConsumed called on the reading thread after each chunk is fully read */
        ChunkPipe(Runnable onChunkConsumed) {
            this.onChunkConsumed = onChunkConsumed;
        }

        /** Adds a chunk, or returns false if the flow control window is exceeded. */
        boolean put(byte[] chunk) {
            lock.lock();
            try {
                if (chunks.size()
                        >= 2 * SnapshotOffer.WINDOW_CHUNKS) { // Chunks from a failed link may still be queued.
                    return false;
                }
                chunks.add(chunk);
                arrival.signal();
                return true;
            } finally {
                lock.unlock();
            }
        }

        void cancel() {
            lock.lock();
            try {
                cancelled = true;
                chunks.clear();
                arrival.signal();
            } finally {
                lock.unlock();
            }
        }

        /** Returns whether all received chunks have been consumed. */
        boolean isEmpty() {
            lock.lock();
            try {
                return chunks.isEmpty() && at == currentChunk.length;
            } finally {
                lock.unlock();
            }
        }

        @Override
        public int read() throws TransferCancelledException {
            byte[] one = new byte[1];
            int count = read(one, 0, 1);
            return count < 0 ? -1 : one[0] & 0xff;
        }

        /** Blocks until a chunk is available. Never signals end of stream. */
        @Override
        public int read(byte[] bytes, int from, int length) throws TransferCancelledException {
            if (length == 0) {
                return 0;
            }
            if (at == currentChunk.length) {
                currentChunk = await();
                at = 0;
            }
            int count = Math.min(length, currentChunk.length - at);
            System.arraycopy(currentChunk, at, bytes, from, count);
            at += count;
            if (at == currentChunk.length) {
                onChunkConsumed.run();
            }
            return count;
        }

        private byte[] await() throws TransferCancelledException {
            lock.lock();
            try {
                while (chunks.isEmpty() && !cancelled) {
                    arrival.awaitUninterruptibly();
                }
                if (cancelled) {
                    throw new TransferCancelledException();
                }
                return chunks.remove();
            } finally {
                lock.unlock();
            }
        }
    }
}
