package io.latchkey.server.zk;

import io.latchkey.protocol.ProtocolExtension;
import io.latchkey.server.common.BufferCharge;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends the pushes of one connection in fragments, as its {@link PushWindow} allows. Responses and events overtake the
 * queued fragments, so a large transfer cannot delay the heartbeats until the session expires.
 *
 * <p>Confined to the connection's event loop.
 */
final class PushStream {
    /** A subscriber that is further behind skips to the latest values. */
    private static final int QUEUED_BYTES_MAX = 256 << 10;

    /** The memory of a segment or a frame, excluding its keys and values. */
    private static final int OVERHEAD_BYTES = 128;

    /**
     * @param offset the position of the bytes within their push
     * @param cursor null unless the bytes end their push
     */
    private record Segment(
            int id,
            int flags,
            long zxid,
            int offset,
            byte[] bytes,
            @Nullable String cursor) {}

    private final ReplyStream replies;
    private final LoopMemory memory;
    private final PushWindow window;
    private final BufferCharge charge;
    private final Deque<Segment> queue = new ArrayDeque<>(2);
    /** How much of the first segment has been sent. */
    private int sentBytes;

    private long queuedBytes;
    private long unsharedBytes;

    PushStream(ReplyStream replies, LoopMemory memory, PushWindow window) {
        this.replies = replies;
        this.memory = memory;
        this.window = window;
        this.charge = new BufferCharge(memory.ledger.responses);
    }

    void add(int id, int flags, long zxid, List<byte[]> segments, String cursor) {
        if (queue.isEmpty()) {
            window.restartIfIdle();
        }
        int offset = 0;
        for (int i = 0; i < segments.size(); i++) {
            Segment next =
                    new Segment(id, flags, zxid, offset, segments.get(i), i == segments.size() - 1 ? cursor : null);
            queue.add(next);
            count(next, 1);
            offset += next.bytes().length;
        }
        proceed();
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    boolean isFull() {
        return queuedBytes >= QUEUED_BYTES_MAX || (!queue.isEmpty() && memory.ledger.responses.isFull());
    }

    boolean holdsScarceMemory() {
        return queuedBytes > BufferCharge.SMALL_BYTES && memory.ledger.responses.isUnderPressure();
    }

    void onReceipt() {
        window.onReceipt(!queue.isEmpty());
    }

    /** Sends as much as the window and the socket accept. */
    void proceed() {
        while (!queue.isEmpty() && window.isOpen() && replies.isWritable()) {
            int length = Math.min(unsentOfFirst(), window.bytesUntilReceipt());
            send(length, window.onSent(length) ? ProtocolExtension.RECEIPT : 0);
        }
    }

    /** Ignores the window if this transaction caused a push, so that a client's views have its write before it completes. */
    void beforeResponse(long zxid) {
        while (!queue.isEmpty() && queue.getLast().zxid() == zxid) {
            send(unsentOfFirst(), 0);
        }
    }

    private int unsentOfFirst() {
        return queue.element().bytes().length - sentBytes;
    }

    private void send(int length, int receiptFlag) {
        Segment first = queue.element();
        int from = sentBytes;
        boolean ends = length == unsentOfFirst();
        sentBytes = ends ? 0 : from + length;
        if (ends) {
            count(queue.remove(), -1);
        }
        byte[] bytes = ends && from == 0 ? first.bytes() : Arrays.copyOfRange(first.bytes(), from, from + length);
        int flags = first.flags() | receiptFlag;
        replies.event(
                first.zxid(),
                OVERHEAD_BYTES + length,
                bytes,
                out -> out.pushFragment(
                        first.zxid(), first.id(), flags, first.offset() + from, bytes, ends ? first.cursor() : null));
    }

    /** Discards the unsent pushes of a subscription that has ended. */
    void discard(int id) {
        if (!queue.isEmpty() && queue.element().id() == id) {
            sentBytes = 0;
        }
        queue.stream().filter(each -> each.id() == id).forEach(each -> count(each, -1));
        queue.removeIf(each -> each.id() == id);
    }

    private void count(Segment segment, int sign) {
        byte[] bytes = segment.bytes();
        boolean shared = bytes.length > BufferCharge.SMALL_BYTES;
        queuedBytes += (long) sign * (OVERHEAD_BYTES + bytes.length);
        unsharedBytes += (long) sign * (OVERHEAD_BYTES + (shared ? 0 : bytes.length));
        charge.resize(unsharedBytes);
        if (shared && sign > 0) {
            memory.retain(bytes);
        } else if (shared) {
            memory.release(bytes);
        }
    }
}
