package io.latchkey.compat.common;

import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.DeliveryTable;
import io.latchkey.server.delivery.SubscriberEntry;
import io.latchkey.server.delivery.SubscriptionCharge;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Tracks polling clients, so that {@code delivery} lists them for as long as they keep polling. Thread-safe. */
public final class PollingClients {
    /** Longer than a client's polling interval, even after a failed request. */
    private static final long IDLE_NANOS_MAX = TimeUnit.SECONDS.toNanos(150);

    private final DeliveryTable deliveries;
    private final LongSupplier nanoClock;
    private final MemoryAccount account;
    private final Map<Id, PollRecord> clients = new ConcurrentHashMap<>();

    private record Id(long client, String namespace) {}

    private record PollRecord(ConfigSubscriber subscriber, SubscriptionCharge charge, long nanos, long zxid) {}

    /**
     * @param account is charged for each client; one that does not fit is served, but missing from the delivery report
     * @param nanoClock a clock like {@link System#nanoTime}
     */
    public PollingClients(DeliveryTable deliveries, MemoryAccount account, LongSupplier nanoClock) {
        this.account = account;
        this.deliveries = deliveries;
        this.nanoClock = nanoClock;
    }

    /** Records that the client polls a namespace and is current up to this zxid. */
    public void acknowledge(ConfigSubscriber subscriber, long zxid) {
        Id clientId = new Id(subscriber.client(), subscriber.namespace());
        if (subscriber.validationError() != null) {
            return;
        }
        clients.compute(clientId, (id, before) -> {
            if (before != null && before.subscriber().equals(subscriber)) {
                if (zxid > before.zxid()) {
                    deliveries.acknowledge(before.subscriber(), zxid, 0, List.of());
                }
                return new PollRecord(
                        before.subscriber(), before.charge(), nanoClock.getAsLong(), Math.max(zxid, before.zxid()));
            } else if (before != null) {
                before.charge().release();
            }
            SubscriptionCharge charge = new SubscriptionCharge(account, subscriber);
            // These records are optional, so they leave half of the account to watches.
            if (!account.hasCapacity(account.limit() / 2) || !charge.tryCharge(List.of())) {
                return null;
            }
            deliveries.joined(subscriber, 0);
            deliveries.acknowledge(subscriber, zxid, 0, List.of());
            return new PollRecord(subscriber, charge, nanoClock.getAsLong(), zxid);
        });
    }

    /** Returns whether the client has recently polled any server. */
    public boolean isPolling(ConfigSubscriber subscriber) {
        return deliveries.isConnected(subscriber);
    }

    /**
     * Records activity from a client whose state is unchanged. It may have read its values from another server, whose
     * record will expire, so this server adopts the position and the labels of that read.
     *
     * @param zxid used only if no server knows the client's position
     */
    public void touchOrRegister(ConfigSubscriber subscriber, long zxid) {
        SubscriberEntry known = isPolling(subscriber) ? deliveries.latestAcknowledged(subscriber) : null;
        if (known == null) {
            acknowledge(subscriber, zxid);
        } else {
            acknowledge(
                    subscriber.withLabels(known.subscriber().labels()),
                    known.receipt().zxid());
        }
    }

    /** Records that the client has unsubscribed. Another client with the same name reappears with its next poll. */
    public void unregister(ConfigSubscriber subscriber) {
        PollRecord last = clients.remove(new Id(subscriber.client(), subscriber.namespace()));
        if (last != null) {
            last.charge().release();
            deliveries.unregister(last.subscriber(), false);
        }
    }

    /** Marks clients that have not polled for a long time as lost. Call periodically. */
    void evictIdle() {
        long now = nanoClock.getAsLong();
        clients.forEach((id, last) -> {
            if (now - last.nanos() > IDLE_NANOS_MAX && clients.remove(id, last)) {
                last.charge().release();
                deliveries.unregister(last.subscriber(), false);
            }
        });
    }
}
