package io.latchkey.server.webhook;

import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.account.AccessChange;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One webhook's undelivered events and delivery status in a tree. Events are numbered from 1 without gaps and leave
 * only from the head. The write rule owns the count of dropped events and the dispatcher owns the status, so that a
 * stream of new events does not conflict with recording deliveries. Thread-safe.
 */
public final class WebhookQueue {
    /** When a queue is full, each new event replaces the oldest. */
    public static final int EVENTS_MAX = 1_000;

    private static final String EVENTS = "queue";

    private final String id;
    private final @Nullable ZNode status;
    private final @Nullable ZNode events;

    /** @param messageId the value of the {@code webhook-id} header, which is the same for every attempt */
    record Entry(long number, String messageId, byte[] body) {}

    WebhookQueue(DataTree tree, String id) {
        this.id = id;
        this.status = tree.node(ReservedPath.WEBHOOK_STATE + "/" + id);
        this.events = status == null ? null : status.child(EVENTS);
    }

    String statusPath() {
        return ReservedPath.WEBHOOK_STATE + "/" + id;
    }

    String eventsPath() {
        return statusPath() + "/" + EVENTS;
    }

    public WebhookStatus status() {
        return WebhookStatus.decode(status == null ? null : status.data());
    }

    public int pending() {
        return events == null ? 0 : events.childCount();
    }

    /** Returns whether events are waiting and the last attempt failed. */
    public boolean isFailing() {
        return pending() > 0 && !status().error().isEmpty();
    }

    /** Returns the number of events that were dropped from the full queue or abandoned after their last attempt. */
    public long lost() {
        return dropped() + status().abandoned();
    }

    /** Returns the time of the last loss in epoch milliseconds, or 0. */
    public long lostMs() {
        return Math.max(events == null || dropped() == 0 ? 0 : events.mtime(), status().abandonedMs());
    }

    private long dropped() {
        byte[] count = events == null ? null : events.data();
        return count == null ? 0 : Long.parseLong(new String(count, StandardCharsets.US_ASCII));
    }

    private long oldest() {
        return events == null ? 1 : events.createCount() - events.childCount() + 1;
    }

    /** Returns the oldest event, or null if the queue is empty. */
    @Nullable
    Entry head() {
        ZNode node = events == null ? null : events.child(Long.toString(oldest()));
        // Numbers can repeat after a restore from backup, but zxids cannot.
        return node == null
                ? null
                : new Entry(
                        oldest(),
                        "msg_" + id + "_" + Long.toHexString(node.czxid()) + "_" + oldest(),
                        Objects.requireNonNull(node.data()));
    }

    /** Adds the transactions that append events. Those beyond {@code bytesMax} are counted as dropped. */
    void append(List<byte[]> bodies, int bytesMax, List<Txn> txns) {
        if (events == null) {
            return;
        }
        long oldest = oldest();
        long newest = events.createCount();
        long dropped = 0;
        long bytes = 0;
        for (byte[] body : bodies) {
            bytes += body.length;
            if (bytes > bytesMax) {
                dropped++;
                continue;
            }
            txns.add(new Txn.Create(eventPath(++newest), body, AccessChange.SERVER_ONLY, NodeKind.PERSISTENT, 0));
            if (newest - oldest >= EVENTS_MAX) {
                txns.add(new Txn.Delete(eventPath(oldest++)));
                dropped++;
            }
        }
        if (dropped > 0) {
            byte[] count = Long.toString(dropped() + dropped).getBytes(StandardCharsets.US_ASCII);
            txns.add(new Txn.SetData(eventsPath(), count, Stat.nextVersion(events.version())));
        }
    }

    /** Adds the transactions that delete the queue and the status. */
    void delete(List<Txn> txns) {
        if (events != null) {
            events.childNames().forEach(name -> txns.add(new Txn.Delete(eventsPath() + "/" + name)));
            txns.add(new Txn.Delete(eventsPath()));
            txns.add(new Txn.Delete(statusPath()));
        }
    }

    /** Returns the transaction that records an attempt, or null if the webhook was removed. */
    @Nullable
    Request recordAttempt(long number, AttemptResult result, long nowMs) {
        if (status == null) {
            return null;
        }
        boolean queued = number >= oldest(); // Otherwise it was dropped during the attempt, and counted as lost.
        WebhookStatus next = status().after(number, queued, result, nowMs);
        List<Request> ops = new ArrayList<>(2);
        ops.add(new Request.SetData(statusPath(), next.encode(), status.version()));
        if (queued && next.attempts() == 0) {
            ops.add(new Request.Delete(eventPath(number), Request.ANY_VERSION));
        }
        return new Request.Multi(ops);
    }

    private String eventPath(long number) {
        return eventsPath() + "/" + number;
    }
}
