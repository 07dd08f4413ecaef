package io.latchkey.client.internal.snapshot;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot file of one view. It is replaced atomically, so several processes may share it: all write the servers'
 * values, and the last writer wins. Thread-safe.
 *
 * <p>Format 1, in network byte order: magic and format version, 4 bytes each; the view's path; the key count; each
 * key's name, version, zxid and value; and a CRC-32C of all this in 8 bytes. Strings are UTF-8. Strings and values have
 * a 4-byte length prefix.
 */
public final class ConfigSnapshotFile {
    private static final String SUFFIX = ".snapshot";
    private static final String UNFINISHED = ".tmp";
    private static final Duration ABANDONED = Duration.ofHours(1);
    private static final int MAGIC = 0x4c6b4366; // "LkCf" in ASCII.
    private static final int FORMAT = 1;
    private static final int CHECKSUM_BYTES = Long.BYTES;
    private static final int KEY_BYTES_MIN = 4 + Integer.BYTES + Long.BYTES + 4;
    private static final int NAME_MAX = 150;

    private final Path dir;
    private final String path;
    private final String name;

    /**
     * The contents of a snapshot file.
     *
     * @param written the time it was written
     */
    public record Contents(Instant written, List<SnapshotEntry> keys) {}

    /** @param path the view's path on the servers */
    public ConfigSnapshotFile(Path dir, String path) {
        this.dir = dir;
        this.path = path;
        String plain = URLEncoder.encode(path.substring(1), StandardCharsets.UTF_8);
        this.name = (plain.length() <= NAME_MAX ? plain : plain.substring(0, NAME_MAX) + "~" + crc(path)) + SUFFIX;
    }

    private static String crc(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }

    /** Returns whether the directory contains any snapshot file. */
    public static boolean existsIn(Path dir) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(dir, "*" + SUFFIX)) {
            return files.iterator().hasNext();
        } catch (IOException e) {
            return false; // Usually the directory does not exist yet.
        }
    }

    public Path file() {
        return dir.resolve(name);
    }

    /** Replaces the file, which only the process owner can read. */
    public void write(List<SnapshotEntry> keys) throws IOException {
        byte[] bytes = encode(keys);
        Files.createDirectories(dir);
        Path unfinished = Files.createTempFile(dir, name, UNFINISHED);
        try {
            try (FileOutputStream out = new FileOutputStream(unfinished.toFile())) {
                out.write(bytes);
                out.getFD().sync();
            }
            removeAbandoned(Files.getLastModifiedTime(unfinished).toInstant().minus(ABANDONED));
            Files.move(unfinished, file(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /** Deletes temporary files left by processes that were killed while writing. */
    private void removeAbandoned(Instant before) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(dir, "*" + UNFINISHED)) {
            for (Path each : files) {
                if (Files.exists(each)
                        && Files.getLastModifiedTime(each).toInstant().isBefore(before)) {
                    Files.deleteIfExists(each);
                }
            }
        }
    }

    private byte[] encode(List<SnapshotEntry> keys) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(MAGIC);
        out.writeInt(FORMAT);
        write(out, path.getBytes(StandardCharsets.UTF_8));
        out.writeInt(keys.size());
        for (SnapshotEntry key : keys) {
            write(out, key.name().getBytes(StandardCharsets.UTF_8));
            out.writeInt(key.version());
            out.writeLong(key.zxid());
            write(out, key.value());
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes.toByteArray());
        out.writeLong(crc.getValue());
        return bytes.toByteArray();
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /**
     * Reads the file.
     *
     * @return null if it does not exist
     * @throws IOException if it is unusable
     */
    public @Nullable Contents read() throws IOException {
        if (!Files.isDirectory(dir)) {
            return null;
        }
        byte[] bytes;
        Instant written;
        try {
            written = Files.getLastModifiedTime(file()).toInstant();
            bytes = Files.readAllBytes(file());
        } catch (NoSuchFileException e) {
            return null;
        }
        try {
            return new Contents(written, decode(bytes));
        } catch (BufferUnderflowException e) {
            throw new IOException(file() + " is corrupt: it is truncated", e);
        }
    }

    private List<SnapshotEntry> decode(byte[] bytes) throws IOException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.getInt() != MAGIC) {
            throw new IOException(file() + " is not a configuration snapshot");
        }
        int format = in.getInt();
        if (format != FORMAT) {
            throw new IOException(
                    file() + " has format " + format + ", but this library version supports format " + FORMAT);
        }
        int end = in.limit() - CHECKSUM_BYTES;
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, Math.max(0, end));
        if (end < in.position() || in.getLong(end) != crc.getValue()) {
            throw new IOException(file() + " is corrupt: checksum mismatch");
        }
        String of = readText(in);
        if (!of.equals(path)) {
            throw new IOException(file() + " contains the keys of " + of + " instead of " + path);
        }
        int count = in.getInt();
        if (count < 0 || count > in.remaining() / KEY_BYTES_MIN) {
            throw new IOException(file() + " is corrupt: invalid key count " + count);
        }
        List<SnapshotEntry> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            keys.add(new SnapshotEntry(readText(in), in.getInt(), in.getLong(), readBytes(in)));
        }
        return keys;
    }

    private static String readText(ByteBuffer in) {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    private static byte[] readBytes(ByteBuffer in) {
        int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
