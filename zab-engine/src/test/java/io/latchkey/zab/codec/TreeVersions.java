package io.latchkey.zab.codec;

import io.latchkey.zab.tree.DataTree;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.zip.CRC32C;

/**
 * Writes and reads trees in other format versions: version 1, which is uncompressed, and a future version, which is the
 * current format with a different version number.
 */
public final class TreeVersions {
    private static final int VERSION_1 = 1;
    private static final int VERSION_OFFSET = 6;

    private TreeVersions() {}

    public static byte[] write(DataTree tree, int version) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TreeFormat.write(tree, out);
        byte[] bytes = out.toByteArray();
        if (version == VERSION_1) {
            return toVersion1(bytes);
        }
        bytes[VERSION_OFFSET] = (byte) version;
        return bytes;
    }

    /**
     * @param newest the newest version that the simulated reader supports; it can parse at least the current format
     * @throws FormatException if the tree was written in a newer version
     */
    public static DataTree read(byte[] bytes, int newest) throws IOException {
        byte[] current = bytes.clone();
        if (bytes[VERSION_OFFSET] > newest) {
            current[VERSION_OFFSET] = ChunkWriter.VERSION + 1; // make the current reader reject it like an old one
        } else if (bytes[VERSION_OFFSET] > ChunkWriter.VERSION) {
            current[VERSION_OFFSET] = ChunkWriter.VERSION;
        }
        return TreeFormat.read(new ByteArrayInputStream(current));
    }

    private static byte[] toVersion1(byte[] bytes) throws IOException {
        ChunkReader chunks = new ChunkReader(new ByteArrayInputStream(bytes));
        ByteArrayOutputStream old = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(old);
        out.write(ChunkWriter.MAGIC);
        out.write(VERSION_1);
        for (byte[] chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
            CRC32C crc = new CRC32C();
            crc.update(chunk);
            out.writeInt(chunk.length);
            out.writeInt((int) crc.getValue());
            out.write(chunk);
        }
        out.writeInt(0);
        return old.toByteArray();
    }
}
