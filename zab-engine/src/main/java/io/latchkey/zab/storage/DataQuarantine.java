package io.latchkey.zab.storage;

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
 * Takes all data of a disk out of use without deleting it: journal and snapshots move to a directory
 * {@code damaged-<n>} beside them.
 *
 * <p>A file says that this is to be done. It is durable before anything moves, and is itself moved last. So after a
 * crash the next start finishes the move, and never uses half of the data.
 */
final class DataQuarantine {
    static final String PREFIX = "damaged-";

    /** In the directory of the damaged data: why it is there. */
    static final String REASON = "reason.txt";

    /** So many sets are kept; a disk that made more of them is not to be trusted with another. */
    static final int KEPT_MAX = 8;

    private static final String DECISION = "latchkey.setting-aside";
    private static final String HALF_WRITTEN = ".writing";

    /** Renames, durably when it returns. */
    interface Mover {
        void move(Path from, Path to) throws IOException;
    }

    private final Path dataDir;
    private final Path logDir;
    private final Mover mover;

    /** @param logDir may be {@code dataDir} */
    DataQuarantine(Path dataDir, Path logDir) {
        this(dataDir, logDir, Directories::moveDurably);
    }

    DataQuarantine(Path dataDir, Path logDir, Mover mover) {
        this.dataDir = dataDir;
        this.logDir = logDir;
        this.mover = mover;
    }

    /** Whether anything was ever set aside here and is still there. */
    boolean any() throws IOException {
        return !numbers().isEmpty();
    }

    /**
     * Moves journal and snapshots away; nothing may be open in them. Durable when it returns.
     *
     * @param why a sentence for people
     * @return where they are now
     * @throws IOException if too many are there already, or the disk refuses: then nothing moved, or the next start
     *     moves the rest
     */
    Path move(String why) throws IOException {
        List<Integer> kept = numbers();
        if (kept.size() >= KEPT_MAX) {
            throw new IOException(why + ". The data was not quarantined, because " + dataDir + " already holds "
                    + KEPT_MAX + " quarantine directories; replace the disk, or move the " + PREFIX
                    + "* directories elsewhere");
        }
        int number = kept.isEmpty() ? 1 : kept.get(kept.size() - 1) + 1;
        decide(number, why);
        Path moved = finish();
        if (moved == null) {
            throw new IOException("the quarantine marker of " + dataDir + " disappeared during the move");
        }
        return moved;
    }

    private void decide(int number, String why) throws IOException {
        Path writing = dataDir.resolve(DECISION + HALF_WRITTEN);
        byte[] text = (number + "\n" + why + "\n").getBytes(StandardCharsets.UTF_8);
        Files.write(writing, text);
        try (FileChannel file = FileChannel.open(writing, StandardOpenOption.WRITE)) {
            file.force(true);
        }
        mover.move(writing, decision());
    }

    /** Carries out what was decided, now or before a crash; returns where the data is, or null if nothing was. */
    @Nullable
    Path finish() throws IOException {
        RetryingFileOps.delete(dataDir.resolve(DECISION + HALF_WRITTEN));
        if (!Files.exists(decision())) {
            return null;
        }
        int number = decided();
        move(logDir, DiskStorage.JOURNAL, number);
        move(dataDir, DiskStorage.SNAPSHOTS, number);
        Path moved = damaged(dataDir, number);
        mover.move(decision(), moved.resolve(REASON));
        return moved;
    }

    private int decided() throws IOException {
        String first = Files.readString(decision()).lines().findFirst().orElse("");
        try {
            return Integer.parseInt(first);
        } catch (NumberFormatException e) {
            throw new IOException(
                    "the first line of " + decision() + " must be the number of a " + PREFIX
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

    private Path decision() {
        return dataDir.resolve(DECISION);
    }

    private static Path damaged(Path root, int number) {
        return root.resolve(PREFIX + number);
    }

    /** Of the sets that are kept, rising. */
    private List<Integer> numbers() throws IOException {
        return Directories.list(dataDir).stream()
                .map(path -> path.getFileName().toString())
                .filter(name -> name.matches(PREFIX + "\\d{1,9}"))
                .map(name -> Integer.valueOf(name.substring(PREFIX.length())))
                .sorted()
                .toList();
    }
}
