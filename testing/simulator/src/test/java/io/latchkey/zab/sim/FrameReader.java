package io.latchkey.zab.sim;

import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.OpCode;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import org.jspecify.annotations.Nullable;

/** Reads what clients want to change. */
final class FrameReader {
    private FrameReader() {}

    /** Clients of locks let everybody do anything; nothing else is simulated. */
    static void acl(FieldReader in) {
        int count = in.readInt();
        for (int i = 0; i < count; i++) {
            in.readInt();
            in.readString();
            in.readString();
        }
    }

    /** The body of a request that changes something, or that is a condition within a multi. */
    static Request change(OpCode op, FieldReader in) {
        return switch (op) {
            case CREATE2, CREATE_CONTAINER -> create(in);
            case DELETE -> new Request.Delete(in.readString(), in.readInt());
            case SET_DATA -> new Request.SetData(in.readString(), in.readBuffer(), in.readInt());
            case CHECK -> new Request.Check(in.readString(), in.readInt());
            default -> throw new SimFailure("ClientFrames", "a client changes something by " + op);
        };
    }

    private static Request create(FieldReader in) {
        String path = in.readString();
        byte[] data = in.readBuffer();
        acl(in);
        int flags = in.readInt();
        for (CreateMode mode : CreateMode.values()) {
            if (mode.flags() == flags) {
                return new Request.Create(path, data, Acl.OPEN, mode);
            }
        }
        throw new SimFailure("ClientFrames", "a client creates with flags " + flags);
    }

    /** What the next part of a multi wants; null at its end. */
    static @Nullable OpCode nextPart(FieldReader in) {
        int opcode = in.readInt();
        boolean end = in.readBool();
        in.readInt();
        return end ? null : OpCode.of(opcode);
    }

    static Request.NewEntry entry(FieldReader in) {
        return new Request.NewEntry(in.readString(), in.readInt(), in.readString(), in.readBuffer());
    }
}
