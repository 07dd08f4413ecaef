package io.latchkey.server.delivery;

import io.latchkey.protocol.DeliveryRemark;
import java.util.List;

/**
 * A client's latest delivery acknowledgment.
 *
 * @param presence the connection status
 * @param sinceMs when that status began, in epoch milliseconds; for a connected client, since when it has applied every
 *     change within a second
 * @param zxid the zxid up to which it has applied all changes, or 0
 * @param tookMicros the time from the commit, as seen by its server, to this acknowledgment
 * @param refused the values that the application cannot use
 * @param incompleteUpTo the zxid of the newest value that the client may have omitted from {@code refused}, or 0. It is set
 *     only in the entries that {@link DeliveryTable} reports
 */
public record DeliveryAck(
        SubscriberPresence presence,
        long sinceMs,
        long zxid,
        long tookMicros,
        List<DeliveryRemark> refused,
        long incompleteUpTo) {
    /** Clients truncate their reports to this many entries, and drop warnings first. */
    private static final int ENTRIES_MAX = 100;

    public DeliveryAck {
        refused = List.copyOf(refused);
    }

    public DeliveryAck(
            SubscriberPresence presence, long sinceMs, long zxid, long tookMicros, List<DeliveryRemark> refused) {
        this(presence, sinceMs, zxid, tookMicros, refused, 0);
    }

    /** Returns whether the client may have omitted entries that affect its status. */
    boolean isFull() {
        return refused.size() >= ENTRIES_MAX && refused.stream().noneMatch(DeliveryRemark::isWarning);
    }

    /** Returns whether that includes gray values, which clients drop last. */
    public boolean isFullOfGrayValues() {
        return isFull() && refused.stream().allMatch(DeliveryRemark::isGray);
    }

    /** Returns the first of the keys whose loss keeps a connected client from receiving values. */
    public List<String> lostKeys() {
        return refused.stream()
                .filter(each -> presence == SubscriberPresence.CONNECTED && each.kind() == DeliveryRemark.Kind.LOST)
                .map(DeliveryRemark::key)
                .toList();
    }

    DeliveryAck withPresence(SubscriberPresence next, long nowMs) {
        return new DeliveryAck(next, nowMs, zxid, tookMicros, refused);
    }
}
