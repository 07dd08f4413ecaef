package io.latchkey.client.internal.session;

import org.jspecify.annotations.Nullable;

/**
 * The result of a request.
 *
 * @param code the result code
 * @param reply the response, or null unless {@link ResultCode#OK}
 * @param zxid the zxid in the response header, or 0 if there was no response
 * @param serverSession the session it was sent in, or null if it was never sent
 */
public record RequestResult<R>(
        ResultCode code,
        @Nullable R reply,
        long zxid,
        @Nullable ServerSession serverSession) {

    /** Returns whether the request succeeded. */
    public boolean ok() {
        return code == ResultCode.OK;
    }

    /** Returns the response. Requires {@link #ok}. */
    public R get() {
        if (reply == null) {
            throw new IllegalStateException("no reply: " + code);
        }
        return reply;
    }
}
