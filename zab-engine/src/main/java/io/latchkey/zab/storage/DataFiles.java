package io.latchkey.zab.storage;

import io.latchkey.zab.core.Zxid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Read-only access to the journal and snapshots in a live, quarantined or corrupt directory. Takes no lock, so
 * concurrent writes by a server may be partially visible.
 */
public final class DataFiles {
    private final @Nullable Path journal;
    private final @Nullable Path snapshots;
    private final @Nullable String owningProcess;
    private final Path dataDir;
    private final Path logDir;

    private DataFiles(
            Path dataDir,
            Path logDir,
            @Nullable Path journal,
            @Nullable Path snapshots,
            @Nullable String owningProcess) {
        this.dataDir = dataDir;
        this.logDir = logDir;
        this.journal = journal;
        this.snapshots = snapshots;
        this.owningProcess = owningProcess;
    }

    /**
     * @param dataDir a data directory, a {@code damaged-<n>} directory in it, or a copy of either
     * @param logDir the journal location, which may be the same
     * @throws IOException if there is neither a journal nor a snapshot
     */
    public static DataFiles of(Path dataDir, Path logDir) throws IOException {
        Path journal = existing(logDir.resolve(DiskStorage.JOURNAL));
        Path snapshots = existing(dataDir.resolve(DiskStorage.SNAPSHOTS));
        if (journal == null && snapshots == null) {
            throw new NoSuchFileException(
                    dataDir + " contains no journal or snapshots; specify a server's data directory (data.dir) or a "
                            + DataQuarantine.PREFIX + "<n> directory inside it");
        }
        return new DataFiles(
                dataDir,
                logDir,
                journal,
                snapshots,
                DataDir.owningProcess(dataDir).orElse(null));
    }

    private static @Nullable Path existing(Path directory) {
        return Files.isDirectory(directory) ? directory : null;
    }

    /** Returns the process that is using the directory, or null. */
    public @Nullable String owningProcess() {
        return owningProcess;
    }

    /** @throws IOException on an I/O error; corruption is described in the report instead */
    public JournalReport journal(RecordVisitor visitor) throws IOException {
        if (journal == null) {
            return new JournalReport(
                    List.of(), JournalRecord.Epochs.NONE, Zxid.NONE, List.of(), "the journal directory is missing");
        }
        return JournalReader.read(journal, visitor);
    }

    /** Returns the snapshots in ascending order. */
    public List<SnapshotReport> snapshots() throws IOException {
        List<SnapshotReport> reports = new ArrayList<>();
        if (snapshots != null) {
            for (Path file : Directories.list(snapshots)) {
                Optional<Long> zxid = SnapshotDir.zxidOf(file);
                if (zxid.isPresent()) {
                    reports.add(report(file, zxid.get()));
                }
            }
        }
        return reports;
    }

    private static SnapshotReport report(Path file, long zxid) throws IOException {
        String problem = null;
        try {
            SnapshotFile.check(file, zxid);
        } catch (CorruptDataException | UnsupportedFormatException e) {
            problem = e.getMessage();
        }
        return new SnapshotReport(file, zxid, Files.size(file), problem);
    }

    /** Reads the body of a snapshot. */
    public <T> T read(SnapshotReport snapshot, SnapshotStore.Reader<T> reader) throws IOException {
        return SnapshotFile.read(snapshot.file(), snapshot.zxid(), reader);
    }

    /** Describes what a recovery would reject or repair, or returns null if the files are intact. */
    public @Nullable String problem() throws IOException {
        return problem(true);
    }

    /** @param includingTail whether to report a journal that is intact, but ends too early */
    public @Nullable String problem(boolean includingTail) throws IOException {
        try {
            DiskIdentity identity = new DiskIdentity(dataDir, logDir);
            String mismatch = identity.mismatch();
            if (mismatch == null && journal != null) {
                JournalRecovery recovery = JournalRecovery.of(new SegmentFiles(journal));
                if (includingTail) {
                    identity.check(recovery);
                }
            }
            return mismatch;
        } catch (CorruptDataException | UnsupportedFormatException e) {
            return e.getMessage();
        }
    }

    /**
     * Reads a live, quarantined or corrupt journal without recovering or modifying it. Unlike a recovery, it continues
     * with the next segment after corruption. Not thread-safe.
     */
    private static final class JournalReader {
        private static final Logger LOG = LoggerFactory.getLogger(JournalReader.class);

