package io.latchkey.zab.tree;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A replicated client session. There can be very many, so the password is stored as two longs instead of an array.
 *
 * @param passwordBegin the first half of {@link #password}
 * @param attachment the zxid of the transaction that opened the session or last attached it to a connection. A request
 *     with an older value comes from a stale connection
 */
public record Session(long id, long passwordBegin, long passwordEnd, int timeoutMs, long attachment) {
    static final int PASSWORD_BYTES = 16;

    private static final VarHandle EIGHT = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** @param password 16 bytes */
    public Session(long id, byte[] password, int timeoutMs, long attachment) {
        this(id, (long) EIGHT.get(password, 0), (long) EIGHT.get(password, Long.BYTES), timeoutMs, attachment);
    }

    /** Returns the 16 random bytes that, together with the id, authorize attaching to the session. */
    public byte[] password() {
        byte[] password = new byte[PASSWORD_BYTES];
        EIGHT.set(password, 0, passwordBegin);
        EIGHT.set(password, Long.BYTES, passwordEnd);
        return password;
    }
}
