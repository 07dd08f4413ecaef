package io.latchkey.zab.storage;

import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;

/**
 * A pool of segment files that a snapshot has made obsolete. New segments overwrite them, because zero-filling new
 * files would write every journal byte twice. Only a few are kept, since a snapshot frees several at a time. Not
 * thread-safe.
 */
final class SegmentPool implements AutoCloseable {
    private static final int KEPT_MAX = 2;

    /** The prefix that must be zeroed, which covers what Chronicle writes when it starts a file. */
    private static final long ZEROED_PREFIX_BYTES = 64 << 10;

    private final SegmentFiles files;
    private final long fileBytes;
    private final long freeBytesMin;
    private final ZeroFiller zeros = new ZeroFiller();
    private final ArrayDeque<Path> kept = new ArrayDeque<>();

    /**
     * @param fileBytes the size of reusable files
     * @param freeBytesMin no file is kept if less than this would be free without it
     */
    SegmentPool(SegmentFiles files, long fileBytes, long freeBytesMin) {
        this.files = files;
        this.fileBytes = fileBytes;
        this.freeBytesMin = freeBytesMin;
    }

    /** Durably moves a sealed segment from the journal to the pool. */
    void add(int number) throws IOException {
        Path old = files.sealed(number);
        if (kept.size() < KEPT_MAX
                && Files.exists(old)
                && Files.size(old) == fileBytes
                && DiskStorage.freeBytes(files.directory) >= freeBytesMin + KEPT_MAX * fileBytes) {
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

    /** Durably turns a pooled file into the preallocated segment with this number. */
    void prepare(int number) throws IOException {
        Path spare = kept.remove();
        try (FileChannel file = FileChannel.open(spare, StandardOpenOption.WRITE)) {
            zeros.fill(file, 0, Math.min(ZEROED_PREFIX_BYTES, fileBytes));
            file.force(true);
        }
        RetryingFileOps.move(spare, files.precreated(number));
        files.force();
    }

    /** Deletes the pooled files. */
    @Override
    public void close() throws IOException {
        for (Path spare = kept.poll(); spare != null; spare = kept.poll()) {
            RetryingFileOps.delete(spare);
        }
    }
}
