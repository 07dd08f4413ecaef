package io.latchkey.server.backup;

import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.codec.FormatException;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.storage.BackupFile;
import io.latchkey.zab.storage.CorruptDataException;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads and writes backups. A backup is a checksummed file that holds the tree at one zxid. */
public final class Backup {
    /** The pattern of the file names that are generated in a backup directory. They sort chronologically. */
    public static final String TIMESTAMPED_NAMES = "latchkey-[0-9]{8}T[0-9]{6}Z\\.backup";

    /** The header with which a client offers, and the server agrees, to count a backup only once it is stored. */
    public static final String CONFIRM_HEADER = "Latchkey-Confirm";

    /** The response header of a backup that was taken without a leader. */
    public static final String LEADERLESS_HEADER = "Latchkey-Leaderless";

    private static final String PATH = ReservedPath.BACKUP;

    private static final List<Acl> READ_ONLY = List.of(new Acl(Acl.READ, Id.ANYONE));

    private static final int SIGNATURE_BYTES = 20;

    private Backup() {}

    /** Writes a backup, which is slow for a large tree. Other threads may use the tree concurrently. */
    public static void write(DataTree tree, OutputStream out) throws IOException {
        BackupFile.write(out, tree.zxid(), body -> TreeFormat.write(tree, body));
    }

    /**
     * Reads and verifies a backup file. Named pipes are supported.
     *
     * @throws IOException if the file is missing, corrupt, truncated or not a backup
     */
    public static DataTree read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a directory; specify a backup file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString());
        } catch (NoSuchFileException e) {
            throw new IOException("file " + file + " does not exist", e);
        }
    }

    /**
     * Reads and verifies a backup from a stream.
     *
     * @param name identifies the stream in error messages
     * @throws IOException if the stream is corrupt, truncated or not a backup
     */
    public static DataTree read(InputStream source, String name) throws IOException {
        byte[] start = source.readNBytes(SIGNATURE_BYTES);
        try {
            return BackupFile.read(
                    new SequenceInputStream(new ByteArrayInputStream(start), source), name, TreeFormat::read);
        } catch (CorruptDataException e) {
            String other = detectOtherFormat(new String(start, StandardCharsets.ISO_8859_1));
            throw other == null ? e : new IOException(name + " is not a valid backup: " + other, e);
        } catch (FormatException e) {
            throw new IOException(name + " is corrupt: " + e.getMessage(), e);
        }
    }

    /** Returns whether the file is a backup as of a later transaction. A missing or corrupt file is none. */
    public static boolean isLater(Path file, long zxid) throws IOException {
        try {
            return BackupFile.zxid(file) > zxid;
        } catch (NoSuchFileException | CorruptDataException e) {
            return false;
        }
    }

    /** Recognizes compressed and encrypted files by their first bytes. */
    private static @Nullable String detectOtherFormat(String first) {
        if (first.isEmpty()) {
            return "the file is empty";
        } else if (first.startsWith("\u001f\u008b") || first.startsWith("(\u00b5/\u00fd")) {
            return "the file is compressed; decompress it first, for example: gunzip -c FILE | latchkey restore -";
        }
        // GPG starts a public-key message and a password-encrypted message with different bytes.
        return first.startsWith("age-encryption")
                        || first.startsWith("-----BEGIN")
                        || first.matches("(?s)[\u0084\u0085\u008c\u00c1\u00c3].*")
                ? "the file appears to be encrypted; decrypt it first, for example: gpg -d FILE | latchkey restore -"
                : null;
    }

    /** Returns the submission that records a completed backup by updating a znode. */
    public static Submission completionMarker(DataTree tree) {
        return Submission.ofServer(
                tree.node(PATH) == null
                        ? new Request.Create(PATH, null, READ_ONLY, CreateMode.PERSISTENT)
                        : new Request.SetData(PATH, null, Request.ANY_VERSION));
    }

    /** Returns the time of the last backup on any server in epoch milliseconds, or 0 if there has been none. */
    public static long lastBackupMs(DataTree tree) {
        ZNode node = tree.node(PATH);
        return node == null ? 0 : node.stat().mtime();
    }
}
