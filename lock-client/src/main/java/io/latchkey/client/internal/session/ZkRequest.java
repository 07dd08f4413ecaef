package io.latchkey.client.internal.session;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.OpCode;
import io.latchkey.protocol.ProtocolExtension;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client may ask of a server. The requests in this file concern one node. Paths are the client's, before the
 * chroot.
 *
 * @param <R> what a good answer holds
 */
public final class ZkRequest<R> {
    /** For requests of which only the end is of interest. */
    static final Answer<Boolean> DONE = (in, chroot) -> true;

    private final OpCode op;
    /** 0 for what every ZooKeeper knows. */
    final int extension;

    final boolean ordered;
    private final Body body;
    private final Answer<R> answer;
    private final @Nullable Watching watching;

    /** Writes the body. */
    interface Body {
        void write(FieldWriter out, Chroot chroot);
    }

    /** Reads the body of a good reply. */
    interface Answer<R> {
        R read(FieldReader in, Chroot chroot);
    }

    /** Remembers the watch that the server set while answering, if it did. */
    interface Watching {
        void in(SessionWatches watches, ResultCode code);
    }

    private ZkRequest(
            OpCode op, int extension, boolean ordered, Body body, Answer<R> answer, @Nullable Watching watching) {
        this.op = op;
        this.extension = extension;
        this.ordered = ordered;
        this.body = body;
        this.answer = answer;
        this.watching = watching;
    }

    /** A request that the leader puts in order, so that a good answer proves that it has heard of the session. */
    static <R> ZkRequest<R> ordered(OpCode op, Body body, Answer<R> answer) {
        return new ZkRequest<>(op, 0, true, body, answer, null);
    }

    /**
     * A request whose answer proves nothing of the leader. Any server answers a read by itself, even one that is cut
     * off, and a sync too may be answered before the leader is told of the session.
     */
    static <R> ZkRequest<R> unordered(OpCode op, Body body, Answer<R> answer) {
        return new ZkRequest<>(op, 0, false, body, answer, null);
    }

    /** For servers with this version of Latchkey's extension, or a later one; it must not be sent to others. */
    ZkRequest<R> since(int version) {
        return new ZkRequest<>(op, version, ordered, body, answer, watching);
    }

    private ZkRequest<R> watching(@Nullable Watching with) {
        return new ZkRequest<>(op, extension, ordered, body, answer, with);
    }

    // ---- for the connection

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

    // ---- writes

    /** How a node is made. */
    public enum Mode {
        PERSISTENT(0, OpCode.CREATE2),
        EPHEMERAL(1, OpCode.CREATE2),
        EPHEMERAL_SEQUENTIAL(3, OpCode.CREATE2),
        CONTAINER(4, OpCode.CREATE_CONTAINER);

        private final int flags;
        private final OpCode op;

        Mode(int flags, OpCode op) {
            this.flags = flags;
            this.op = op;
        }
    }

    /** A new node's name and properties. */
    public record Created(String path, NodeStat stat) {}

    /** Makes a node that everybody may do anything with. */
    public static ZkRequest<Created> createNode(String path, byte @Nullable [] data, Mode mode) {
        return ordered(
                mode.op,
                (out, chroot) -> writeNew(out, chroot.toServer(path), data, mode),
                (in, chroot) -> new Created(chroot.toClient(in.readString()), NodeStat.read(in)));
    }

    /** Makes one of the nodes that the chroot of the connect string names. */
    static ZkRequest<Boolean> createRoot(String serverPath) {
        return ordered(Mode.PERSISTENT.op, (out, chroot) -> writeNew(out, serverPath, null, Mode.PERSISTENT), DONE);
    }

    private static void writeNew(FieldWriter out, String serverPath, byte @Nullable [] data, Mode mode) {
        out.writeString(serverPath);
        out.writeBuffer(data);
        out.writeOpenAcl();
        out.writeInt(mode.flags);
    }

    /** Removes a node; version -1 means any. */
    public static ZkRequest<Boolean> deleteNode(String path, int version) {
        return ordered(OpCode.DELETE, withNumber(path, version), DONE);
    }

    /** Part of a {@link Transaction}: the node exists, in that version; -1 means any. */
    public static ZkRequest<Boolean> checkNode(String path, int version) {
        return ordered(OpCode.CHECK, withNumber(path, version), DONE);
    }

