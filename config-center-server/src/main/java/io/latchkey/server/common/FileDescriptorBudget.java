package io.latchkey.server.common;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps some of the process's file descriptors for what a server can't do without: journal, snapshots, other servers.
 * Clients that find no place here go to another server; a journal has no other place. Any thread.
 */
public final class FileDescriptorBudget {
    private static final int KEPT_PARTS = 16;
    private static final long KEPT_MIN = 64;
    private static final long KEPT_MAX = 1_024;
    /** With fewer than this for each kept one, the machine is too small for any rule. */
    private static final int KEPT_PARTS_MIN = 4;

    private final long max;
    private final long kept;
    private final LongSupplier open;
    private final AtomicInteger connections = new AtomicInteger();
    private volatile long others;

    /**
     * @param max how many the process may have; 0 if that is not known: then nothing is refused
     * @param open counts those that are open now; less than 0 if they can't be counted
     */
    FileDescriptorBudget(long max, LongSupplier open) {
        this.max = max;
        this.kept = Math.min(max / KEPT_PARTS_MIN, Math.max(KEPT_MIN, Math.min(KEPT_MAX, max / KEPT_PARTS)));
        this.open = open;
    }

    static FileDescriptorBudget ofProcess() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? new FileDescriptorBudget(unix.getMaxFileDescriptorCount(), () -> count(unix))
                : new FileDescriptorBudget(0, () -> 0);
    }

    /** Linux knows the number from 6.2 on. Java looks at each one, which takes long if there are many. */
    private static long count(UnixOperatingSystemMXBean process) {
        long known = new File("/proc/self/fd").length();
        return known > 0 ? known : process.getOpenFileDescriptorCount();
    }

    /** Counts what else is open than connections. Blocks for a moment. */
    public void measure() {
        int counted = connections.get();
        long all = open.getAsLong();
        if (all >= 0) {
            others = Math.max(0, all - counted);
        }
    }

    /**
     * Whether one more connection may come in.
     *
     * @param first whether it is of those that come first: half of what is kept is for them too, so that a server can
     *              be asked what is wrong when it is full of clients
     */
    public boolean hasRoom(boolean first) {
        return max == 0 || inUse() < max - (first ? kept / 2 : kept);
    }

    private long inUse() {
        return connections.get() + others;
    }

    /** A connection has come in; {@link #closed} has to follow. */
    void opened() {
        connections.incrementAndGet();
    }

    void closed() {
        connections.decrementAndGet();
    }

    /** What a person should do about it; null if there are enough. */
    public @Nullable String attention() {
        return hasRoom(false)
                ? null
                : "new connections are rejected: " + inUse() + " of " + max
                        + " file descriptors are in use, and the rest are reserved for the journal and peers. Raise the limit"
                        + " (LimitNOFILE in the systemd unit, or ulimit -n)";
    }
}
