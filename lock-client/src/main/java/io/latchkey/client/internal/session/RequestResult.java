package io.latchkey.client.internal.session;

import org.jspecify.annotations.Nullable;

/**
 * The end of a request.
 *
 * @param code        how it ended
 * @param reply       the server's answer; null unless {@link ResultCode#OK}
 * @param zxid        the zxid of the reply's header, 0 when the server did not answer
 * @param serverSession the session it was sent in, null when it was never sent
 */
public record RequestResult<R>(
        ResultCode code,
        @Nullable R reply,
        long zxid,
        @Nullable ServerSession serverSession) {

    /** Whether the server did what was asked. */
    public boolean ok() {
        return code == ResultCode.OK;
    }

    /** The server's answer; only when {@link #ok}. */
    public R get() {
        if (reply == null) {
            throw new IllegalStateException("no reply: " + code);
        }
        return reply;
    }
}
