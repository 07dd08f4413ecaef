package io.latchkey.server.monitoring;

import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the client activity to trace, using ZooKeeper's mask bits. Lines appear if this class's logger is set to
 * TRACE. Thread-safe.
 */
public final class TraceMask {
    public static final long REQUESTS = 1 << 1;
    public static final long PINGS = 1 << 3;
    public static final long SESSIONS = 1 << 5;
    public static final long EVENTS = 1 << 6;

    /** Operators enable tracing by this name, so it must not follow the class. */
    private static final String LOGGER_NAME = "io.latchkey.server.ops.TraceMask";

    private static final Logger log = LoggerFactory.getLogger(LOGGER_NAME);

    /** ZooKeeper's default: requests, server packets, sessions and warnings. */
    private static final long DEFAULT = REQUESTS | 1 << 4 | SESSIONS | 1 << 8;

    private final AtomicLong mask = new AtomicLong(DEFAULT);

    public long get() {
        return mask.get();
    }

    public void set(long bits) {
        mask.set(bits);
        log.info("Set text trace mask to 0x{}", Long.toHexString(bits));
    }

    /** Returns whether {@link #trace} would log a line of this kind. */
    public boolean isEnabled(long kind) {
        return log.isTraceEnabled() && (mask.get() & kind) != 0;
    }

    public void trace(String client, String what) {
        log.trace("{} {}", client, what);
    }
}
