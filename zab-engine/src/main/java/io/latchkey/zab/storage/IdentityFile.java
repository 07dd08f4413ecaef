package io.latchkey.zab.storage;

import io.latchkey.zab.platform.DirectorySync;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    private static final Pattern ENVELOPE = Pattern.compile("(?s)(version=(\\d{1,9})\n(.*))crc32c=(\\p{XDigit}+)\n");
    private static final Pattern FIELDS = Pattern.compile("""
            server=(\\d{1,3})
            cluster=(\\p{XDigit}{1,16})
            members=([\\d:,]*)
            reconfigured=(true|false)
            journal=(\\p{XDigit}{1,16})
            segment=(\\d{1,9})
            logDir=((?s).*)
            """);
    private static final Pattern MEMBER = Pattern.compile("(\\d{1,3}):(\\d{1,4})");

    /** Returns null if the file is missing or corrupt. */
    static @Nullable IdentityFile read(Path directory) throws IOException {
        Path path = directory.resolve(NAME);
        if (!Files.exists(path)) {
            return null;
        }
        Matcher envelope;
        try (InputStream in = Files.newInputStream(path)) {
            envelope = ENVELOPE.matcher(new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8));
        }
        if (envelope.matches() && envelope.group(4).equals(checksum(envelope.group(1)))) {
            int version = Integer.parseInt(envelope.group(2));
            if (version > VERSION) {
                throw new UnsupportedFormatException(path.toString(), version, VERSION);
            }
            Matcher fields = FIELDS.matcher(envelope.group(3));
            if (fields.matches()) {
                return of(fields);
            }
        }
        LOG.warn("{} is corrupt; check the disk", path);
        return null;
    }

    private static IdentityFile of(Matcher fields) {
        Map<Integer, Integer> weights = new TreeMap<>();
        MEMBER.matcher(fields.group(3))
                .results()
                .forEach(member -> weights.put(Integer.valueOf(member.group(1)), Integer.valueOf(member.group(2))));
        ServerIdentity identity = new ServerIdentity(
                Integer.parseInt(fields.group(1)),
                Long.parseUnsignedLong(fields.group(2), 16),
                weights,
                Boolean.parseBoolean(fields.group(4)));
        return new IdentityFile(
                Long.parseUnsignedLong(fields.group(5), 16),
                Integer.parseInt(fields.group(6)),
                fields.group(7),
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
                + "\nlogDir=" + logDir + "\n";
        Path writing = directory.resolve(NAME + ".new");
        try {
            Files.writeString(writing, text + "crc32c=" + checksum(text) + "\n");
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

    private static String checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
