package io.latchkey.server.common;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reserves file descriptors for the journal, snapshots and peer links. A rejected client can use another server, but
 * the journal has no alternative. Thread-safe.
 */
public final class FileDescriptorBudget {
    private static final int KEPT_PARTS = 16;
    private static final long RESERVED_MIN = 64;
    private static final long RESERVED_MAX = 1_024;
    /** Caps the reserve at the descriptor limit divided by this, for hosts with a very low limit. */
    private static final int RESERVE_RATIO_MIN = 4;

    private final long max;
    private final long reserved;
    private final LongSupplier open;
    private final AtomicInteger connections = new AtomicInteger();
    private volatile long others;

    /**
     * @param max the process limit, or 0 if unknown, in which case nothing is rejected
     * @param open counts the open descriptors, returning a negative number if it cannot
     */
    FileDescriptorBudget(long max, LongSupplier open) {
        this.max = max;
        this.reserved = Math.min(max / RESERVE_RATIO_MIN, Math.clamp(max / KEPT_PARTS, RESERVED_MIN, RESERVED_MAX));
        this.open = open;
    }

    static FileDescriptorBudget ofProcess() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? new FileDescriptorBudget(unix.getMaxFileDescriptorCount(), () -> count(unix))
                : new FileDescriptorBudget(0, () -> 0);
    }

    /** Linux 6.2 and later report the count directly. Java enumerates the descriptors, which is slow for many. */
    private static long count(UnixOperatingSystemMXBean process) {
        long known = new File("/proc/self/fd").length();
        return known > 0 ? known : process.getOpenFileDescriptorCount();
    }

    /** Counts the open descriptors other than connections. Blocks briefly. */
    public void measure() {
        int counted = connections.get();
        long all = open.getAsLong();
        if (all >= 0) {
            others = Math.max(0, all - counted);
        }
    }

    /**
     * Returns whether another connection may be accepted.
     *
     * @param first whether it is a priority connection, which may use half of the reserve so that a full server can
     *     still be diagnosed
     */
    public boolean hasCapacity(boolean first) {
        return max == 0 || inUse() < max - (first ? reserved / 2 : reserved);
    }

    /** Returns whether regular connections are about to be rejected. */
    public boolean isNearlyFull() {
        return max > 0 && ClientShares.isNearlyFull(inUse(), max - reserved);
    }

    private long inUse() {
        return connections.get() + others;
    }

    /** Counts an accepted connection. Must be paired with {@link #closed}. */
    void opened() {
        connections.incrementAndGet();
    }

    void closed() {
        connections.decrementAndGet();
    }

    /** Returns an alert, or null if there are enough descriptors. */
    public @Nullable String alert() {
        return hasCapacity(false)
                ? null
                : "new connections are rejected: " + inUse() + " of " + max
                        + " file descriptors are in use, and the rest are reserved for the journal and peers. Raise the limit"
                        + " (LimitNOFILE in the systemd unit, or ulimit -n)";
    }
}
