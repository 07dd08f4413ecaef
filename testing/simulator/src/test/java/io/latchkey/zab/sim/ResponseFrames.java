package io.latchkey.zab.sim;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.FieldReader;
import io.latchkey.protocol.OpCode;
import java.util.ArrayList;
import java.util.List;

/** Decodes the server's responses for the checkers. It shares no code with the server's encoder. */
final class ResponseFrames {
    /** The fields of a Stat that the reference model knows. */
    private record Stat(int version, long owner) {
        static Stat read(FieldReader in) {
            for (int i = 0; i < 4; i++) { // czxid, mzxid, ctime and mtime.
                in.readLong();
            }
            int version = in.readInt();
            in.readLong(); // cversion and aversion.
            long owner = in.readLong();
            in.readLong(); // dataLength and numChildren.
            in.readLong(); // pzxid.
            return new Stat(version, owner);
        }
    }

    private ResponseFrames() {}

    /** Returns a reader that is positioned after the frame's length. */
    static FieldReader open(byte[] frame) {
        return new FieldReader(frame, Integer.BYTES, frame.length - Integer.BYTES);
    }

    /** Stores a response in its request, starting after the xid. */
    static void decode(Op op, FieldReader in) {
        op.zxid = in.readLong();
        ErrorCode error = ErrorCode.of(in.readInt());
        if (error == ErrorCode.OK) {
            op.result = op.isLockRequest() ? entries(op, in) : result(op.type, in);
        } else {
            op.result = op.readsNode() && error == ErrorCode.NO_NODE ? Results.ABSENT : Results.failed(error);
        }
    }

    private static String entries(Op op, FieldReader in) {
        op.entries = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            op.entries.add(new Op.Entry(in.readString(), in.readLong()));
            in.readInt(); // The state.
        }
        return Results.DONE;
    }

    private static String result(OpCode type, FieldReader in) {
        return switch (type) {
            case GET_DATA -> {
                long data = Results.number(in.readBuffer());
                Stat stat = Stat.read(in);
                yield Results.node(stat.version(), stat.owner(), data);
            }
            case EXISTS -> {
                Stat stat = Stat.read(in);
                yield Results.stat(stat.version(), stat.owner());
            }
            case CREATE2, CREATE_CONTAINER -> {
                String path = in.readString();
                Stat.read(in);
                yield Results.created(path);
            }
            case SET_DATA -> Results.updated(Stat.read(in).version());
            case MULTI -> multi(in);
            default -> Results.DONE;
        };
    }

    private static String multi(FieldReader in) {
        List<String> results = new ArrayList<>();
        while (true) {
            OpCode type = OpCode.of(in.readInt());
            boolean end = in.readBool();
            in.readInt();
            if (end) {
                return results.toString();
            }
            results.add(type == null ? Results.failed(ErrorCode.of(in.readInt())) : result(type, in));
        }
    }
}
