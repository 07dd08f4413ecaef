package io.latchkey.server.zk.codec;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Stat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes fields and frames to a growable buffer. */
public final class JuteWriter {
    private ByteBuf out;

    public JuteWriter(ByteBuf out) {
        this.out = out;
    }

    /** Starts writing to {@code out}. */
    public JuteWriter reset(ByteBuf out) {
        this.out = out;
        return this;
    }

    /** Returns the position of the next byte, for {@link #bytesSince}. */
    public int position() {
        return out.writerIndex();
    }

    /** Reserves space for a frame's length. Pass the result to {@link #end}. */
    int begin() {
        int start = out.writerIndex();
        out.writeInt(0);
        return start;
    }

    void end(int start) {
        out.setInt(start, out.writerIndex() - start - Integer.BYTES);
    }

    /** Returns the bytes written since {@link #begin} or {@link #position}. */
    public int bytesSince(int start) {
        return out.writerIndex() - start;
    }

    public void int32(int value) {
        out.writeInt(value);
    }

    public void int64(long value) {
        out.writeLong(value);
    }

    void bool(boolean value) {
        out.writeByte(value ? 1 : 0);
    }

    public void buffer(byte @Nullable [] bytes) {
        if (bytes == null) {
            out.writeInt(-1);
        } else {
            out.writeInt(bytes.length);
            out.writeBytes(bytes);
        }
    }

    public void string(String text) {
        int length = ByteBufUtil.utf8Bytes(text);
        out.writeInt(length);
        ByteBufUtil.reserveAndWriteUtf8(out, text, length);
    }

    void strings(Collection<String> texts) {
        out.writeInt(texts.size());
        for (String text : texts) {
            string(text);
        }
    }

    void acl(List<Acl> acl) {
        out.writeInt(acl.size());
        for (Acl entry : acl) {
            out.writeInt(entry.perms());
            string(entry.id().scheme());
            string(entry.id().id());
        }
    }

    /** Writes text without a length prefix. */
    public void text(String text) {
        out.writeCharSequence(text, StandardCharsets.UTF_8);
    }

    void stat(Stat stat) {
        out.writeLong(stat.czxid());
        out.writeLong(stat.mzxid());
        out.writeLong(stat.ctime());
        out.writeLong(stat.mtime());
        out.writeInt(stat.version());
        out.writeInt(stat.cversion());
        out.writeInt(stat.aversion());
        out.writeLong(stat.ephemeralOwner());
        out.writeInt(stat.dataLength());
        out.writeInt(stat.numChildren());
        out.writeLong(stat.pzxid());
    }
}
