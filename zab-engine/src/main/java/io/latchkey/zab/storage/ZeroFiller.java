package io.latchkey.zab.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** Zero-fills files, so that a full disk causes an error now instead of a signal in a later mapped write. */
final class ZeroFiller {
    private static final int PIECE_BYTES = 64 << 10;

    private final ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);

    /** Writes zeros from {@code start} to {@code end}. */
    void fill(FileChannel file, long start, long end) throws IOException {
        for (long at = start; at < end; ) {
            piece.clear().limit((int) Math.min(PIECE_BYTES, end - at));
            at += file.write(piece, at);
        }
    }
}
