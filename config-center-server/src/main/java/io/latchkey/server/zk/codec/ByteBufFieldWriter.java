package io.latchkey.server.zk.codec;

import io.latchkey.protocol.FieldWriter;
import io.netty.buffer.ByteBuf;

/** Writes directly to a socket's buffer, so that a large response needs no copy on the heap. */
public final class ByteBufFieldWriter extends FieldWriter {
    private ByteBuf out;

    public ByteBufFieldWriter(ByteBuf out) {
        this.out = out;
    }

    /** Starts writing to {@code out}. */
    public FieldWriter reset(ByteBuf out) {
        this.out = out;
        return this;
    }

    @Override
    public int size() {
        return out.writerIndex();
    }

    @Override
    public void writeInt(int value) {
        out.writeInt(value);
    }

    @Override
    public void writeBytes(byte[] bytes) {
        out.writeBytes(bytes);
    }

    @Override
    protected void setInt(int position, int value) {
        out.setInt(position, value);
    }
}