    private static Body withNumber(String path, int number) {
        return (out, chroot) -> {
            out.writeString(chroot.toServer(path));
            out.writeInt(number);
        };
    }

    /** Replaces a node's data; version -1 means any. */
    public static ZkRequest<NodeStat> writeNode(String path, byte @Nullable [] data, int version) {
        Body body = (out, chroot) -> {
            out.writeString(chroot.toServer(path));
            out.writeBuffer(data);
            out.writeInt(version);
        };
        return ordered(OpCode.SET_DATA, body, (in, chroot) -> NodeStat.read(in));
    }

    /** A write, with the author and the comment that the history of a configuration key shows. */
    public static <R> ZkRequest<R> noted(String author, String comment, ZkRequest<R> write) {
        Body body = (out, chroot) -> {
            out.writeString(author);
            out.writeString(comment);
            out.writeInt(write.op.type());
            write.write(out, chroot);
        };
        return ordered(OpCode.NOTED, body, write.answer).since(ProtocolExtension.NOTED);
    }

    // ---- reads; with a watcher, the server leaves a one-shot watch

    /** A node's data and properties. */
    public record NodeData(byte @Nullable [] data, NodeStat stat) {}

    /** Asks whether a node exists; the watch is left in either case. */
    public static ZkRequest<NodeStat> nodeExists(String path, @Nullable Watcher watcher) {
        return look(OpCode.EXISTS, path, watcher != null, (in, chroot) -> NodeStat.read(in))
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

    /** Reads a node; the watch is left if it exists. */
    public static ZkRequest<NodeData> readNode(String path, @Nullable Watcher watcher) {
        return readNode(path, watcher, (in, chroot) -> new NodeData(in.readBuffer(), NodeStat.read(in)));
    }

    static <R> ZkRequest<R> readNode(String path, @Nullable Watcher watcher, Answer<R> answer) {
        return look(OpCode.GET_DATA, path, watcher != null, answer)
                .watching(
                        watcher == null
                                ? null
                                : (watches, code) -> {
                                    if (code == ResultCode.OK) {
                                        watches.addData(path, watcher);
                                    }
                                });
    }

    /** Names the children of a node; the watch, for new and removed children, is left if the node exists. */
    public static ZkRequest<List<String>> listChildren(String path, @Nullable Watcher watcher) {
        return listChildren(OpCode.GET_CHILDREN, path, watcher, (in, chroot) -> in.readStrings());
    }

    static <R> ZkRequest<R> listChildren(OpCode op, String path, @Nullable Watcher watcher, Answer<R> answer) {
        return look(op, path, watcher != null, answer)
                .watching(
                        watcher == null
                                ? null
                                : (watches, code) -> {
                                    if (code == ResultCode.OK) {
                                        watches.addChildren(path, watcher);
                                    }
                                });
    }

    static <R> ZkRequest<R> look(OpCode op, String path, boolean watch, Answer<R> answer) {
        Body body = (out, chroot) -> {
            out.writeString(chroot.toServer(path));
            out.writeBool(watch);
        };
        return unordered(op, body, answer);
    }

    /** Waits until the server has applied everything committed before. */
    public static ZkRequest<Boolean> sync(String path) {
        return unordered(OpCode.SYNC, (out, chroot) -> out.writeString(chroot.toServer(path)), DONE);
    }

    // ---- watches

    private static final int PERSISTENT_RECURSIVE = 1;
    private static final int DATA_WATCHES = 2;
    private static final int ALL_WATCHES = 3;

    /** Watches a node and all below it until the session ends. */
    public static ZkRequest<Boolean> watchTree(String path, Watcher watcher) {
        return unordered(OpCode.ADD_WATCH, withNumber(path, PERSISTENT_RECURSIVE), DONE)
                .watching((watches, code) -> {
                    if (code == ResultCode.OK) {
                        watches.addTree(path, watcher);
                    }
                });
    }

    /** Removes the session's watches on a node that {@link #readNode} and {@link #nodeExists} have left. */
    public static ZkRequest<Boolean> removeDataWatches(String path) {
        return unordered(OpCode.REMOVE_WATCHES, withNumber(path, DATA_WATCHES), DONE);
    }

    /** Removes all watches of the session on this path, {@link #watchTree} too. */
    public static ZkRequest<Boolean> removeWatches(String path) {
        return unordered(OpCode.REMOVE_WATCHES, withNumber(path, ALL_WATCHES), DONE);
    }
}
