package io.latchkey.zab.storage;

import io.latchkey.zab.platform.DirectorySync;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The files of a journal directory. A segment is preallocated as {@code .zero}, becomes {@code .precreated}
 * (Chronicle's name) when complete, {@code .cq4} when Chronicle opens it, and {@code .sealed} when the next one starts.
 * An obsolete segment becomes {@code .spare} for reuse. Chronicle considers only {@code .cq4} files, and finds none
 * when it opens the directory.
 */
final class SegmentFiles {
    static final String PREFIX = "segment-";
    static final int DIGITS = 8;

    /** The first round number above {@link SegmentWriter.SegmentRollCycle#NUMBER_OF_CYCLE_0}. */
    static final int FIRST_NUMBER = 100_001;

    private static final String METADATA = "metadata.cq4t";
    private static final String ZERO = ".zero";
    private static final String PRECREATED = ".precreated";
    private static final String ACTIVE = ".cq4";
    private static final String SEALED = ".sealed";
    private static final String SPARE = ".spare";
    private static final String REPAIRED = ".mending";

    final Path directory;

    SegmentFiles(Path directory) {
        this.directory = directory;
    }

    /** Returns Chronicle's metadata file, which holds locks and a listing and need not be durable. */
    Path metadata() {
        return directory.resolve(METADATA);
    }

    Path zero(int number) {
        return name(number, ZERO);
    }

    Path precreated(int number) {
        return name(number, PRECREATED);
    }

    Path active(int number) {
        return name(number, ACTIVE);
    }

    Path sealed(int number) {
        return name(number, SEALED);
    }

    Path spare(int number) {
        return name(number, SPARE);
    }

    /** Returns the temporary path where a corrupt segment is rewritten. */
    Path repaired(int number) {
        return name(number, REPAIRED);
    }

    private Path name(int number, String suffix) {
        return directory.resolve(String.format("%s%0" + DIGITS + "d%s", PREFIX, number, suffix));
    }

    /** Returns the segments that hold records, by number, including one that Chronicle had just started. */
    NavigableMap<Integer, Path> segments() throws IOException {
        NavigableMap<Integer, Path> segments = numbered(SEALED);
        for (var active : numbered(ACTIVE).entrySet()) {
            Path twin = segments.put(active.getKey(), active.getValue());
            if (twin != null) {
                throw new CorruptDataException("the journal contains the same segment twice, as " + twin + " and "
                        + active.getValue() + "; remove the one that was copied from elsewhere");
            }
        }
        return segments;
    }

    /** Returns the fully preallocated segments, by number. */
    NavigableMap<Integer, Path> precreated() throws IOException {
        return numbered(PRECREATED);
    }

    /** Returns the segments that are being zero-filled, by number. */
    NavigableMap<Integer, Path> partiallyPreallocated() throws IOException {
        return numbered(ZERO);
    }

    private NavigableMap<Integer, Path> numbered(String suffix) throws IOException {
        TreeMap<Integer, Path> found = new TreeMap<>();
        for (Path entry : Directories.list(directory)) {
            String name = entry.getFileName().toString();
            if (name.matches(PREFIX + "\\d{" + DIGITS + "}" + suffix)) {
                found.put(Integer.valueOf(name.substring(PREFIX.length(), PREFIX.length() + DIGITS)), entry);
            }
        }
        return found;
    }

    /** Hides the segment from Chronicle. The rename need not be durable, because recovery treats both names alike. */
    void seal(int number) throws IOException {
        Path active = active(number);
        if (Files.exists(active)) {
            RetryingFileOps.move(active, sealed(number));
        }
    }

    /** Deletes the leftovers of interrupted preallocations and repairs, and spare segments. */
    void deleteLeftovers() throws IOException {
        for (String suffix : new String[] {ZERO, REPAIRED, SPARE}) {
            for (Path entry : numbered(suffix).values()) {
                RetryingFileOps.delete(entry);
            }
        }
    }

    void force() throws IOException {
        DirectorySync.force(directory);
    }
}
