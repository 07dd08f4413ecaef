package io.latchkey.server.http.support;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.common.Reservation;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Limits the connections to one HTTP port and charges their memory. Connections above the limit enter a small reserve,
 * where {@link RequestLimiter} decides which requests are served. When the reserve is full, its oldest
 * connection is closed, so idle connections cannot keep probes and lease renewals out. Thread-safe.
 */
public final class ConnectionGate implements Predicate<Channel> {
    /** The number of connections, and of requests, that are accepted above the limit. */
    public static final int RESERVE = 256;

    /** The size of the reserve while the process is short of file descriptors. */
    private static final int SMALL_RESERVE = 16;

    /** A burst can exceed the reserve before any of its requests has been read, so the excess stays for this long. */
    private static final int BURST_MS = 2_000;

    /** The usual length of the kernel's accept queue. */
    private static final int BURST_MAX = 4_096;

    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(8 << 10, 16 << 10);

    private final ReentrantLock lock = new ReentrantLock();
    private final RateLimitedLogger rejections = new RateLimitedLogger(ConnectionGate.class);
    private final AtomicInteger open = new AtomicInteger();

    /** The arrival times in milliseconds, oldest first. */
    private final Map<ConnectionSlot, Long> reserve = new LinkedHashMap<>();

    private final String port;
    private final int max;
    private final int bytes;
    private final boolean grpc;
    private final HttpDependencies server;
    private final BooleanSupplier hasDescriptors;
    private boolean trimScheduled;

    /**
     * @param port the name of the port in log messages
     * @param grpc whether the port serves gRPC, which has no essential requests and therefore no reserve
     * @param hasDescriptors whether the process can spare a file descriptor for a regular connection
     */
    public ConnectionGate(
            String port, boolean grpc, HttpConfig config, HttpDependencies server, BooleanSupplier hasDescriptors) {
        this.port = port;
        this.grpc = grpc;
        this.max = config.limits().connectionsMax();
        this.bytes = MemoryBudget.HTTP_CONNECTION_BYTES + (config.tls() == null ? 0 : MemoryBudget.TLS_BYTES);
        this.server = server;
        this.hasDescriptors = hasDescriptors;
    }

    /** The number of regular connections. */
    public int open() {
        return open.get();
    }

    @Override
    public boolean test(Channel accepted) {
        ConnectionSlot slot = new ConnectionSlot(this, accepted, server.ledger(), grpc);
        if (!tryAdmit(slot)) {
            warn(accepted);
            if (grpc) {
                return false;
            }
            enterReserve(slot, accepted.parent().eventLoop());
        }
        // Otherwise a credential would be blamed for the connections that never authenticate.
        slot.chargeTo("unidentified clients", server.usage().shares);
        if (!grpc) {
            slot.countAsNew(server.usage().newConnections);
        }
        accepted.config().setWriteBufferWaterMark(WATER_MARK);
        H2cUpgradeFilter.install(accepted);
        accepted.pipeline().addFirst(slot);
        accepted.closeFuture().addListener(closed -> leave(slot));
        return true;
    }

    /** Makes the connection a regular one if the limits allow it. */
    boolean tryAdmit(ConnectionSlot slot) {
        lock.lock();
        try {
            Reservation memory = open.get() < max && hasDescriptors.getAsBoolean()
                    ? server.ledger().httpClients.tryReserve(bytes)
                    : null;
            if (memory == null) {
                return false;
            }
            open.incrementAndGet();
            reserve.remove(slot);
            slot.admission = memory;
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void warn(Channel accepted) {
        String rejection = "Too many connections to " + port + " - " + open.get() + " are open, and the limit is " + max
                + " (http.connectionsMax, less if memory or file descriptors run short); rejecting one from "
                + accepted.remoteAddress();
        rejections.warn("connections", rejection);
        server.alerts().raiseTransient("connections to " + port, rejection);
    }

    private void enterReserve(ConnectionSlot slot, EventLoop acceptor) {
        lock.lock();
        try {
            // The reserve is not charged to an account, so the heap limits a burst.
            long burst = Math.min(BURST_MAX, server.ledger().connectionState.limit() / 8 / bytes);
            if (reserve.size() >= (hasDescriptors.getAsBoolean() ? RESERVE + burst : SMALL_RESERVE)) {
                evict(nextToEvict().getKey());
            }
            reserve.put(slot, server.clock().monotonicMs());
            if (!trimScheduled) {
                trimReserve(acceptor);
            }
        } finally {
            lock.unlock();
        }
    }

    private void trimReserve(EventLoop acceptor) {
        lock.lock();
        try {
            trimScheduled = false;
            while (reserve.size() > RESERVE && !trimScheduled) {
                Map.Entry<ConnectionSlot, Long> next = nextToEvict();
                long remainingMs = next.getValue() + BURST_MS - server.clock().monotonicMs();
                if (remainingMs > 0) {
                    var unused = acceptor.schedule(() -> trimReserve(acceptor), remainingMs, TimeUnit.MILLISECONDS);
                    trimScheduled = true;
                } else {
                    evict(next.getKey());
                }
            }
        } finally {
            lock.unlock();
        }
    }

    /** Searches only the oldest connections, so that those which once sent a request cannot displace a burst. */
    private Map.Entry<ConnectionSlot, Long> nextToEvict() {
        return reserve.entrySet().stream()
                .limit(RESERVE)
                .filter(each -> !each.getKey().serving)
                .findFirst()
                .orElse(reserve.entrySet().iterator().next());
    }

    private void evict(ConnectionSlot slot) {
        reserve.remove(slot);
        slot.close();
    }

    private void leave(ConnectionSlot slot) {
        lock.lock();
        try {
            slot.release();
            slot.chargeTo(null, server.usage().shares);
            reserve.remove(slot);
            Reservation admission = slot.admission;
            if (admission != null) {
                open.decrementAndGet();
                admission.close();
            }
        } finally {
            lock.unlock();
        }
    }
}
