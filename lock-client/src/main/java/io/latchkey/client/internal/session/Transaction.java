package io.latchkey.client.internal.session;

import io.latchkey.client.internal.session.ZkRequest.Body;
import io.latchkey.client.internal.session.ZkRequest.Created;
import io.latchkey.client.internal.session.ZkRequest.NodeData;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.MalformedFrameException;
import io.latchkey.protocol.OpCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Several changes and checks in one request: either all are done, or none. */
public final class Transaction {
    private Transaction() {}

    private static Body body(List<? extends ZkRequest<?>> parts) {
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
     * How one part ended. If it was done, its answer comes next in the frame. If another part could not be done, the
     * parts before that one say {@link ResultCode#OK} all the same, but have no answer, and the parts behind it say that they
     * were not the reason.
     *
     * @return null for one that was done
     */
    private static @Nullable ResultCode readTrouble(FieldReader in) {
        int opcode = in.readInt();
        in.readBool();
        in.readInt(); // the error once more
        return opcode == -1 ? ResultCode.of(in.readInt()) : null;
    }

    /**
     * How several changes ended.
     *
     * @param code    of the part at fault
     * @param faulty  which part that is, from 0; -1 if all are done
     * @param replies of the parts; empty unless all are done
     */
    public record MultiReply(ResultCode code, int faulty, List<Object> replies) {
        /** The answer to a {@link ZkRequest#createNode}. */
        public Created created(int part) {
            return (Created) replies.get(part);
        }
    }

    /** Creates, deletes, writes and checks. */
    public static ZkRequest<MultiReply> multi(List<ZkRequest<?>> parts) {
        return ZkRequest.ordered(OpCode.MULTI, body(parts), (in, chroot) -> {
            List<Object> replies = new ArrayList<>(parts.size());
            for (int i = 0; i < parts.size(); i++) {
                ResultCode trouble = readTrouble(in);
                if (trouble == null) {
                    replies.add(parts.get(i).read(in, chroot));
                } else if (trouble != ResultCode.OK) {
                    return new MultiReply(trouble, i, List.of());
                }
            }
            if (replies.size() != parts.size()) {
                throw new MalformedFrameException("a failed transaction has no error code");
            }
            return new MultiReply(ResultCode.OK, -1, replies);
        });
    }

    /** A node that must exist, in this version; -1 means any. */
    public record Guard(String path, int version) {}

    /**
     * How a guarded write ended.
     *
     * @param code   {@link ResultCode#UNGUARDED} if the node of a guard that accepts any version is gone
     * @param failed the guard that was not fulfilled; null if all were
     * @param reply  the answer to the write; null unless the code is {@link ResultCode#OK}
     */
    public record GuardedReply<W>(
            ResultCode code,
            @Nullable Guard failed,
            @Nullable W reply) {}

    /** A write that is done only if some nodes exist. */
    public static <W> ZkRequest<GuardedReply<W>> guarded(List<Guard> guards, ZkRequest<W> write) {
        List<ZkRequest<?>> parts = new ArrayList<>();
        guards.forEach(guard -> parts.add(ZkRequest.checkNode(guard.path(), guard.version())));
        parts.add(write);
        ZkRequest<MultiReply> all = multi(parts);
        return ZkRequest.ordered(all.op(), all::write, (in, chroot) -> {
            MultiReply reply = all.read(in, chroot);
            if (reply.code() == ResultCode.OK) {
                @SuppressWarnings("unchecked") // the last part's answer is the write's
                W done = (W) reply.replies().get(guards.size());
                return new GuardedReply<>(ResultCode.OK, null, done);
            }
            Guard failed = reply.faulty() < guards.size() ? guards.get(reply.faulty()) : null;
            boolean gone = failed != null && failed.version() < 0 && reply.code() == ResultCode.NO_NODE;
            return new GuardedReply<>(gone ? ResultCode.UNGUARDED : reply.code(), failed, null);
        });
    }

    /**
     * A key with its history.
     *
     * @param code    of reading the key
     * @param key     null unless the code is {@link ResultCode#OK}
     * @param history null if there is none
     */
    public record KeyReply(
            ResultCode code,
            @Nullable NodeData key,
            @Nullable NodeStat history) {}

    /**
     * Reads a configuration key and the node that counts its versions, both as of one moment. Every ZooKeeper of today
     * knows this request, but only Latchkey has such nodes.
     */
    public static ZkRequest<KeyReply> readKey(String path, String history) {
        ZkRequest<NodeData> key = ZkRequest.readNode(path, null);
        ZkRequest<NodeData> counted = ZkRequest.readNode(history, null);
        return ZkRequest.unordered(OpCode.MULTI_READ, body(List.of(key, counted)), (in, chroot) -> {
                    ResultCode trouble = readTrouble(in);
                    NodeData value = trouble == null ? key.read(in, chroot) : null;
                    NodeData past = readTrouble(in) == null ? counted.read(in, chroot) : null;
                    return new KeyReply(
                            trouble == null ? ResultCode.OK : trouble, value, past == null ? null : past.stat());
                })
                .since(1);
    }
}
