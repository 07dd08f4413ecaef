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
 * Sends one offer to one peer, chunk by chunk, on a thread that ends with it. A few chunks are under way at a time, and
 * the peer says when it has taken them, so that no queue on either side grows with the tree. When the peer has the
 * whole of it, durably, what was said to it in the meantime may follow.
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
    private boolean taken;
    private boolean cancelled;
    private long first; // set before the thread starts
    private long index; // this thread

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
     * Called once; engine's turn.
     *
     * @param firstChunk the peer has those before it from a transfer that broke off
     */
    void start(long firstChunk) {
        first = firstChunk;
        started = true;
        thread.start();
    }

    /** Engine's turn. */
    boolean isStarted() {
        return started;
    }

    /** The peer has taken that many chunks, or says so: more than were sent are not believed. */
    void credit(int chunks) {
        lock.lock();
        try {
            credit = (int) Math.min(SnapshotOffer.WINDOW_CHUNKS, (long) credit + chunks);
            change.signal();
        } finally {
            lock.unlock();
        }
    }

    /** The peer has the whole of it. */
    void taken() {
        lock.lock();
        try {
            taken = true;
            change.signal();
        } finally {
            lock.unlock();
        }
    }

    /** The link is gone. */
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
                transport.reset(peer, link); // it claims to have more than there is
                return;
            }
            sendTail();
            awaitTaken();
        } catch (TransferCancelledException e) {
            return;
        } catch (IOException | RuntimeException | Error e) {
            inbox.fail(e);
            return;
        }
        transport.send(peer, link, List.of(PeerCodec.numbers(PeerCodec.SNAPSHOT_END, offer.bond())));
        inbox.snapshotSent(peer, link);
    }

    /**
     * Sends a chunk, unless the peer has it already. Equal trees give equal bytes, so the chunks from before a break
     * are made again, not kept.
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
        pace.after(frame.length);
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

    private void awaitTaken() throws TransferCancelledException {
        lock.lock();
        try {
            while (!taken && !cancelled) {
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

    /** Cuts a stream of bytes into the chunks in which a snapshot travels. */
    private static final class ChunkStream extends OutputStream {
        /** Where chunks go. */
        interface Sink {
            void accept(byte[] chunk) throws IOException;
        }

        private final Sink sink;
        private byte[] chunk = new byte[1 << 12];
        private int size;

        ChunkStream(Sink sink) {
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
                int part = Math.min(left, room());
                System.arraycopy(bytes, at, chunk, size, part);
                size += part;
                at += part;
                left -= part;
            }
        }

        /** At least 1. */
        private int room() throws IOException {
            if (size == SnapshotOffer.CHUNK_BYTES) {
                sink.accept(chunk);
                chunk = new byte[SnapshotOffer.CHUNK_BYTES];
                size = 0;
            } else if (size == chunk.length) {
                chunk = Arrays.copyOf(chunk, Math.min(2 * size, SnapshotOffer.CHUNK_BYTES));
            }
            return chunk.length - size;
        }

        /** The last chunk goes too. */
        @Override
        public void close() throws IOException {
            if (size > 0) {
                sink.accept(Arrays.copyOf(chunk, size));
                size = 0;
            }
        }
    }
}
