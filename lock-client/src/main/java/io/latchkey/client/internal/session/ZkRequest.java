package io.latchkey.client.internal.session;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.OpCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client request. The factories in this class operate on one node, with paths relative to the chroot.
 *
 * @param <R> the response type
 */
public final class ZkRequest<R> {
    /** For requests whose response has no content. */
    static final ResponseReader<Boolean> DONE = (in, chroot) -> true;

    private final OpCode op;
    /** Whether the request requires Latchkey's extension. */
    final boolean extended;

    final boolean ordered;
    private final BodyWriter body;
    private final ResponseReader<R> answer;
    private final @Nullable WatchRegistration watching;

    /** Writes the request body. */
    interface BodyWriter {
        void write(FieldWriter out, Chroot chroot);
    }

    /** Reads the body of a successful response. */
    interface ResponseReader<R> {
        R read(FieldReader in, Chroot chroot);
    }

    /** Registers the watch that the server set for this request, if any. */
    interface WatchRegistration {
        void in(SessionWatches watches, ResultCode code);
    }

    private ZkRequest(
            OpCode op,
            boolean extended,
            boolean ordered,
            BodyWriter body,
            ResponseReader<R> answer,
            @Nullable WatchRegistration watching) {
        this.op = op;
        this.extended = extended;
        this.ordered = ordered;
        this.body = body;
        this.answer = answer;
        this.watching = watching;
    }

    /**
     * Creates a request that the leader orders, so that a successful response proves that the leader received a session
     * heartbeat.
     */
    static <R> ZkRequest<R> ordered(OpCode op, BodyWriter body, ResponseReader<R> answer) {
        return new ZkRequest<>(op, false, true, body, answer, null);
    }

    /**
     * Creates a request whose response proves nothing about the leader. Even a partitioned server serves reads, and a
     * sync may complete before the heartbeat reaches the leader.
     */
    static <R> ZkRequest<R> unordered(OpCode op, BodyWriter body, ResponseReader<R> answer) {
        return new ZkRequest<>(op, false, false, body, answer, null);
    }

    /** Marks the request as requiring Latchkey's extension. It must not be sent to ZooKeeper. */
    ZkRequest<R> requiringExtension() {
        return new ZkRequest<>(op, true, ordered, body, answer, watching);
    }

    private ZkRequest<R> watching(@Nullable WatchRegistration with) {
        return new ZkRequest<>(op, extended, ordered, body, answer, with);
    }

    // Methods for the connection.

    OpCode op() {
        return op;
    }

    void write(FieldWriter out, Chroot chroot) {
        body.write(out, chroot);
    }

    R read(FieldReader in, Chroot chroot) {
        return answer.read(in, chroot);
    }

    void watchIn(SessionWatches watches, ResultCode code) {
        if (watching != null) {
            watching.in(watches, code);
        }
    }

    // Writes.

    /** The creation mode of a node. */
    public enum NodeMode {
        PERSISTENT(0, OpCode.CREATE2),
        EPHEMERAL(1, OpCode.CREATE2),
        EPHEMERAL_SEQUENTIAL(3, OpCode.CREATE2),
        CONTAINER(4, OpCode.CREATE_CONTAINER);

        private final int flags;
        private final OpCode op;

        NodeMode(int flags, OpCode op) {
            this.flags = flags;
            this.op = op;
        }
    }

    /** The path and Stat of a new node. */
    public record Created(String path, NodeStat stat) {}

    /** Creates a node with an open ACL. */
    public static ZkRequest<Created> createNode(String path, byte @Nullable [] data, NodeMode mode) {
        return ordered(
                mode.op,
                (out, chroot) -> writeNew(out, chroot.toServer(path), data, mode),
                (in, chroot) -> new Created(chroot.toClient(in.readString()), NodeStat.read(in)));
    }

    /** Creates one of the chroot's nodes. */
    static ZkRequest<Boolean> createRoot(String serverPath) {
        return ordered(
                NodeMode.PERSISTENT.op, (out, chroot) -> writeNew(out, serverPath, null, NodeMode.PERSISTENT), DONE);
    }

    private static void writeNew(FieldWriter out, String serverPath, byte @Nullable [] data, NodeMode mode) {
        out.writeString(serverPath);
        out.writeBuffer(data);
        out.writeOpenAcl();
        out.writeInt(mode.flags);
    }

    /** Deletes a node. Version -1 matches any. */
    public static ZkRequest<Boolean> deleteNode(String path, int version) {
        return ordered(OpCode.DELETE, withNumber(path, version), DONE);
    }

    /** Checks within a {@link Transaction} that the node exists with that version. Version -1 matches any. */
    public static ZkRequest<Boolean> checkNode(String path, int version) {
        return ordered(OpCode.CHECK, withNumber(path, version), DONE);
    }

