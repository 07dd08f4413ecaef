package io.latchkey.zab.sim;

import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.ZNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One thing that a client asks for, and how far it has got. */
final class Op {
    /** What a read asks to be told of later. */
    enum Watch {
        NONE,
        ONCE,
        PERSISTENT,
        /** Persistent, and of everything below too. */
        RECURSIVE
    }

    /** What is asked for. */
    enum Kind {
        WRITE,
        READ,
        /** Some nodes, as of one moment. */
        READ_ALL,
        /** The names of a node's children. */
        LIST,
        /** To hear no more of a node. */
        UNWATCH,
        /** What has become of entries in queues of locks. */
        REJOIN
    }

    final Kind kind;
    final long seq; // in the client's order
    final @Nullable Request request; // null for a read
    final String path; // of a read
    final List<String> paths; // of several nodes, or of entries to rejoin
    final long completedBefore; // the highest zxid that any client had an answer of when this was asked
    final Watch watch; // of a read
    boolean onlyIfThere; // no watch on a node that is missing
    final boolean mustBeFresh; // a read right after a sync: it sees all that was complete before
    final boolean unordered; // a sync: it has no place in the order, but sees all that was complete before
    boolean answered; // at the server: the result is there
    long zxid;
    String result = "";
    List<SimEntries.Status> entries = List.of(); // beside the result

    @Nullable
    Result reply; // to a write, as the tree has it

    List<@Nullable ZNode> nodes = List.of(); // that a read shows
    boolean early; // asked before the server was told what it has to tell by itself
    long maximumAt; // as of when the client had seen how many permits there are, if it asks for that reason

    private Op(
            Kind kind,
            long seq,
            @Nullable Request request,
            String path,
            List<String> paths,
            Watch watch,
            long completedBefore,
            boolean mustBeFresh) {
        this.kind = kind;
        this.seq = seq;
        this.request = request;
        unordered = request instanceof Request.Sync;
        this.path = path;
        this.paths = paths;
        this.watch = watch;
        this.completedBefore = completedBefore;
        this.mustBeFresh = mustBeFresh;
    }

    static Op write(long seq, Request request, long completedBefore) {
        return new Op(Kind.WRITE, seq, request, "", List.of(), Watch.NONE, completedBefore, false);
    }

    static Op read(long seq, String path, Watch watch, long completedBefore) {
        return new Op(Kind.READ, seq, null, path, List.of(), watch, completedBefore, false);
    }

    static Op freshRead(long seq, String path, long completedBefore) {
        return new Op(Kind.READ, seq, null, path, List.of(), Watch.NONE, completedBefore, true);
    }

    static Op list(long seq, String path, Watch watch, long completedBefore) {
        return new Op(Kind.LIST, seq, null, path, List.of(), watch, completedBefore, false);
    }

    static Op readAll(long seq, List<String> paths, long completedBefore) {
        return new Op(Kind.READ_ALL, seq, null, "", paths, Watch.NONE, completedBefore, false);
    }

    static Op unwatch(long seq, String path, long completedBefore) {
        return new Op(Kind.UNWATCH, seq, null, path, List.of(), Watch.NONE, completedBefore, false);
    }

    static Op rejoin(long seq, List<String> paths, long completedBefore) {
        return new Op(Kind.REJOIN, seq, null, "", paths, Watch.NONE, completedBefore, false);
    }

    boolean isRead() {
        return request == null;
    }

    @Override
    public String toString() {
        String asked = request != null ? request.toString() : kind + " " + (paths.isEmpty() ? path : paths);
        return "op " + seq + " " + asked + " = " + result;
    }
}
