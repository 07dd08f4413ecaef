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

    private static final VarHandle LONG_VIEW = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** @param password 16 bytes */
    public Session(long id, byte[] password, int timeoutMs, long attachment) {
        this(id, (long) LONG_VIEW.get(password, 0), (long) LONG_VIEW.get(password, Long.BYTES), timeoutMs, attachment);
    }

    /** Returns the 16 random bytes that, together with the id, authorize attaching to the session. */
    public byte[] password() {
        byte[] password = new byte[PASSWORD_BYTES];
        LONG_VIEW.set(password, 0, passwordBegin);
        LONG_VIEW.set(password, Long.BYTES, passwordEnd);
        return password;
    }
}
