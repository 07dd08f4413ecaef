package io.latchkey.client.internal.session;

import io.latchkey.client.internal.session.ZkRequest.BodyWriter;
import io.latchkey.client.internal.session.ZkRequest.Created;
import io.latchkey.client.internal.session.ZkRequest.NodeData;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.OpCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds atomic requests of several changes and checks. */
public final class Transaction {
    private Transaction() {}

    private static BodyWriter body(List<? extends ZkRequest<?>> parts) {
        return (out, chroot) -> {
            for (ZkRequest<?> part : parts) {
                writeHeader(out, part.op().type(), false);
                part.write(out, chroot);
            }
            writeHeader(out, -1, true);
        };
    }

    private static void writeHeader(FieldWriter out, int opcode, boolean end) {
        out.writeInt(opcode);
        out.writeBool(end);
        out.writeInt(-1);
    }

    /**
     * Reads the result header of one operation, which is followed by its response if it succeeded. If another operation
     * failed, those before it report {@link ResultCode#OK} without a response, and those after it report that they were
     * not the cause.
     *
     * @return null if the operation succeeded
     */
    private static @Nullable ResultCode readOpError(FieldReader in) {
        int opcode = in.readInt();
        in.readBool();
        in.readInt(); // The error code, repeated.
        return opcode == -1 ? ResultCode.of(in.readInt()) : null;
    }

    /**
     * The result of a multi.
     *
     * @param code the code of the failed operation
     * @param failedIndex its zero-based index, or -1 if all succeeded
     * @param replies the responses of the operations, or empty unless all succeeded
     */
    public record MultiReply(ResultCode code, int failedIndex, List<Object> replies) {
        /** Returns the response to a {@link ZkRequest#createNode}. */
        public Created created(int part) {
            return (Created) replies.get(part);
        }
    }

    /** Combines creates, deletes, writes and checks. */
    public static ZkRequest<MultiReply> multi(List<ZkRequest<?>> parts) {
        return ZkRequest.ordered(OpCode.MULTI, body(parts), (in, chroot) -> {
            List<Object> replies = new ArrayList<>(parts.size());
            for (int i = 0; i < parts.size(); i++) {
                ResultCode error = readOpError(in);
                if (error == null) {
                    replies.add(parts.get(i).read(in, chroot));
                } else if (error != ResultCode.OK) {
                    return new MultiReply(error, i, List.of());
                }
            }
            if (replies.size() != parts.size()) {
                throw new MalformedFrameException("a failed transaction has no error code");
            }
            return new MultiReply(ResultCode.OK, -1, replies);
        });
    }

    /** A node that must exist with this version, or any version if -1. */
    public record Guard(String path, int version) {}

    /**
     * The result of a guarded write.
     *
     * @param code {@link ResultCode#UNGUARDED} if the node of an any-version guard does not exist
     * @param failed the guard that failed, or null
     * @param reply the write's response, or null unless the code is {@link ResultCode#OK}
     */
    public record GuardedReply<W>(
            ResultCode code,
            @Nullable Guard failed,
            @Nullable W reply) {}

    /** Returns a write that applies only if all guards hold. */
    public static <W> ZkRequest<GuardedReply<W>> guarded(List<Guard> guards, ZkRequest<W> write) {
        List<ZkRequest<?>> parts = new ArrayList<>();
        guards.forEach(guard -> parts.add(ZkRequest.checkNode(guard.path(), guard.version())));
        parts.add(write);
        ZkRequest<MultiReply> all = multi(parts);
        return ZkRequest.ordered(all.op(), all::write, (in, chroot) -> {
            MultiReply reply = all.read(in, chroot);
            if (reply.code() == ResultCode.OK) {
                @SuppressWarnings("unchecked") // The last operation is the write.
                W done = (W) reply.replies().get(guards.size());
                return new GuardedReply<>(ResultCode.OK, null, done);
            }
            Guard failed = reply.failedIndex() < guards.size() ? guards.get(reply.failedIndex()) : null;
            boolean gone = failed != null && failed.version() < 0 && reply.code() == ResultCode.NO_NODE;
            return new GuardedReply<>(gone ? ResultCode.UNGUARDED : reply.code(), failed, null);
        });
    }

    /**
     * A key with its history node.
     *
     * @param code the result of reading the key
     * @param key null unless the code is {@link ResultCode#OK}
     * @param history null if there is none
     */
    public record KeyReply(
            ResultCode code,
            @Nullable NodeData key,
            @Nullable NodeStat history) {}

    /**
     * Atomically reads a configuration key and its history node. All current ZooKeeper versions support the request,
     * but only Latchkey has history nodes.
     */
    public static ZkRequest<KeyReply> readKey(String path, String history) {
        ZkRequest<NodeData> key = ZkRequest.readNode(path, null);
        ZkRequest<NodeData> counted = ZkRequest.readNode(history, null);
        return ZkRequest.unordered(OpCode.MULTI_READ, body(List.of(key, counted)), (in, chroot) -> {
                    ResultCode error = readOpError(in);
                    NodeData value = error == null ? key.read(in, chroot) : null;
                    NodeData past = readOpError(in) == null ? counted.read(in, chroot) : null;
                    return new KeyReply(
                            error == null ? ResultCode.OK : error, value, past == null ? null : past.stat());
                })
                .requiringExtension();
    }
}
