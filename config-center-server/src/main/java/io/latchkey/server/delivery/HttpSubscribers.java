package io.latchkey.server.delivery;

import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.common.MemoryAccount;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The instances that poll this server over HTTP, and their records in the {@link DeliveryTable}. An instance is
 * connected while it has a request in progress, and for a grace period afterwards. Thread-safe.
 */
public final class HttpSubscribers {
    /** The {@link ConfigSubscriber#feed} of every HTTP subscription. Each has its own client ID. */
    public static final int FEED = Integer.MAX_VALUE;

    /** The time in which an instance must send its next request after a response. */
    static final long RESPONSE_GRACE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The same after it has closed a connection, which it does both to report a new status and by crashing. */
    static final long DISCONNECT_GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final DeliveryTable table;
    private final MemoryAccount account;
    private final Consumer<SubscriptionCharge> releaseCharge;
    private final LongSupplier nanoClock;
    private final Map<Long, Instance> instances = new ConcurrentHashMap<>();

    /** Accessed only within the map's compute methods, which are atomic for each subscription. */
    private static final class Instance {
        private final SubscriptionCharge charge;
        private final ConfigSubscriber subscriber;
        private long sequence;

        /** The number of requests that were recorded, which identifies the current one. */
        private long requests;

        private boolean polling;
        private boolean closed;
        private long expiryNanos;
        private long zxid;
        private List<DeliveryRemark> refused = List.of();
        private List<String> lostKeys = List.of();

        /** When the oldest unacknowledged change was sent, if {@link #unacknowledged}. */
        private long sentNanos;

        private boolean unacknowledged;
        private long tookMicros;

        Instance(ConfigSubscriber subscriber, SubscriptionCharge charge) {
            this.subscriber = subscriber;
            this.charge = charge;
        }

        /** Returns the entries for the delivery status. */
        List<DeliveryRemark> reported() {
            return DeliveryRemark.withLost(lostKeys, refused);
        }
    }

    /**
     * @param releaseCharge releases the memory of an instance that is no longer connected
     * @param nanoClock as {@link System#nanoTime}
     */
    public HttpSubscribers(
            DeliveryTable table,
            MemoryAccount account,
            Consumer<SubscriptionCharge> releaseCharge,
            LongSupplier nanoClock) {
        this.table = table;
        this.account = account;
        this.releaseCharge = releaseCharge;
        this.nanoClock = nanoClock;
    }

    /**
     * Registers a request. One that arrives after a later request of its subscription has no effect on the status.
     * One that repeats the latest sequence number is a retry, which replaces the original.
     *
     * @param sequence increases by 1 with each request of the subscription, to any server
     * @return null if the memory for the subscription is not available
     */
    public @Nullable Request begin(ConfigSubscriber subscriber, long sequence, List<DeliveryRemark> refused) {
        AtomicReference<@Nullable Request> request = new AtomicReference<>();
        instances.compute(subscriber.client(), (id, known) -> {
            if (known != null && (known.closed || sequence < known.sequence)) {
                request.set(new Request(known, -1));
                return known;
            }
            Instance instance = known != null && known.subscriber.equals(subscriber)
                    ? known
                    : new Instance(subscriber, new SubscriptionCharge(account, subscriber));
            if (!instance.charge.tryCharge(DeliveryRemark.withLost(instance.lostKeys, refused))) {
                return known;
            }
            if (known != null && !known.subscriber.equals(subscriber)) { // for example, its address has changed
                known.closed = true;
                known.charge.release();
            }
            record(instance, sequence, refused);
            request.set(new Request(instance, ++instance.requests));
            return instance;
        });
        return request.get();
    }

    private void record(Instance instance, long sequence, List<DeliveryRemark> refused) {
        // After a gap the instance has polled another server. Joining again makes this record the newer one.
        boolean joins = instance.sequence == 0 || sequence > instance.sequence + 1;
        if (joins) {
            instance.zxid = 0;
            table.joined(instance.subscriber, 0);
        }
        if (joins || !refused.equals(instance.refused)) {
            instance.refused = List.copyOf(refused);
            table.acknowledge(instance.subscriber, instance.zxid, instance.tookMicros, instance.reported());
        }
        instance.sequence = sequence;
        instance.polling = true;
    }

    /** Marks the instances whose grace period has elapsed as lost. Must be called periodically. */
    public void expire() {
        long now = nanoClock.getAsLong();
        instances
                .keySet()
                .forEach(client -> instances.computeIfPresent(client, (id, instance) -> {
                    if (instance.polling || now - instance.expiryNanos < 0) {
                        return instance;
                    }
                    releaseCharge.accept(instance.charge);
                    if (!instance.closed) {
                        table.unregister(instance.subscriber, false);
                    }
                    instance.closed = true;
                    return null;
                }));
    }

    /** One request of an instance. Its methods have no effect once a later request has arrived. */
    public final class Request {
        private final Instance instance;
        private final long number;

        private Request(Instance instance, long number) {
            this.instance = instance;
            this.number = number;
        }

        private void ifCurrent(Runnable action) {
            instances.computeIfPresent(instance.subscriber.client(), (id, current) -> {
                if (instance.requests == number && !instance.closed) {
                    action.run();
                }
                return current;
            });
        }

        private void startGrace(long nanos) {
            instance.polling = false;
            instance.expiryNanos = nanoClock.getAsLong() + nanos;
        }

        /** Records that the instance has processed all changes up to this zxid. */
        public void acknowledge(long zxid) {
            ifCurrent(() -> {
                if (zxid <= instance.zxid) {
                    return;
                }
                long tookNanos = instance.unacknowledged ? nanoClock.getAsLong() - instance.sentNanos : 0;
                instance.tookMicros = TimeUnit.NANOSECONDS.toMicros(tookNanos);
                instance.unacknowledged = false;
                instance.zxid = zxid;
                instance.lostKeys = List.of();
                table.acknowledge(
                        instance.subscriber,
                        zxid,
                        instance.tookMicros,
                        instance.refused,
                        tookNanos > TimeUnit.SECONDS.toNanos(1));
            });
        }

        /** Records that the response contains changes. */
        public void sendingChanges() {
            ifCurrent(() -> {
                if (!instance.unacknowledged) {
                    instance.unacknowledged = true;
                    instance.sentNanos = nanoClock.getAsLong();
                }
            });
        }

        /** Records that the instance must reload all values, which voids its acknowledgments. */
        public void sendingSnapshot() {
            ifCurrent(() -> {
                instance.zxid = 0;
                table.markPending(instance.subscriber);
            });
        }

        /** Records the lost keys because of which the instance cannot reload its values, or none if it can. */
        public void lostKeys(List<String> keys) {
            ifCurrent(() -> {
                if (!keys.equals(instance.lostKeys)
                        && instance.charge.tryCharge(DeliveryRemark.withLost(keys, instance.refused))) {
                    instance.lostKeys = keys;
                    table.acknowledge(instance.subscriber, 0, 0, instance.reported());
                }
            });
        }

        /** Records a clean exit. The instance stays known for the grace period, so that late requests are ignored. */
        public void close() {
            ifCurrent(() -> {
                startGrace(RESPONSE_GRACE_NANOS);
                instance.closed = true;
                table.unregister(instance.subscriber, true);
            });
        }

        /** Starts the grace period. */
        public void finish(boolean responded) {
            ifCurrent(() -> startGrace(responded ? RESPONSE_GRACE_NANOS : DISCONNECT_GRACE_NANOS));
        }
    }
}