        private final NavigableMap<Integer, Path> paths;
        private final NavigableMap<Integer, SegmentHeader> headers = new TreeMap<>();
        private final RecordVisitor visitor;
        private final List<SegmentReport> reports = new ArrayList<>();
        private @Nullable JournalReplayer fold;
        private @Nullable String problem;

        private JournalReader(NavigableMap<Integer, Path> paths, RecordVisitor visitor) {
            this.paths = paths;
            this.visitor = visitor;
        }

        /** @param directory the segment directory */
        static JournalReport read(Path directory, RecordVisitor visitor) throws IOException {
            JournalReader reader = new JournalReader(new SegmentFiles(directory).segments(), visitor);
            reader.readHeaders();
            reader.readSegments();
            JournalReplayer folded = reader.fold();
            return new JournalReport(
                    reader.reports,
                    folded.epochs(),
                    folded.floor(),
                    folded.stateWith(folded.floor()).log(),
                    reader.problem);
        }

        private void readHeaders() throws IOException {
            for (Map.Entry<Integer, Path> entry : paths.entrySet()) {
                try (SegmentScan scan = new SegmentScan(entry.getValue(), entry.getKey())) {
                    ByteBuffer first = scan.next();
                    if (first != null && JournalCodec.isSegmentHeader(first)) {
                        headers.put(entry.getKey(), JournalCodec.head(first));
                    }
                } catch (CorruptDataException | UnsupportedFormatException e) {
                    LOG.debug("this error is reported when the segment is read", e);
                }
            }
        }

        private void readSegments() throws IOException {
            Integer before = null;
            for (Map.Entry<Integer, Path> entry : paths.entrySet()) {
                if (before != null && before + 1 != entry.getKey()) {
                    recordProblem("segment " + (before + 1) + " is missing");
                }
                before = entry.getKey();
                read(before, entry.getValue());
            }
        }

        private void read(int number, Path path) throws IOException {
            long base = fold().last();
            String found = null;
            try (SegmentScan scan = new SegmentScan(path, number)) {
                try {
                    read(scan, number, path);
                } catch (CorruptDataException | UnsupportedFormatException e) {
                    found = String.valueOf(e.getMessage());
                    recordProblem(found);
                }
                int counted = Math.min(scan.records(), validRecordCount(number));
                reports.add(
                        new SegmentReport(path, scan.records(), counted, scan.position(), base, fold().last(), found));
            }
        }

        private void read(SegmentScan scan, int number, Path path) throws IOException {
            int counted = validRecordCount(number);
            for (ByteBuffer record = scan.next(); record != null; record = scan.next()) {
                if (scan.records() > 1) {
                    take(
                            scan,
                            record,
                            new RecordVisitor.Position(
                                    path, scan.records() - 1, scan.position(), scan.records() <= counted));
                } else if (fold == null && headers.containsKey(number)) {
                    SegmentHeader head = JournalCodec.head(record);
                    fold = new JournalReplayer(head.base(), head.epochs());
                }
            }
            if (number == paths.lastKey()) {
                scan.checkEnd();
            } else if (scan.records() < counted && counted < Integer.MAX_VALUE) {
                throw scan.missingRecord("the next segment's header counts " + counted + " records in this one");
            }
        }

        /**
         * Returns the segment's number of valid records according to the next segment's header, or all if that is
         * unavailable.
         */
        private int validRecordCount(int number) {
            SegmentHeader next = headers.get(number + 1);
            return next == null ? Integer.MAX_VALUE : next.previousRecords();
        }

        private void take(SegmentScan scan, ByteBuffer record, RecordVisitor.Position position) throws IOException {
            JournalRecord step = JournalCodec.decode(record);
            if (step == null) {
                throw scan.unsupportedRecord();
            }
            visitor.visit(position, step);
            if (!position.counted() || problem != null) {
                return;
            }
            String whyRefused = fold().rejectionReason(step);
            if (whyRefused != null) {
                throw scan.contradiction(whyRefused);
            }
            fold().apply(step);
        }

        private JournalReplayer fold() {
            return fold == null ? new JournalReplayer(Zxid.NONE, JournalRecord.Epochs.NONE) : fold;
        }

        /** Records a problem. The history is known only up to the first one. */
        private void recordProblem(String what) {
            if (problem == null) {
                problem = what;
            }
        }
    }
}
