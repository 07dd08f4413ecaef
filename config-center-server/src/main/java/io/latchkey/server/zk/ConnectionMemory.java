package io.latchkey.server.zk;

import io.latchkey.server.common.BufferCharge;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.zk.codec.FrameParser;

/**
 * Accounts for the memory of one connection's requests, and detects when the connection holds memory without making
 * progress. Confined to the connection's event loop.
 */
final class ConnectionMemory {
    /**
     * How long a large request may stay incomplete without progress. The server can miss a reset that arrives while it
     * does not read the connection.
     */
    private static final int PARTIAL_REQUEST_MS = 10_000;

    private final ZkConnection connection;
    private final LoopMemory loopMemory;
    private final FrameParser frames;
    private final RequestSequencer requests;
    private final ReplyStream replies;
    private final BufferCharge requestCharge;

    /** Whether memory is reserved for the large request that is being received. */
    private boolean receiving;

    /** Whether {@link LoopMemory#tryAdmit} has admitted a request that is still outstanding. */
    private boolean hasLargeRequests;

    private long reads;
    private long lastProgress;
    private int stalledMs;

    ConnectionMemory(
            ZkConnection connection,
            LoopMemory loopMemory,
            FrameParser frames,
            RequestSequencer requests,
            ReplyStream replies) {
        this.connection = connection;
        this.loopMemory = loopMemory;
        this.frames = frames;
        this.requests = requests;
        this.replies = replies;
        this.requestCharge = new BufferCharge(loopMemory.ledger.requests);
    }

    void onRead() {
        reads++;
    }

    void onFrameComplete() {
        receiving = false;
    }

    /** Charges buffered and queued requests. Returns false if the next request must wait for memory before it is read. */
    boolean chargeRequests() {
        int incomplete = frames.incompleteBytes();
        boolean large = incomplete > BufferCharge.SMALL_BYTES;
        if (large && !receiving && connection.canProcessInput()) {
            if (requests.isEmpty()) {
                completeLargeRequests();
            }
            receiving = loopMemory.tryAdmit(connection, (long) RequestSequencer.COPIES * incomplete);
            hasLargeRequests |= receiving;
            if (!receiving) {
                loopMemory.await(connection);
            }
        } else if (!receiving && requests.memoryBytes() <= BufferCharge.SMALL_BYTES) {
            completeLargeRequests();
        }
        long buffered = receiving ? (long) RequestSequencer.COPIES * incomplete : 0;
        requestCharge.resize(Math.max(buffered, frames.capacity()) + requests.memoryBytes());
        if (large && !receiving && requestCharge.bytes() > 0 && loopMemory.ledger.requests.isOverdrawn()) {
            connection.closeForMemory(loopMemory.ledger.requests, "too many large requests are being received");
        }
        return receiving || !large;
    }

    private void completeLargeRequests() {
        if (hasLargeRequests) {
            hasLargeRequests = false;
            loopMemory.completed(connection);
        }
    }

    void releaseRequests() {
        frames.release();
        receiving = false;
        completeLargeRequests();
        requestCharge.resize(0);
    }

    /** Closes the connection if it holds memory that others need and has made no progress for too long. */
    void closeIfStalled(int intervalMs) {
        MemoryLedger ledger = loopMemory.ledger;
        boolean sending = replies.holdsScarceMemory() || connection.processor.pushesHoldScarceMemory();
        boolean partial = frames.incompleteBytes() > BufferCharge.SMALL_BYTES && requests.isEmpty();
        boolean pressure = ledger.requests.isUnderPressure();
        boolean holding = sending || (partial && (receiving || pressure));
        long progress = sending ? replies.progress() : reads;
        stalledMs = holding && progress == lastProgress ? stalledMs + intervalMs : 0;
        lastProgress = progress;
        if (stalledMs >= (sending || (receiving && pressure) ? MemoryLedger.STALL_MS : PARTIAL_REQUEST_MS)) {
            connection.closeForMemory(
                    sending ? ledger.sendBuffers : ledger.requests,
                    sending ? "the client does not read its responses" : "its request is incomplete");
        }
    }
}
