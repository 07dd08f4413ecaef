package io.latchkey.server.http.support;

import io.latchkey.server.common.BufferCharge;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Sends a large response body or an event stream in slices. The network layer copies each write off the heap, so
 * writing a payload whole would cost one copy per recipient. Confined to the event loop.
 */
public final class ResponseQueue {
    /** The maximum number of bytes that are written but not yet accepted by the socket. */
    private static final int WINDOW_BYTES = 128 << 10;

    /** A stream is full above this many unsent bytes, until half of them are sent. */
    private static final int UNSENT_BYTES_MAX = 1 << 20;

    /** The memory of a write in addition to its bytes. */
    private static final int WRITE_BYTES = 256;

    private record Entry(Buffer bytes, PendingOutput.@Nullable Payload shared) {}

    private final PendingOutput output;
    private final HttpServerResponse response;
    private final @Nullable ConnectionSlot slot;
    private final BufferCharge windowCharge;
    private final BufferCharge ownCharge;

    /** Entries that are not completely written. */
    private final Deque<Entry> unwritten = new ArrayDeque<>(1);

    /** Entries that are completely written and not completely sent. */
    private final Deque<Entry> written = new ArrayDeque<>(1);

    private int offset;
    private long inFlightBytes;
    private long unsentBytes;
    private long ownBytes;
    private int stalledMs;
    private long connectionSentBytes;
    private boolean mayYield;
    private boolean pumping;
    private boolean awaitingTurn;
    private boolean full;
    private boolean ending;
    private boolean discarded;
    private Runnable onDrain = () -> {};

    /** @param multiplexed whether other responses share the connection */
    ResponseQueue(
            PendingOutput output, HttpServerResponse response, @Nullable ConnectionSlot slot, boolean multiplexed) {
        this.mayYield = multiplexed;
        this.output = output;
        this.response = response;
        this.slot = slot;
        this.windowCharge = new BufferCharge(output.ledger.sendBuffers);
        this.ownCharge = new BufferCharge(output.ledger.responses);
    }

    /** Sets the action that runs when the queue has drained after {@link #isFull} returned true. */
    public void onDrain(Runnable action) {
        onDrain = action;
    }

    /** Whether the producer of a stream must pause. */
    public boolean isFull() {
        full |= unsentBytes > UNSENT_BYTES_MAX || (ownCharge.bytes() > 0 && output.ledger.responses.isFull());
        return full || discarded;
    }

    /** Queues the frames of a stream. If they do not fit, the stream is aborted; its client reconnects and resumes. */
    public void write(Buffer frames) {
        if (!discarded && !ending) {
            if (offer(frames, false)) {
                pump();
            } else {
                abort();
            }
        }
    }

    /** Queues bytes without sending them yet. Returns false if the memory is not available. */
    boolean offer(Buffer bytes, boolean urgent) {
        boolean large = bytes.length() > BufferCharge.SMALL_BYTES;
        PendingOutput.Payload shared = large ? output.retain(bytes, urgent) : null;
        if (large && shared == null) {
            return false;
        }
        Entry entry = new Entry(shared == null ? bytes : shared.bytes, shared);
        mayYield &= !urgent;
        unwritten.add(entry);
        count(entry, 1);
        return true;
    }

    /** Ends the response after the queued bytes. */
    public void end() {
        ending = true;
        pump();
    }

    /** Ends a stream with a last frame, or aborts it if its client is not reading. */
    public void endNow(Buffer lastFrame) {
        mayYield = false;
        write(lastFrame);
        end();
        if (!discarded && !response.ended()) {
            abort();
        }
    }

    private void count(Entry entry, int sign) {
        boolean wasIdle = unsentBytes == 0;
        unsentBytes += (long) sign * entry.bytes().length();
        ownBytes += (long) sign
                * (WRITE_BYTES + (entry.shared() == null ? entry.bytes().length() : 0));
        ownCharge.resize(ownBytes);
        if (sign < 0 && entry.shared() != null) {
            output.release(entry.shared());
        }
        if (wasIdle != (unsentBytes == 0)) {
            output.setBusy(this, wasIdle);
        }
    }

