package io.latchkey.zab.storage;

import io.latchkey.zab.core.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the same {@link IdentityFile} with the journal and with the snapshots, and verifies that the two directories
 * belong together. Nothing is written before {@link #begin}. Not thread-safe.
 */
final class DiskIdentity implements IdentityStore, AutoCloseable {
    private final Path dataDir;
    private final Path logDir;
    private final Path snapshots;
    private final Path journal;
    private final @Nullable IdentityFile ofSnapshots;
    private @Nullable IdentityFile current;
    private KnownCommits commits;
    private @Nullable CommitFile commitFile;

    DiskIdentity(Path dataDir, Path logDir) throws IOException {
        this.dataDir = dataDir.toAbsolutePath().normalize();
        this.logDir = logDir.toAbsolutePath().normalize();
        snapshots = dataDir.resolve(DiskStorage.SNAPSHOTS);
        journal = logDir.resolve(DiskStorage.JOURNAL);
        // The reverse of the order of writing, in case a server is using the files.
        ofSnapshots = IdentityFile.read(snapshots);
        IdentityFile ofJournal = IdentityFile.read(journal);
        current = ofJournal == null ? ofSnapshots : ofJournal;
        commits = CommitFile.read(journal);
    }

    /** Returns how the directories differ and the remedy, or null if they belong together. */
    @Nullable
    String mismatch() throws IOException {
        String difference = difference();
        return difference == null
                ? null
                : difference + ". Nothing was changed. If the data is lost, run '" + moveAside()
                        + "'; the server then starts empty, and copies the data from the other servers in peers.servers";
    }

    private @Nullable String difference() throws IOException {
        Path inDataDir = dataDir.resolve(DiskStorage.JOURNAL);
        boolean wasSeparate = ofSnapshots != null && !ofSnapshots.logDir().isEmpty();
        String lastUsed =
                ofSnapshots == null ? "" : " (last used: " + (wasSeparate ? ofSnapshots.logDir() : dataDir) + ")";
        String remedy = ". Mount the journal's disk, or correct data.logDir" + lastUsed;
        if (!hasSegments(journal)) {
            if (!wasSeparate && hasSegments(inDataDir)) {
                return "data.logDir is " + logDir + ", but the journal is in " + dataDir
                        + ". Unset data.logDir, or run 'mkdir -p " + logDir + " && mv " + inDataDir + " "
                        + logDir.resolve(DiskStorage.JOURNAL) + "' as the server's user";
            }
            // A journal that disappeared from its own data directory is corruption, which recovery handles.
            boolean expected = ofSnapshots == null
                    ? Files.isDirectory(snapshots) && !Files.isDirectory(journal)
                    : wasSeparate || isSeparate();
            return expected ? "the journal of " + dataDir + " is missing from " + logDir + remedy : null;
        }
        if (isSeparate() && !Files.isDirectory(snapshots)) {
            return "the journal in " + logDir + " belongs to another data directory than " + dataDir
                    + ". Mount the data disk, or correct data.dir";
        }
        if (ofSnapshots == null || current == null) {
            return null;
        }
        if (current.journal() != ofSnapshots.journal()) {
            return "the journal in " + logDir + " has ID " + Long.toHexString(current.journal()) + ", but " + dataDir
                    + " requires journal " + Long.toHexString(ofSnapshots.journal()) + remedy;
        }
        return current.segment() < ofSnapshots.segment()
                ? "the journal in " + logDir + " is an outdated copy: " + dataDir + " has since been used with segment "
                        + ofSnapshots.segment() + remedy
                : null;
    }

    private String moveAside() {
        return Stream.of(snapshots, journal, dataDir.resolve(DiskStorage.JOURNAL))
                .map(path -> path.toAbsolutePath().normalize())
                .distinct()
                .filter(Files::exists)
                .map(path -> "mv " + path + " " + path + ".old")
                .collect(Collectors.joining(" && "));
    }

    private boolean isSeparate() {
        return !logDir.equals(dataDir);
    }

    private static boolean hasSegments(Path directory) throws IOException {
        return Files.isDirectory(directory)
                && Directories.list(directory).stream()
                        .anyMatch(file -> file.getFileName().toString().startsWith(SegmentFiles.PREFIX));
    }

    /** Verifies that the journal contains everything that was durable when these files were written. */
    void check(JournalRecovery recovery) throws IOException {
        recovery.checkFullSize();
        String truncated = "the journal in " + journal + " is truncated or lost: ";
        if (current == null && Files.exists(snapshots.resolve(IdentityFile.NAME))) {
            throw new CorruptDataException("no identity file in " + snapshots + " or " + journal + " is intact");
        }
        if (current != null && recovery.nextNumber() <= current.segment()) {
            throw new CorruptDataException(truncated + "segment " + current.segment() + " is missing");
        }
        if (recovery.fold().last() < commits.zxid()) {
            throw new CorruptDataException(
                    truncated + "it ends at " + Zxid.toString(recovery.fold().last()) + ", but "
                            + Zxid.toString(commits.zxid()) + " was committed");
        }
    }

    /** Records a start, once its segment is durable. */
    void begin(int segment) throws IOException {
        long id = current == null ? new SecureRandom().nextLong() : current.journal();
        write(new IdentityFile(id, segment, isSeparate() ? logDir.toString() : "", identity()));
        commitFile = new CommitFile(journal, commits);
    }

    /** The journal's file comes first, so that a crash cannot make the journal look outdated. */
    private void write(IdentityFile next) throws IOException {
        next.write(journal);
        next.write(snapshots);
        current = next;
    }

    @Override
    public ServerIdentity identity() {
        return current == null ? ServerIdentity.NONE : current.identity();
    }

    @Override
    public KnownCommits commits() {
        return commits;
    }

    @Override
    public void store(ServerIdentity identity) throws IOException {
        IdentityFile last = Objects.requireNonNull(current);
        write(new IdentityFile(last.journal(), last.segment(), last.logDir(), identity));
    }

    @Override
    public void store(KnownCommits known) throws IOException {
        Objects.requireNonNull(commitFile).write(known);
        commits = known;
    }

    @Override
    public void close() throws IOException {
        if (commitFile != null) {
            commitFile.close();
        }
    }
}
