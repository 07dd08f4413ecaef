package io.latchkey.zab.sim;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.FieldWriter;
import io.latchkey.protocol.OpCode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.ZNode;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes one frame of what a server says, in ZooKeeper's encoding. */
final class FrameWriter {
    private final FieldWriter out = new FieldWriter();
    private final int start = out.beginFrame();

    FrameWriter int32(int value) {
        out.writeInt(value);
        return this;
    }

    FrameWriter int64(long value) {
        out.writeLong(value);
        return this;
    }

    FrameWriter bool(boolean value) {
        out.writeBool(value);
        return this;
    }

    FrameWriter buffer(byte @Nullable [] value) {
        out.writeBuffer(value);
        return this;
    }

    FrameWriter string(String value) {
        out.writeString(value);
        return this;
    }

    byte[] toFrame() {
        out.endFrame(start);
        return out.take();
    }

    FrameWriter header(int xid, long zxid, ErrorCode error) {
        return int32(xid).int64(zxid).int32(error.code());
    }

    FrameWriter stat(Stat s) {
        return int64(s.czxid())
                .int64(s.mzxid())
                .int64(s.ctime())
                .int64(s.mtime())
                .int32(s.version())
                .int32(s.cversion())
                .int32(s.aversion())
                .int64(s.ephemeralOwner())
                .int32(s.dataLength())
                .int32(s.numChildren())
                .int64(s.pzxid());
    }

    FrameWriter names(Collection<String> names) {
        int32(names.size());
        names.forEach(this::string);
        return this;
    }

    FrameWriter entries(List<SimEntries.Status> entries) {
        int32(entries.size());
        entries.forEach(this::entry);
        return this;
    }

    FrameWriter entry(SimEntries.Status entry) {
        return string(entry.path()).int64(entry.czxid()).int32(entry.state().ordinal());
    }

    /** What a change has brought; nothing if there is nothing to tell. */
    FrameWriter result(Result result) {
        if (result instanceof Result.Created r) {
            return string(r.path()).stat(r.stat());
        }
        return result instanceof Result.Updated r ? stat(r.stat()) : this;
    }

    FrameWriter multi(List<Request> ops, Result.Multi results) {
        for (int i = 0; i < ops.size(); i++) {
            Result result = results.ops().get(i);
            if (result instanceof Result.Failed failed) {
                failedPart(failed.why());
            } else {
                part(opcode(ops.get(i))).result(result);
            }
        }
        return end();
    }

    /** Nodes as of one moment. */
    FrameWriter nodes(List<@Nullable ZNode> nodes) {
        for (ZNode node : nodes) {
            if (node == null) {
                failedPart(ErrorCode.NO_NODE);
            } else {
                part(OpCode.GET_DATA).buffer(node.data()).stat(node.stat());
            }
        }
        return end();
    }

    private FrameWriter part(OpCode op) {
        return int32(op.type()).bool(false).int32(0);
    }

    private void failedPart(ErrorCode why) {
        int32(-1).bool(false).int32(why.code()).int32(why.code());
    }

    private FrameWriter end() {
        return int32(-1).bool(true).int32(-1);
    }

    private static OpCode opcode(Request op) {
        if (op instanceof Request.Create) {
            return OpCode.CREATE2;
        } else if (op instanceof Request.Delete) {
            return OpCode.DELETE;
        }
        return op instanceof Request.SetData ? OpCode.SET_DATA : OpCode.CHECK;
    }
}
