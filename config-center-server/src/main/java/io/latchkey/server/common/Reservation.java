package io.latchkey.server.common;

/** Bytes that are charged to a {@link MemoryAccount} until the reservation is closed. Not thread-safe. */
public final class Reservation implements AutoCloseable {
    private final MemoryAccount account;
    private long bytes;

    Reservation(MemoryAccount account, long bytes) {
        this.account = account;
        resize(bytes);
    }

    public long bytes() {
        return bytes;
    }

    /** Sets the size, regardless of the account's limit. */
    public void resize(long newBytes) {
        if (newBytes != bytes) {
            account.add(newBytes - bytes);
            bytes = newBytes;
        }
    }

    /** Sets the size unless the increase does not fit, in which case the account counts a rejection. */
    public boolean tryResize(long newBytes) {
        if (newBytes > bytes && !account.hasCapacity(newBytes - bytes)) {
            account.rejected();
            return false;
        }
        resize(newBytes);
        return true;
    }

    /** Releases the bytes. Repeated calls have no effect. */
    @Override
    public void close() {
        resize(0);
    }
}
