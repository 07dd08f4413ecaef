package io.latchkey.server.common;

/**
 * Mirrors the size of one connection's buffer in an account. Small buffers are covered by the fixed cost of the
 * connection, so typical requests never touch the shared counter. Not thread-safe.
 */
public final class BufferCharge {
    /** Sizes up to this are not charged, and larger ones are rounded up to a multiple of it. */
    public static final int SMALL_BYTES = 4 << 10;

    private final MemoryAccount account;
    private long charged;

    public BufferCharge(MemoryAccount account) {
        this.account = account;
    }

    /** Sets the size, regardless of the limit. Size 0 releases the charge. */
    public void resize(long bytes) {
        long wanted = bytes <= SMALL_BYTES ? 0 : (bytes + SMALL_BYTES - 1) / SMALL_BYTES * SMALL_BYTES;
        if (wanted != charged) {
            account.add(wanted - charged);
            charged = wanted;
        }
    }

    public long bytes() {
        return charged;
    }
}
