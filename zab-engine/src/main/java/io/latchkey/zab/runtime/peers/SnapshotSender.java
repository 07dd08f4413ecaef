package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.dispatch.EngineThreads;
import io.latchkey.zab.runtime.dispatch.Inbox;
import io.latchkey.zab.runtime.snapshots.RateLimit;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Sends one offer to one peer in chunks, on a dedicated thread. Credit-based flow control keeps only a few chunks in
 * flight, so no queue grows with the tree. Messages held back during the transfer are released once the snapshot is
 * durable on the peer.
 */
final class SnapshotSender {
    private final PeerTransport transport;
    private final Inbox inbox;
    private final int peer;
    private final long link;
    final SnapshotOffer offer;
    private final RateLimit pace;
    private final Thread thread;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition change = lock.newCondition();
    private boolean started;
    private int credit = SnapshotOffer.WINDOW_CHUNKS;
    private boolean onAcknowledged;
    private boolean cancelled;
    private long first; // Set before the thread starts.
    private long index; // Confined to the sender thread.

    SnapshotSender(PeerTransport transport, Inbox inbox, int peer, long link, SnapshotOffer offer, RateLimit pace) {
        this.transport = transport;
        this.inbox = inbox;
        this.peer = peer;
        this.link = link;
        this.offer = offer;
        this.pace = pace;
        thread = new Thread(this::run, "latchkey-snapshot-to-" + peer);
        thread.setDaemon(true);
    }

    /**
     * Starts the transfer. Called once, in the engine's turn.
     *
     * @param firstChunk the number of chunks that the peer has from an interrupted transfer
     */
    void start(long firstChunk) {
        first = firstChunk;
        started = true;
        thread.start();
    }

    /** Confined to the engine's turn. */
    boolean isStarted() {
        return started;
    }

    /** Adds credit for chunks that the peer has consumed, capped at the number sent. */
    void credit(int chunks) {
        lock.lock();
        try {
            credit = (int) Math.min(SnapshotOffer.WINDOW_CHUNKS, (long) credit + chunks);
            change.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Records that the peer has the whole snapshot. */
    void onAcknowledged() {
        lock.lock();
        try {
            onAcknowledged = true;
            change.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Cancels the transfer because the link is down. */
    void cancel() {
        lock.lock();
        try {
            cancelled = true;
            change.signal();
        } finally {
            lock.unlock();
        }
    }

    void join() {
        if (started) {
            EngineThreads.join(thread);
        }
    }

    private void run() {
        try {
            try (ChunkStream chunks = new ChunkStream(this::sendChunk)) {
                TreeFormat.write(offer.base(), chunks);
            }
            if (index < first) {
                transport.reset(peer, link); // The peer claims to have more chunks than exist.
                return;
            }
            sendTail();
            awaitAck();
        } catch (TransferCancelledException e) {
            return;
        } catch (IOException | RuntimeException | Error e) {
            inbox.fail(e);
            return;
        }
        transport.send(peer, link, List.of(PeerCodec.numbers(PeerCodec.SNAPSHOT_END, offer.followerSession())));
        inbox.snapshotSent(peer, link);
    }

    /**
     * Sends a chunk unless the peer already has it. Serialization is deterministic, so earlier chunks are regenerated
     * instead of retained.
     */
    private void sendChunk(byte[] chunk) throws TransferCancelledException {
        if (index++ >= first) {
            send(PeerCodec.chunk(chunk));
        }
    }

    private void sendTail() throws TransferCancelledException {
        List<Proposal> batch = new ArrayList<>();
        int bytes = 0;
        for (Proposal proposal : offer.tail()) {
            batch.add(proposal);
            bytes += proposal.txnBytes();
            if (bytes >= SnapshotOffer.CHUNK_BYTES) {
                send(PeerCodec.snapshotTail(batch));
                batch.clear();
                bytes = 0;
            }
        }
        if (!batch.isEmpty()) {
            send(PeerCodec.snapshotTail(batch));
        }
    }

    private void send(byte[] frame) throws TransferCancelledException {
        awaitCredit();
        transport.send(peer, link, List.of(frame));
        pace.throttle(frame.length);
    }

    private void awaitCredit() throws TransferCancelledException {
        lock.lock();
        try {
            while (credit == 0 && !cancelled) {
                change.awaitUninterruptibly();
            }
            checkNotCancelled();
            credit--;
        } finally {
            lock.unlock();
        }
    }

    private void awaitAck() throws TransferCancelledException {
        lock.lock();
        try {
            while (!onAcknowledged && !cancelled) {
                change.awaitUninterruptibly();
            }
            checkNotCancelled();
        } finally {
            lock.unlock();
        }
    }

    private void checkNotCancelled() throws TransferCancelledException {
        if (cancelled) {
            throw new TransferCancelledException();
        }
    }

    /** Splits a byte stream into snapshot chunks. */
    private static final class ChunkStream extends OutputStream {
        /** Receives the chunks. */
        interface ChunkSink {
            void accept(byte[] chunk) throws IOException;
        }

        private final ChunkSink sink;
        private byte[] chunk = new byte[1 << 12];
        private int size;

        ChunkStream(ChunkSink sink) {
            this.sink = sink;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            int at = from;
            int left = length;
            while (left > 0) {
                int part = Math.min(left, remainingCapacity());
                System.arraycopy(bytes, at, chunk, size, part);
                size += part;
                at += part;
                left -= part;
            }
        }

        /** Returns the remaining capacity, at least 1. */
        private int remainingCapacity() throws IOException {
            if (size == SnapshotOffer.CHUNK_BYTES) {
                sink.accept(chunk);
                chunk = new byte[SnapshotOffer.CHUNK_BYTES];
                size = 0;
            } else if (size == chunk.length) {
                chunk = Arrays.copyOf(chunk, Math.min(2 * size, SnapshotOffer.CHUNK_BYTES));
            }
            return chunk.length - size;
        }

        /** Flushes the last chunk. */
        @Override
        public void close() throws IOException {
            if (size > 0) {
                sink.accept(Arrays.copyOf(chunk, size));
                size = 0;
            }
        }
    }
}
