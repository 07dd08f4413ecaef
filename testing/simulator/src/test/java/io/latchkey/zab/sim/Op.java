package io.latchkey.zab.sim;

import io.latchkey.protocol.OpCode;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client's request and, once it has arrived, the response. */
final class Op {
    /** The watch that a read sets. */
    enum Watch {
        NONE,
        ONCE,
        PERSISTENT,
        RECURSIVE
    }

    /** A lock queue entry or permit in a response. */
    record Entry(String path, long czxid) {}

    final OpCode type;
    /** Null for a read. */
    final @Nullable Request request;
    /** The path of a read. */
    final String path;

    final Watch watch;
    /** The highest zxid of a write that had been acknowledged to any client when this request was sent. */
    final long completedBefore;

    /** Whether this read follows a sync, and so must reflect {@link #completedBefore}. */
    boolean mustBeFresh;

    long zxid;
    /** The response in the notation of {@link Results}. */
    String result = "";

    List<Entry> entries = List.of();
    /** Whether it was sent before the client restored its watches and lock entries on a new connection. */
    boolean early;
    /** The zxid at which the client had read a semaphore's limit, if that caused this request. */
    long maximumAt;

    private Op(OpCode type, @Nullable Request request, String path, Watch watch, long completedBefore) {
        this.type = type;
        this.request = request;
        this.path = path;
        this.watch = watch;
        this.completedBefore = completedBefore;
    }

    static Op write(OpCode type, Request request, long completedBefore) {
        return new Op(type, request, "", Watch.NONE, completedBefore);
    }

    static Op read(OpCode type, String path, Watch watch, long completedBefore) {
        return new Op(type, null, path, watch, completedBefore);
    }

    boolean readsNode() {
        return type == OpCode.GET_DATA || type == OpCode.EXISTS;
    }

    boolean isLockRequest() {
        return type == OpCode.ACQUIRE || type == OpCode.TAKE_PERMITS;
    }

    @Override
    public String toString() {
        return (request != null ? request.toString() : type + " " + path) + " = " + result + " at "
                + Zxid.toString(zxid);
    }
}
