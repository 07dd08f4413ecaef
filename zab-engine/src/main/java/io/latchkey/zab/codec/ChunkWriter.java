package io.latchkey.zab.codec;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;

/**
 * Writes a stream of items: magic and version, the chunks, and an all-zero chunk header. An item never spans chunks, so
 * a reader can verify before parsing and never reads past the end.
 *
 * <pre>
 *  0 int  how many bytes of the chunk are stored
 *  4 int  how many it has: more than are stored if it is compressed (LZ4 block), else as many
 *  8 int  CRC32C of the second number and what is stored
 * 12      the chunk
 * </pre>
 *
 * <p>Version 1 had no compression and no second length field.
 */
final class ChunkWriter {
    static final byte[] MAGIC = "LKTREE".getBytes(StandardCharsets.US_ASCII);
    static final int VERSION = 2;
    static final int HEADER_BYTES = 12;

    /**
     * A chunk ends with the item that reaches this size. Chunks stay in memory after being read, and the garbage
     * collector does not copy an array that fills a region (1 or 2 MiB for heaps up to 8 GiB).
     */
    private static final int CHUNK_BYTES = (2 << 20) - (64 << 10);

    /** The size of one write, kept small so that other writers to the disk are not delayed. */
    private static final int WRITE_BYTES = 1 << 16;

    /** Compression must save a quarter. Otherwise it costs more startup time than it saves. */
    private static final int MIN_SAVING_DIVISOR = 4;

    private static final int RETRY_CHUNKS = 3;

    private final OutputStream out;
    final BinaryWriter items = new BinaryWriter();
    /** The pure Java implementation. Native code would have to be extracted at every start, for little gain. */
    private final LZ4Compressor lz4 = LZ4Factory.safeInstance().fastCompressor();

    private byte[] compressed = new byte[0];
    /**
     * Chunks left to write uncompressed after one that compressed poorly. Depends only on the content, so equal trees
     * produce equal bytes.
     */
    private int plainChunks;

    ChunkWriter(OutputStream out) throws IOException {
        this.out = out;
        out.write(MAGIC);
        out.write(VERSION);
    }

    void endItem() throws IOException {
        if (items.size() >= CHUNK_BYTES) {
            writeChunk();
        }
    }

    void finish() throws IOException {
        if (items.size() > 0) {
            writeChunk();
        }
        out.write(new byte[HEADER_BYTES]);
        out.flush();
    }

    private void writeChunk() throws IOException {
        int size = items.size();
        int packed = plainChunks > 0 ? size : compress(size);
        if (packed <= size - size / MIN_SAVING_DIVISOR) {
            write(compressed, packed, size);
        } else {
            plainChunks = plainChunks == 0 ? RETRY_CHUNKS : plainChunks - 1;
            write(items.array(), size, size);
        }
        items.clear();
    }

    private int compress(int size) {
        int boundMax = lz4.maxCompressedLength(size);
        if (compressed.length < boundMax) {
            compressed = new byte[boundMax];
        }
        return lz4.compress(items.array(), 0, size, compressed, 0, boundMax);
    }

    private void write(byte[] stored, int length, int plainLength) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(HEADER_BYTES)
                .putInt(length)
                .putInt(plainLength)
                .putInt(checksum(plainLength, stored, length));
        out.write(head.array());
        for (int at = 0; at < length; at += WRITE_BYTES) {
            out.write(stored, at, Math.min(WRITE_BYTES, length - at));
        }
    }

    static int checksum(int plainLength, byte[] stored, int length) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(4).putInt(0, plainLength));
        crc.update(stored, 0, length);
        return (int) crc.getValue();
    }
}
