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
 */
public record DeliveryAck(
        SubscriberPresence presence, long sinceMs, long zxid, long tookMicros, List<RejectedValue> refused) {

    public DeliveryAck {
        refused = List.copyOf(refused);
    }

    /** Returns the first of the keys whose loss keeps a connected client from receiving values. */
    public List<String> lostKeys() {
        return refused.stream()
                .filter(each -> presence == SubscriberPresence.CONNECTED
                        && DeliveryRemark.of(each.version(), each.reason()) == DeliveryRemark.LOST)
                .map(RejectedValue::key)
                .toList();
    }

    DeliveryAck withPresence(SubscriberPresence next, long nowMs) {
        return new DeliveryAck(next, nowMs, zxid, tookMicros, refused);
    }
}
