package io.latchkey.zab.sim;

import io.latchkey.protocol.ArrayFieldWriter;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.OpCode;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Encodes the requests of {@link SimClient}, and decodes those of the Java client for the checkers. */
final class RequestFrames {
    private static final int PERSISTENT_MODE = 0;
    private static final int RECURSIVE_MODE = 1;

    private RequestFrames() {}

    static byte[] connect(long seenZxid, int timeoutMs, long session, byte[] password) {
        ArrayFieldWriter out = new ArrayFieldWriter();
        int start = out.beginFrame();
        out.writeInt(0); // Protocol version.
        out.writeLong(seenZxid);
        out.writeInt(timeoutMs);
        out.writeLong(session);
        out.writeBuffer(password);
        out.writeBool(false); // Read-only.
        out.endFrame(start);
        return out.take();
    }

    static byte[] frame(int xid, OpCode type, Consumer<FieldWriter> body) {
        ArrayFieldWriter out = new ArrayFieldWriter();
        int start = out.beginFrame();
        out.writeInt(xid);
        out.writeInt(type.type());
        body.accept(out);
        out.endFrame(start);
        return out.take();
    }

    static byte[] encode(int xid, Op op) {
        return frame(xid, op.type, out -> {
            if (op.request != null) {
                write(out, op.request);
                return;
            }
            out.writeString(op.path);
            if (op.type == OpCode.ADD_WATCH) {
                out.writeInt(op.watch == Op.Watch.RECURSIVE ? RECURSIVE_MODE : PERSISTENT_MODE);
            } else {
                out.writeBool(op.watch == Op.Watch.ONCE);
            }
        });
    }

    static OpCode typeOf(Request request) {
        return switch (request) {
            case Request.Create _ -> OpCode.CREATE2;
            case Request.Delete _ -> OpCode.DELETE;
            case Request.SetData _ -> OpCode.SET_DATA;
            case Request.Check _ -> OpCode.CHECK;
            case Request.Multi _ -> OpCode.MULTI;
            case Request.Sync _ -> OpCode.SYNC;
            case Request.SetAcl _,
                    Request.Acquire _,
                    Request.TakePermits _,
                    Request.Refused _,
                    Request.OpenSession _,
                    Request.AttachSession _,
                    Request.CloseSession _,
                    Request.ExpireSession _,
                    Request.Reconfigure _,
                    Request.TransferLeadership _,
                    Request.StoreMembers _,
                    Request.ReapContainer _ -> OpCode.CLOSE_SESSION;
        };
    }

    private static void write(FieldWriter out, Request request) {
        switch (request) {
            case Request.Create create -> {
                out.writeString(create.path());
                out.writeBuffer(create.data());
                out.writeOpenAcl();
                out.writeInt(create.mode().flags());
            }
            case Request.Delete delete -> {
                out.writeString(delete.path());
                out.writeInt(delete.version());
            }
            case Request.SetData set -> {
                out.writeString(set.path());
                out.writeBuffer(set.data());
                out.writeInt(set.version());
            }
            case Request.Check check -> {
                out.writeString(check.path());
                out.writeInt(check.version());
            }
            case Request.Multi multi -> {
                for (Request op : multi.ops()) {
                    writePartHeader(out, typeOf(op).type(), false);
                    write(out, op);
                }
                writePartHeader(out, -1, true);
            }
            case Request.Sync _ -> out.writeString("/");
            case Request.SetAcl _,
                    Request.Acquire _,
                    Request.TakePermits _,
                    Request.Refused _,
                    Request.OpenSession _,
                    Request.AttachSession _,
                    Request.CloseSession _,
                    Request.ExpireSession _,
                    Request.Reconfigure _,
                    Request.TransferLeadership _,
                    Request.StoreMembers _,
                    Request.ReapContainer _ -> {}
        }
    }

    private static void writePartHeader(FieldWriter out, int type, boolean end) {
        out.writeInt(type);
        out.writeBool(end);
        out.writeInt(-1);
    }

    /** Decodes a request, starting after its xid. Of requests that no checker examines, only the type is kept. */
    static Op decode(FieldReader in, long session, long completed) {
        OpCode type = opCode(in.readInt());
        return switch (type) {
            case NOTED -> {
                in.readString(); // Author.
                in.readString(); // Comment.
                yield decode(in, session, completed);
            }
            case EXISTS, GET_DATA, GET_CHILDREN ->
                Op.read(type, in.readString(), in.readBool() ? Op.Watch.ONCE : Op.Watch.NONE, completed);
            case SYNC -> Op.write(type, new Request.Sync(), completed);
            case CLOSE_SESSION -> Op.write(type, new Request.CloseSession(session), completed);
            case MULTI -> Op.write(type, multi(in), completed);
            case ACQUIRE -> Op.write(type, acquire(in), completed);
            case TAKE_PERMITS -> Op.write(type, takePermits(in), completed);
            case CREATE2, CREATE_CONTAINER, DELETE, SET_DATA -> Op.write(type, change(type, in), completed);
            default -> Op.read(type, "", Op.Watch.NONE, completed);
        };
    }

    private static OpCode opCode(int number) {
        OpCode type = OpCode.of(number);
        if (type == null) {
            throw new SimFailure("ClientFrames", "a client sent the unknown opcode " + number);
        }
        return type;
    }

    private static Request multi(FieldReader in) {
        List<Request> ops = new ArrayList<>();
        while (true) {
            int type = in.readInt();
            boolean end = in.readBool();
            in.readInt();
            if (end) {
                return new Request.Multi(ops);
            }
            ops.add(change(opCode(type), in));
        }
    }

    private static Request acquire(FieldReader in) {
        int flags = in.readInt();
        skipAcl(in);
        List<Request.NewEntry> entries = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            entries.add(entry(in));
        }
        return new Request.Acquire(entries, Acl.OPEN, (flags & 1) != 0, (flags & 2) != 0);
    }

    private static Request takePermits(FieldReader in) {
        int flags = in.readInt();
        skipAcl(in);
        return new Request.TakePermits(
                entry(in), in.readInt(), in.readInt(), Acl.OPEN, (flags & 1) != 0, (flags & 2) != 0);
    }

    private static Request.NewEntry entry(FieldReader in) {
        return new Request.NewEntry(in.readString(), in.readInt(), in.readString(), in.readBuffer());
    }

    private static Request change(OpCode type, FieldReader in) {
        return switch (type) {
            case CREATE2, CREATE_CONTAINER -> create(in);
            case DELETE -> new Request.Delete(in.readString(), in.readInt());
            case SET_DATA -> new Request.SetData(in.readString(), in.readBuffer(), in.readInt());
            case CHECK -> new Request.Check(in.readString(), in.readInt());
            default -> throw new SimFailure("ClientFrames", "a client sent " + type + " in a multi");
        };
    }

    private static Request create(FieldReader in) {
        String path = in.readString();
        byte[] data = in.readBuffer();
        skipAcl(in);
        int flags = in.readInt();
        for (CreateMode mode : CreateMode.values()) {
            if (mode.flags() == flags) {
                return new Request.Create(path, data, Acl.OPEN, mode);
            }
        }
        throw new SimFailure("ClientFrames", "a client sent a create with the unknown flags " + flags);
    }

    private static void skipAcl(FieldReader in) {
        for (int left = in.readInt(); left > 0; left--) {
            in.readInt();
            in.readString();
            in.readString();
        }
    }
}
