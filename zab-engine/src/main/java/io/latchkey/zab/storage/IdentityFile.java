package io.latchkey.zab.storage;

import io.latchkey.zab.platform.DirectorySync;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The identity file of a journal or snapshot directory. Earlier releases ignore it, but move it with the directory
 * when they quarantine or replace the data.
 *
 * @param journal the journal's random ID
 * @param segment the segment that the last start began, which reveals an older copy of the journal
 * @param logDir the separate journal directory of that start, or empty if there was none
 */
record IdentityFile(long journal, int segment, String logDir, ServerIdentity identity) {
    static final String NAME = "identity";

    private static final Logger LOG = LoggerFactory.getLogger(IdentityFile.class);
    private static final int VERSION = 1;
    private static final int BYTES_MAX = 64 << 10;
    private static final String LOG_DIR = "\nlogDir=";
    private static final String CHECKSUM = "crc32c=";

    /** Returns null if the file is missing or corrupt. */
    static @Nullable IdentityFile read(Path directory) throws IOException {
        Path path = directory.resolve(NAME);
        if (!Files.exists(path)) {
            return null;
        }
        String text;
        try (InputStream in = Files.newInputStream(path)) {
            text = new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8);
        }
        String body = text.substring(0, Math.max(0, text.lastIndexOf(CHECKSUM)));
        if (body.isEmpty() || !text.equals(withChecksum(body))) {
            LOG.warn("{} is corrupt; check the disk", path);
            return null;
        }
        // The path comes last and is not escaped, so Properties would drop its backslashes.
        String[] parts = body.split(LOG_DIR, 2);
        Properties fields = new Properties();
        fields.load(new StringReader(parts[0]));
        int version = Integer.parseInt(fields.getProperty("version"));
        if (version > VERSION) {
            throw new UnsupportedFormatException(path.toString(), version, VERSION);
        }
        return of(fields, parts[1].substring(0, parts[1].length() - 1));
    }

    private static IdentityFile of(Properties fields, String logDir) {
        Map<Integer, Integer> weights = new TreeMap<>();
        for (String member : fields.getProperty("members", "").split(",", -1)) {
            String[] idAndWeight = member.split(":", 2);
            if (!member.isEmpty()) {
                weights.put(Integer.valueOf(idAndWeight[0]), Integer.valueOf(idAndWeight[1]));
            }
        }
        ServerIdentity identity = new ServerIdentity(
                Integer.parseInt(fields.getProperty("server")),
                Long.parseUnsignedLong(fields.getProperty("cluster"), 16),
                weights,
                Boolean.parseBoolean(fields.getProperty("reconfigured")));
        return new IdentityFile(
                Long.parseUnsignedLong(fields.getProperty("journal"), 16),
                Integer.parseInt(fields.getProperty("segment")),
                logDir,
                identity);
    }

    /** Replaces the file atomically and durably. */
    void write(Path directory) throws IOException {
        StringJoiner members = new StringJoiner(",");
        identity.weights().forEach((id, weight) -> members.add(id + ":" + weight));
        String text = "version=" + VERSION
                + "\nserver=" + identity.server()
                + "\ncluster=" + Long.toHexString(identity.cluster())
                + "\nmembers=" + members
                + "\nreconfigured=" + identity.reconfigured()
                + "\njournal=" + Long.toHexString(journal)
                + "\nsegment=" + segment
                + LOG_DIR + logDir + "\n";
        Path writing = directory.resolve(NAME + ".new");
        try {
            Files.writeString(writing, withChecksum(text));
            try (FileChannel file = FileChannel.open(writing, StandardOpenOption.WRITE)) {
                file.force(true);
            }
            DirectorySync.moveDurably(writing, directory.resolve(NAME));
        } catch (IOException e) {
            throw new IOException(
                    "cannot write " + writing + " (" + e.getMessage()
                            + "); check the disk and its free space, and restart the server",
                    e);
        }
    }

    private static String withChecksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return text + CHECKSUM + Long.toHexString(crc.getValue()) + "\n";
    }
}
