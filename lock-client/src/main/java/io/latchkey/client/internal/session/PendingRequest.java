package io.latchkey.client.internal.session;

import io.latchkey.protocol.FieldReader;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A queued or in-flight request. */
final class PendingRequest<R> {
    final ZkRequest<R> request;
    final @Nullable ServerSession scope;
    final long queuedNanos;
    private final Consumer<RequestResult<R>> callback;
    private @Nullable ServerSession sentIn;
    private long sentNanos;
    private int xid;
    private int bytes;

    PendingRequest(
            ZkRequest<R> request,
            @Nullable ServerSession scope,
            long queuedNanos,
            Consumer<RequestResult<R>> callback) {
        this.request = request;
        this.scope = scope;
        this.queuedNanos = queuedNanos;
        this.callback = callback;
    }

    long sentNanos() {
        return sentNanos;
    }

    int xid() {
        return xid;
    }

    int bytes() {
        return bytes;
    }

    void sent(int xid, int bytes, @Nullable ServerSession serverSession, long nanos) {
        this.bytes = bytes;
        this.xid = xid;
        this.sentIn = serverSession;
        this.sentNanos = nanos;
    }

    /** Decodes the response, and returns the action that completes the request with it. */
    Runnable readResponse(int error, long zxid, FieldReader in, Chroot chroot, SessionWatches watches) {
        ResultCode code = error == 0 ? ResultCode.OK : ResultCode.of(error);
        R reply = code == ResultCode.OK ? request.read(in, chroot) : null;
        return () -> {
            request.watchIn(watches, code);
            callback.accept(new RequestResult<>(code, reply, zxid, sentIn));
        };
    }

    void failed(ResultCode code) {
        callback.accept(new RequestResult<>(code, null, 0, sentIn != null ? sentIn : scope));
    }
}
