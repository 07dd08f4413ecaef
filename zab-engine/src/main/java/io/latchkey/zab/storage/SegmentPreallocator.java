package io.latchkey.zab.storage;

import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preallocates one segment file before it is needed, by reusing a spare or durably zero-filling a new one. The log
 * thread does this incrementally, so that no commit waits behind a burst of writes or a long fsync. The work completes
 * by the time the active segment is half full.
 */
final class SegmentPreallocator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentPreallocator.class);

    /** The size of one write. Writing on every append would add a tenth to its latency. */
    private static final long PIECE_BYTES = 1 << 16;

    /** The file is fsynced after this many bytes, to keep each fsync short. */
    private static final long STEP_BYTES = 1 << 20;

    private final SegmentFiles files;
    private final SegmentPool spares;
    final int number;
    private final long fileBytes;
    private final ZeroFiller zeros = new ZeroFiller();
    private @Nullable FileChannel file;
    private long filled;
    private long forced;
    private boolean ready;
    private boolean postponed;

    /** Prepares a segment of the given size. An existing file is used as is. */
    SegmentPreallocator(SegmentFiles files, SegmentPool spares, int number, long fileBytes) {
        this.files = files;
        this.spares = spares;
        this.number = number;
        this.fileBytes = fileBytes;
        this.ready = Files.exists(files.precreated(number));
    }

    /**
     * Does the share of the work that is due when {@code used} of the active segment's {@code usable} bytes are
     * written. A full disk is not yet a failure, because space may be freed before the segment is needed.
     *
     * @throws IOException on any other disk error
     */
    void advance(long used, long usable) throws IOException {
        if (!isDue(used, usable)) {
            return;
        }
        try {
            if (spares.isEmpty()) {
                fillTo(due(used, usable));
            } else {
                spares.prepare(number);
                ready = true;
                close();
            }
        } catch (IOException e) {
            if (!isDiskFull()) {
                throw new IOException("cannot preallocate journal segment " + number + ": " + e.getMessage(), e);
            }
            postponed = true;
            LOG.warn(
                    "cannot preallocate journal segment {} ({}); the server will stop when the current segment is full."
                            + " Free space on the disk of {}",
                    number,
                    e.getMessage(),
                    files.directory);
            discard(e);
        }
    }

    /** Returns whether {@link #advance} would write. */
    boolean isDue(long used, long usable) {
        if (ready || postponed) {
            return false;
        }
        long due = due(used, usable);
        // Create the file with the first record, because it proves that the previous segment exists.
        return filled == 0 || due - filled >= PIECE_BYTES || due == fileBytes;
    }

    private long due(long used, long usable) {
        return used >= usable / 2 ? fileBytes : Math.min(fileBytes, 2 * fileBytes * used / usable);
    }

    /**
     * Blocks until the file is ready.
     *
     * @throws IOException if it cannot be written
     */
    void finish() throws IOException {
        if (ready) {
            return;
        }
        try {
            fillTo(fileBytes);
        } catch (IOException e) {
            boolean full = isDiskFull();
            discard(e);
            if (!full) {
                throw new IOException("cannot preallocate journal segment " + number + ": " + e.getMessage(), e);
            }
            throw new DiskFullException(
                    "cannot preallocate journal segment " + number + " of " + fileBytes + " bytes in " + files.directory
                            + " (" + e.getMessage() + "); free disk space and restart the server",
                    e);
        }
    }

    /**
     * Extends the finished file to at least this size. A crash cannot leave a partly extended file in use, because
     * startup deletes all preallocated files.
     */
    void enlargeTo(long bytes) throws IOException {
        if (bytes <= fileBytes) {
            return;
        }
        try (FileChannel channel = FileChannel.open(files.precreated(number), StandardOpenOption.WRITE)) {
            zeros.fill(channel, channel.size(), bytes);
            channel.force(true);
        }
    }

    private void fillTo(long bytes) throws IOException {
        if (bytes > filled) {
            FileChannel channel = channel();
            zeros.fill(channel, filled, bytes);
            filled = bytes;
            if (filled - forced >= STEP_BYTES || filled == fileBytes) {
                channel.force(false);
                forced = filled;
            }
            if (filled == fileBytes) {
                channel.force(true);
                release();
                RetryingFileOps.move(zero(), files.precreated(number));
                files.force();
                ready = true;
            }
        }
    }

    /** Checks the free space, because the exception's message is platform-specific and localized. */
    private boolean isDiskFull() throws IOException {
        return DiskStorage.freeBytes(files.directory) < fileBytes;
    }

    private FileChannel channel() throws IOException {
        FileChannel channel = file;
        if (channel == null) {
            channel = FileChannel.open(
                    zero(), StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
            file = channel;
            filled = 0;
            forced = 0;
        }
        return channel;
    }

    private Path zero() {
        return files.zero(number);
    }

    /** Frees the space for other users of the disk. */
    private void discard(IOException cause) {
        try {
            close();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Deletes any incomplete file. */
    @Override
    public void close() throws IOException {
        if (file != null) {
            release();
            RetryingFileOps.delete(zero());
        }
    }

    private void release() throws IOException {
        FileChannel channel = file;
        file = null;
        if (channel != null) {
            channel.close();
        }
    }
}
