package io.latchkey.server.delivery;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.common.Reservation;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;

/** The memory of one configuration subscription, including its record in the {@link DeliveryTable}. Not thread-safe. */
public final class SubscriptionCharge {
    /** The feed and the delivery records of a subscription with short names and few labels. */
    private static final int BASE_BYTES = 1_536;

    private static final int BASE_TEXT_BYTES = 768;
    private static final int STRING_BYTES = 56;

    private final MemoryAccount account;
    private final Reservation reservation;
    private final long clientBytes;

    public SubscriptionCharge(MemoryAccount account, ConfigSubscriber subscriber) {
        this(account, subscriber, List.of());
    }

    /** @param heldKeys the key names that the subscription retains */
    public SubscriptionCharge(MemoryAccount account, ConfigSubscriber subscriber, List<String> heldKeys) {
        this.account = account;
        this.reservation = account.reserve(0);
        long bytes = bytes(subscriber.namespace())
                + bytes(subscriber.prefix())
                + bytes(subscriber.application())
                + bytes(subscriber.instance());
        for (Map.Entry<String, String> label : subscriber.labels().entrySet()) {
            bytes += bytes(label.getKey()) + bytes(label.getValue());
        }
        this.clientBytes =
                bytes + heldKeys.stream().mapToLong(SubscriptionCharge::bytes).sum();
    }

    private static long bytes(String text) {
        return STRING_BYTES + 2L * text.length();
    }

    /** Charges the subscription with these refusals in its receipt. Returns false if the memory is not available. */
    public boolean tryCharge(List<DeliveryRemark> refused) {
        long text = clientBytes;
        for (DeliveryRemark rejection : refused) {
            text += bytes(rejection.key()) + bytes(rejection.reason());
        }
        return reservation.tryResize(BASE_BYTES + Math.max(0, text - BASE_TEXT_BYTES));
    }

    public void release() {
        reservation.close();
    }

    /**
     * Releases the charge of a client that has left. The delivery table retains a bounded number of such records for
     * some minutes, so the excess of an unusually large record stays charged for that time.
     */
    public void releaseLater(Vertx vertx) {
        if (reservation.bytes() > BASE_BYTES) {
            Reservation excess = account.reserve(reservation.bytes() - BASE_BYTES);
            vertx.setTimer(DeliveryTable.LOST_MS, timer -> excess.close());
        }
        reservation.close();
    }
}
