package io.latchkey.zab.codec;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.NodeKind;

/** The stored codes of enum constants. They never change, even if the constants are reordered. */
final class EnumCodes {
    private static final NodeKind[] KINDS = NodeKind.values();
    private static final CreateMode[] MODES = CreateMode.values();

    private EnumCodes() {}

    static void write(BinaryWriter out, ErrorCode code) {
        out.signed(code.code());
    }

    static ErrorCode read(BinaryReader in) {
        int number = in.signedInt();
        ErrorCode code = ErrorCode.of(number);
        if (code.code() != number) {
            throw in.malformed("unknown error code " + number);
        }
        return code;
    }

    static NodeKind kind(BinaryReader in) {
        int number = in.u8();
        for (NodeKind kind : KINDS) {
            if (kind.code() == number) {
                return kind;
            }
        }
        throw in.malformed("unknown znode kind " + number);
    }

    static CreateMode mode(BinaryReader in) {
        int number = in.u8();
        for (CreateMode mode : MODES) {
            if (mode.flags() == number) {
                return mode;
            }
        }
        throw in.malformed("unknown create mode " + number);
    }
}