    void pump() {
        if (pumping) {
            return; // A write has completed synchronously.
        }
        pumping = true;
        try {
            while (!awaitingTurn && canWrite()) {
                if (unwritten.element().shared() == null) {
                    writeSlice();
                } else {
                    awaitingTurn = true;
                    output.writes.run(this::writeInTurn);
                }
            }
            if (awaitingTurn && !discarded && !response.closed()) {
                commitHead();
            }
            if (response.closed()) {
                discard();
            } else if (ending && !discarded && unwritten.isEmpty() && !response.ended()) {
                response.end();
            }
        } finally {
            pumping = false;
        }
    }

    /** Sockets accept megabytes at once, so the copies for many fast clients would occupy the event loop. */
    private void writeInTurn() {
        awaitingTurn = false;
        if (canWrite()) {
            writeSlice();
        }
        pump();
    }

    /** While the send buffers are full, the window shrinks to what the fixed cost of a connection covers. */
    private int window() {
        return output.ledger.sendBuffers.isFull() ? BufferCharge.SMALL_BYTES : WINDOW_BYTES;
    }

    private boolean canWrite() {
        return !discarded && !unwritten.isEmpty() && !response.closed() && inFlightBytes <= window() / 2 && !tryYield();
    }

    private void writeSlice() {
        Entry entry = unwritten.element();
        int from = offset;
        int to = (int) Math.min(entry.bytes().length(), from + Math.max(1, window() - inFlightBytes - WRITE_BYTES));
        boolean last = to == entry.bytes().length();
        offset = last ? 0 : to;
        if (last) {
            written.add(unwritten.remove());
        }
        int bytes = to - from + WRITE_BYTES;
        inFlightBytes += bytes;
        windowCharge.resize(inFlightBytes);
        response.write(entry.bytes().slice(from, to)).onComplete(done -> sent(bytes, last, done.succeeded()));
    }

    /** Waits outside the codec, where a lease renewal would be queued behind the bodies of all earlier streams. */
    private boolean tryYield() {
        if (!mayYield || slot == null || !slot.isCongested()) {
            return false;
        }
        slot.yielding.add(this);
        commitHead();
        return true;
    }

    /** From here on, a failure aborts the response instead of replacing it. */
    private void commitHead() {
        if (!response.headWritten()) {
            response.writeHead();
        }
    }

    private void sent(int bytes, boolean last, boolean succeeded) {
        if (!succeeded) {
            discard();
        }
        if (discarded) {
            return;
        }
        stalledMs = 0;
        if (slot != null) {
            slot.sentBytes += bytes;
            connectionSentBytes = slot.sentBytes;
        }
        inFlightBytes -= bytes;
        windowCharge.resize(inFlightBytes);
        if (last) {
            count(written.remove(), -1);
        }
        pump();
        if (full && !discarded && unsentBytes <= UNSENT_BYTES_MAX / 2 && ownCharge.bytes() == 0) {
            full = false;
            onDrain.run();
        }
    }

    /** Adds an interval without progress, and returns for how many milliseconds there has been none. */
    int stalledFor(int intervalMs) {
        // An HTTP/2 stream that waits while its client reads other streams has not stalled.
        if (slot != null && slot.sentBytes - connectionSentBytes >= WINDOW_BYTES) {
            connectionSentBytes = slot.sentBytes;
            stalledMs = 0;
        }
        stalledMs += intervalMs;
        return stalledMs;
    }

    /** Closes the connection, because a reset of an HTTP/2 stream would itself wait behind the unread output. */
    void abort() {
        discard();
        if (slot == null) {
            Responses.abort(response);
        } else {
            slot.close();
        }
    }

    /** Withdraws the bytes that are not written yet. */
    void clear() {
        unwritten.forEach(entry -> count(entry, -1));
        unwritten.clear();
    }

    void discard() {
        if (!discarded) {
            discarded = true;
            if (slot != null) {
                slot.yielding.remove(this);
            }
            clear();
            written.forEach(entry -> count(entry, -1));
            written.clear();
            windowCharge.resize(0);
        }
    }
}
