package io.latchkey.zab.storage;

import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;

/**
 * Files of segments that a snapshot has made needless. The next segments are written over them: to fill new files with
 * zeros would write each byte of the journal twice. Only few are kept, as a snapshot frees several at once. One thread.
 */
final class SegmentPool implements AutoCloseable {
    private static final int KEPT_MAX = 2;

    /** What Chronicle writes when it begins a file, and more. It must find zeros there. */
    private static final long BEGINNING_BYTES = 64 << 10;

    private final SegmentFiles files;
    private final long fileBytes;
    private final long freeBytesMin;
    private final ZeroFiller zeros = new ZeroFiller();
    private final ArrayDeque<Path> kept = new ArrayDeque<>();

    /**
     * @param fileBytes    of files that can be used again
     * @param freeBytesMin no file is kept if less than this would be free without it
     */
    SegmentPool(SegmentFiles files, long fileBytes, long freeBytesMin) {
        this.files = files;
        this.fileBytes = fileBytes;
        this.freeBytesMin = freeBytesMin;
    }

    /** Takes a sealed segment out of the journal, durably. */
    void add(int number) throws IOException {
        Path old = files.sealed(number);
        if (kept.size() < KEPT_MAX
                && Files.exists(old)
                && Files.size(old) == fileBytes
                && DiskStorage.free(files.directory) >= freeBytesMin + KEPT_MAX * fileBytes) {
            Path spare = files.spare(number);
            RetryingFileOps.move(old, spare);
            kept.add(spare);
        } else {
            RetryingFileOps.delete(old);
        }
        files.force();
    }

    boolean isEmpty() {
        return kept.isEmpty();
    }

    /** Makes one of them the prepared file of that number, durably. */
    void prepare(int number) throws IOException {
        Path spare = kept.remove();
        try (FileChannel file = FileChannel.open(spare, StandardOpenOption.WRITE)) {
            zeros.fill(file, 0, Math.min(BEGINNING_BYTES, fileBytes));
            file.force(true);
        }
        RetryingFileOps.move(spare, files.precreated(number));
        files.force();
    }

    /** Gives their room back. */
    @Override
    public void close() throws IOException {
        for (Path spare = kept.poll(); spare != null; spare = kept.poll()) {
            RetryingFileOps.delete(spare);
        }
    }
}