    private static BodyWriter withNumber(String path, int number) {
        return (out, chroot) -> {
            out.writeString(chroot.toServer(path));
            out.writeInt(number);
        };
    }

    /** Replaces a node's data. Version -1 matches any. */
    public static ZkRequest<NodeStat> writeNode(String path, byte @Nullable [] data, int version) {
        BodyWriter body = (out, chroot) -> {
            out.writeString(chroot.toServer(path));
            out.writeBuffer(data);
            out.writeInt(version);
        };
        return ordered(OpCode.SET_DATA, body, (in, chroot) -> NodeStat.read(in));
    }

    /** Attaches an author and comment, for the history of a configuration key, to a write. */
    public static <R> ZkRequest<R> withMetadata(String author, String comment, ZkRequest<R> write) {
        BodyWriter body = (out, chroot) -> {
            out.writeString(author);
            out.writeString(comment);
            out.writeInt(write.op.type());
            write.write(out, chroot);
        };
        return ordered(OpCode.NOTED, body, write.answer).requiringExtension();
    }

    // Reads. If a watcher is given, the server sets a one-shot watch.

    /** The data and Stat of a node. */
    public record NodeData(byte @Nullable [] data, NodeStat stat) {}

    /** Checks whether a node exists, and sets the watch in either case. */
    public static ZkRequest<NodeStat> nodeExists(String path, @Nullable Watcher watcher) {
        return readRequest(OpCode.EXISTS, path, watcher != null, (in, chroot) -> NodeStat.read(in))
                .watching(
                        watcher == null
                                ? null
                                : (watches, code) -> {
                                    if (code == ResultCode.OK) {
                                        watches.addData(path, watcher);
                                    } else if (code == ResultCode.NO_NODE) {
                                        watches.addExist(path, watcher);
                                    }
                                });
    }

    /** Reads a node, and sets the watch if it exists. */
    public static ZkRequest<NodeData> readNode(String path, @Nullable Watcher watcher) {
        return readNode(path, watcher, (in, chroot) -> new NodeData(in.readBuffer(), NodeStat.read(in)));
    }

    static <R> ZkRequest<R> readNode(String path, @Nullable Watcher watcher, ResponseReader<R> answer) {
        return readRequest(OpCode.GET_DATA, path, watcher != null, answer)
                .watching(
                        watcher == null
                                ? null
                                : (watches, code) -> {
                                    if (code == ResultCode.OK) {
                                        watches.addData(path, watcher);
                                    }
                                });
    }

    /** Lists a node's children, and sets a child watch if it exists. */
    public static ZkRequest<List<String>> listChildren(String path, @Nullable Watcher watcher) {
        return listChildren(OpCode.GET_CHILDREN, path, watcher, (in, chroot) -> in.readStrings());
    }

    static <R> ZkRequest<R> listChildren(OpCode op, String path, @Nullable Watcher watcher, ResponseReader<R> answer) {
        return readRequest(op, path, watcher != null, answer)
                .watching(
                        watcher == null
                                ? null
                                : (watches, code) -> {
                                    if (code == ResultCode.OK) {
                                        watches.addChildren(path, watcher);
                                    }
                                });
    }

    static <R> ZkRequest<R> readRequest(OpCode op, String path, boolean watch, ResponseReader<R> answer) {
        BodyWriter body = (out, chroot) -> {
            out.writeString(chroot.toServer(path));
            out.writeBool(watch);
        };
        return unordered(op, body, answer);
    }

    /** Waits until the server has applied everything committed earlier. */
    public static ZkRequest<Boolean> sync(String path) {
        return unordered(OpCode.SYNC, (out, chroot) -> out.writeString(chroot.toServer(path)), DONE);
    }

    // Watches.

    private static final int PERSISTENT_RECURSIVE = 1;
    private static final int DATA_WATCHES = 2;
    private static final int ALL_WATCHES = 3;

    /** Watches a subtree until the session ends. */
    public static ZkRequest<Boolean> watchTree(String path, Watcher watcher) {
        return unordered(OpCode.ADD_WATCH, withNumber(path, PERSISTENT_RECURSIVE), DONE)
                .watching((watches, code) -> {
                    if (code == ResultCode.OK) {
                        watches.addTree(path, watcher);
                    }
                });
    }

    /** Removes the session's watches set by {@link #readNode} and {@link #nodeExists} on a node. */
    public static ZkRequest<Boolean> removeDataWatches(String path) {
        return unordered(OpCode.REMOVE_WATCHES, withNumber(path, DATA_WATCHES), DONE);
    }

    /** Removes all of the session's watches on this path, including {@link #watchTree}. */
    public static ZkRequest<Boolean> removeWatches(String path) {
        return unordered(OpCode.REMOVE_WATCHES, withNumber(path, ALL_WATCHES), DONE);
    }
}
