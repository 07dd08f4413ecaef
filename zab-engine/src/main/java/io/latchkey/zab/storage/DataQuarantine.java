package io.latchkey.zab.storage;

import io.latchkey.zab.platform.DirectorySync;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Quarantines a disk's data without deleting it, by moving the journal and snapshots to a sibling {@code damaged-<n>}
 * directory.
 *
 * <p>A marker file records the decision. It is durable before anything moves and is itself moved last, so after a crash
 * the next start completes the move and never uses partial data.
 */
final class DataQuarantine {
    static final String PREFIX = "damaged-";

    /** The file in the quarantine directory that records the reason. */
    static final String REASON = "reason.txt";

    /** The maximum number of quarantined data sets. A disk that produces more is not trustworthy. */
    static final int KEPT_MAX = 8;

    private static final String MARKER = "latchkey.setting-aside";
    private static final String HALF_WRITTEN = ".writing";

    /** Performs a durable rename. */
    interface Mover {
        void move(Path from, Path to) throws IOException;
    }

    private final Path dataDir;
    private final Path logDir;
    private final Mover mover;

    /** @param logDir may be {@code dataDir} */
    DataQuarantine(Path dataDir, Path logDir) {
        this(dataDir, logDir, DirectorySync::moveDurably);
    }

    DataQuarantine(Path dataDir, Path logDir, Mover mover) {
        this.dataDir = dataDir;
        this.logDir = logDir;
        this.mover = mover;
    }

    /** Returns whether a move was interrupted, so that only part of the data may be in place. */
    boolean isUnfinished() {
        return Files.exists(markerFile());
    }

    /** Returns whether any quarantined data exists. */
    boolean hasQuarantinedData() throws IOException {
        return !numbers().isEmpty();
    }

    /**
     * Durably moves the journal and snapshots, none of which may be open.
     *
     * @param reason a human-readable reason
     * @return the new location
     * @throws IOException if too many sets exist or the disk fails; either nothing was moved or the next start
     *     completes the move
     */
    Path move(String reason) throws IOException {
        List<Integer> kept = numbers();
        if (kept.size() >= KEPT_MAX) {
            throw new IOException(reason + ". The data was not quarantined, because " + dataDir + " already holds "
                    + KEPT_MAX + " quarantine directories; replace the disk, or move the " + PREFIX
                    + "* directories elsewhere");
        }
        int number = kept.isEmpty() ? 1 : kept.getLast() + 1;
        writeMarker(number, reason);
        Path moved = finish();
        if (moved == null) {
            throw new IOException("the quarantine marker of " + dataDir + " disappeared during the move");
        }
        return moved;
    }

    private void writeMarker(int number, String reason) throws IOException {
        Path writing = dataDir.resolve(MARKER + HALF_WRITTEN);
        byte[] text = (number + "\n" + reason + "\n").getBytes(StandardCharsets.UTF_8);
        Files.write(writing, text);
        try (FileChannel file = FileChannel.open(writing, StandardOpenOption.WRITE)) {
            file.force(true);
        }
        mover.move(writing, markerFile());
    }

    /**
     * Completes a recorded move, including one interrupted by a crash. Returns the new location, or null if none was
     * recorded.
     */
    @Nullable
    Path finish() throws IOException {
        RetryingFileOps.delete(dataDir.resolve(MARKER + HALF_WRITTEN));
        if (!Files.exists(markerFile())) {
            return null;
        }
        int number = decided();
        move(logDir, DiskStorage.JOURNAL, number);
        move(dataDir, DiskStorage.SNAPSHOTS, number);
        Path moved = damaged(dataDir, number);
        mover.move(markerFile(), moved.resolve(REASON));
        return moved;
    }

    private int decided() throws IOException {
        String first = Files.readString(markerFile()).lines().findFirst().orElse("");
        try {
            return Integer.parseInt(first);
        } catch (NumberFormatException e) {
            throw new IOException(
                    "the first line of " + markerFile() + " must be the number of a " + PREFIX
                            + "<number> directory, but is \"" + first + "\"",
                    e);
        }
    }

    /** Moves a directory, unless it was moved before a crash. */
    private void move(Path root, String child, int number) throws IOException {
        Path target = damaged(root, number);
        Directories.create(target);
        Path source = root.resolve(child);
        if (Files.exists(source)) {
            mover.move(source, target.resolve(child));
        }
    }

    private Path markerFile() {
        return dataDir.resolve(MARKER);
    }

    private static Path damaged(Path root, int number) {
        return root.resolve(PREFIX + number);
    }

    /** Returns the numbers of the quarantined sets in ascending order. */
    private List<Integer> numbers() throws IOException {
        return Directories.list(dataDir).stream()
                .map(path -> path.getFileName().toString())
                .filter(name -> name.matches(PREFIX + "\\d{1,9}"))
                .map(name -> Integer.valueOf(name.substring(PREFIX.length())))
                .sorted()
                .toList();
    }
}
