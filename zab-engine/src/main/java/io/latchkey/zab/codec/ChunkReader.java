package io.latchkey.zab.codec;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;
import org.jspecify.annotations.Nullable;

/**
 * Reads the format of {@link ChunkWriter}, including version 1. {@link TreeAssembler} builds a tree from the chunks.
 */
public final class ChunkReader {
    private static final int OLDEST_VERSION = 1;

    /** The maximum LZ4 compression ratio. A chunk that declares a greater length is invalid. */
    private static final int EXPANSION_MAX = 255;

    private static final int PLAIN_BYTES_MAX = 128 << 20;
    private static final int PREALLOCATE_BYTES_MAX = 2 << 20;

    private final InputStream in;
    private final LZ4SafeDecompressor lz4 = LZ4Factory.safeInstance().safeDecompressor();
    private final int version;

    /**
     * @throws FormatException if the header is invalid or has a later version
     * @throws IOException if {@code in} fails or ends early
     */
    public ChunkReader(InputStream in) throws IOException {
        this.in = in;
        if (!Arrays.equals(readFully(ChunkWriter.MAGIC.length), ChunkWriter.MAGIC)) {
            throw new FormatException("invalid tree header");
        }
        version = readFully(1)[0];
        if (version > ChunkWriter.VERSION) {
            throw new FormatException("was written by a later version of Latchkey: format " + version
                    + ", but this version supports up to " + ChunkWriter.VERSION);
        }
        if (version < OLDEST_VERSION) {
            throw new FormatException("invalid format version " + version);
        }
    }

    /**
     * Returns the items of the next chunk, or null at the end, with the stream positioned just after the tree.
     *
     * @throws FormatException if the chunk is corrupt
     * @throws IOException if the stream fails or ends early
     */
    public byte @Nullable [] next() throws IOException {
        int stored = ByteBuffer.wrap(readFully(4)).getInt();
        if (stored < 0) {
            throw new FormatException("invalid chunk length " + stored);
        }
        if (version == 1) {
            return stored == 0 ? null : uncompressed(stored);
        }
        ByteBuffer head = ByteBuffer.wrap(readFully(ChunkWriter.HEADER_BYTES - 4));
        int plain = head.getInt();
        int expected = head.getInt();
        if (stored == 0) {
            if (plain != 0 || expected != 0) {
                throw new FormatException("invalid end marker");
            }
            return null;
        }
        byte[] bytes = readFully(stored);
        if (ChunkWriter.checksum(plain, bytes, stored) != expected) {
            throw wrongChecksum(stored);
        }
        return plain == stored ? bytes : decompressed(bytes, plain);
    }

    private byte[] uncompressed(int length) throws IOException {
        int expected = ByteBuffer.wrap(readFully(4)).getInt();
        byte[] bytes = readFully(length);
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        if ((int) crc.getValue() != expected) {
            throw wrongChecksum(length);
        }
        return bytes;
    }

    private static FormatException wrongChecksum(int length) {
        return new FormatException("checksum mismatch in a chunk of " + length + " bytes");
    }

    private byte[] decompressed(byte[] stored, int plain) {
        if (plain < stored.length || plain > PLAIN_BYTES_MAX || plain > (long) EXPANSION_MAX * stored.length) {
            throw new FormatException("implausible chunk: " + plain + " bytes compressed to " + stored.length);
        }
        byte[] bytes = new byte[plain];
        try {
            int length = lz4.decompress(stored, 0, stored.length, bytes, 0, plain);
            if (length != plain) {
                throw new FormatException("a chunk has " + length + " bytes, expected " + plain);
            }
            return bytes;
        } catch (LZ4Exception e) {
            throw new FormatException("cannot decompress a chunk: " + e.getMessage());
        }
    }

    /**
     * Reads exactly {@code length} bytes. Large buffers grow as data arrives, so that a corrupt length cannot cause a
     * large allocation.
     */
    private byte[] readFully(int length) throws IOException {
        byte[] bytes;
        int got;
        if (length <= PREALLOCATE_BYTES_MAX) {
            bytes = new byte[length];
            got = in.readNBytes(bytes, 0, length);
        } else {
            bytes = in.readNBytes(length);
            got = bytes.length;
        }
        if (got < length) {
            throw new EOFException("truncated: " + (length - got) + " bytes are missing");
        }
        return bytes;
    }
}
