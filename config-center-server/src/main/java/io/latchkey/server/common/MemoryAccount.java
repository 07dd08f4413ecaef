package io.latchkey.server.common;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the {@link MemoryLedger}: the bytes in use for one purpose, and their limit. Thread-safe. Threads that
 * reserve concurrently can exceed the limit by one reservation each.
 */
public final class MemoryAccount {
    /** The last eighth of a shared limit is reserved for callers that use {@link #hasReservedCapacity}. */
    private static final int RESERVE_PARTS = 8;

    private final String name;
    private final String purpose;
    private final @Nullable MemoryAccount parent;
    private final long reserve;
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong rejections = new AtomicLong();
    private volatile long limit;

    /** @param parent is also charged for everything that this account is charged for; null for none */
    MemoryAccount(String name, String purpose, long limit, @Nullable MemoryAccount parent) {
        this(name, purpose, limit, 0, parent);
    }

    /** @param reserve the part of the limit that is only for callers that use {@link #hasReservedCapacity} */
    MemoryAccount(String name, String purpose, long limit, long reserve, @Nullable MemoryAccount parent) {
        this.name = name;
        this.purpose = purpose;
        this.limit = limit;
        this.reserve = reserve;
        this.parent = parent;
    }

    public String name() {
        return name;
    }

    /** What the memory is used for, as a noun phrase for operators. */
    public String purpose() {
        return purpose;
    }

    public long used() {
        return used.get();
    }

    public long limit() {
        return limit;
    }

    /** Overrides the limit that was derived from the heap size. An increase also raises the parent's limit. */
    public void setLimit(long bytes) {
        if (parent != null && bytes > limit) {
            parent.setLimit(parent.limit + bytes - limit);
        }
        limit = bytes;
    }

    public boolean isFull() {
        return used.get() >= limit || (parent != null && !isNearlyEmpty() && parent.isFull());
    }

    /** Whether the usage is above three quarters of the own or the shared limit. Stalled connections are closed then. */
    public boolean isUnderPressure() {
        return used.get() > limit - limit / 4 || (parent != null && !isNearlyEmpty() && parent.isUnderPressure());
    }

    /** An account that uses this little is not the cause of a shortage, and must not be starved by its siblings. */
    private boolean isNearlyEmpty() {
        return used.get() <= limit / RESERVE_PARTS;
    }

    /** Whether memory that could not be rejected has driven the usage to twice the limit. */
    public boolean isOverdrawn() {
        return used.get() / 2 > limit;
    }

    /** Whether the bytes fit without using a reserve. */
    public boolean hasCapacity(long bytes) {
        return used.get() + bytes <= limit - reserve
                && (parent == null || parent.used() + bytes <= parent.limit - parent.limit / RESERVE_PARTS);
    }

    /** Whether the bytes fit if the reserves are used. This is for sessions and locks. */
    public boolean hasReservedCapacity(long bytes) {
        return used.get() + bytes <= limit && (parent == null || parent.hasReservedCapacity(bytes));
    }

    /** Reserves the bytes if they fit; otherwise counts a rejection and returns null. */
    public @Nullable Reservation tryReserve(long bytes) {
        return reserveIf(hasCapacity(bytes), bytes);
    }

    /** Like {@link #tryReserve}, but may use the last eighth of the shared limit. */
    public @Nullable Reservation tryReserveEssential(long bytes) {
        return reserveIf(hasReservedCapacity(bytes), bytes);
    }

    /** Like {@link #tryReserve}, but an item that exceeds the limit is accepted while the account is nearly empty. */
    public @Nullable Reservation tryReserveItem(long bytes) {
        return reserveIf(hasCapacityForItem(bytes), bytes);
    }

    public boolean hasCapacityForItem(long bytes) {
        return hasCapacity(bytes) || isNearlyEmpty();
    }

    private @Nullable Reservation reserveIf(boolean fits, long bytes) {
        if (!fits) {
            rejected();
            return null;
        }
        return reserve(bytes);
    }

    /** Reserves memory that is already allocated, regardless of the limit. */
    public Reservation reserve(long bytes) {
        return new Reservation(this, bytes);
    }

    void add(long bytes) {
        used.addAndGet(bytes);
        if (parent != null) {
            parent.add(bytes);
        }
    }

    /** Counts a request that was rejected, or a connection that was closed, because of this account. */
    public void rejected() {
        rejections.incrementAndGet();
    }

    public long rejections() {
        return rejections.get();
    }
}
