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
 * Prepares one segment file before it is needed: a spare one, or a new one that is all zeros and durable. It has no
 * thread: the log thread does a little of it now and then, so that neither a burst of writes nor a long sync stands
 * before a commit, and the work is done when the segment in use is half full.
 */
final class SegmentPreallocator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentPreallocator.class);

    /** So much is written at once: to do it for each append would cost each of them a tenth of its time. */
    private static final long PIECE_BYTES = 1 << 16;

    /** After so much the file is forced, so that no force has much to do. */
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

    /** A segment of that length; one that is there already is taken as it is. */
    SegmentPreallocator(SegmentFiles files, SegmentPool spares, int number, long fileBytes) {
        this.files = files;
        this.spares = spares;
        this.number = number;
        this.fileBytes = fileBytes;
        this.ready = Files.exists(files.precreated(number));
    }

    /**
     * Does the share of the work that is due when {@code used} of the {@code usable} bytes in use are taken. A disk
     * that is full is no failure yet: space may come back before the segment is needed.
     *
     * @throws IOException if the disk fails in another way
     */
    void keepUp(long used, long usable) throws IOException {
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
            if (!isFull()) {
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

    /** Whether {@link #keepUp} would have to write. */
    boolean isDue(long used, long usable) {
        if (ready || postponed) {
            return false;
        }
        long due = due(used, usable);
        // the file itself is there from the first record on: it is the proof that there is a segment before it
        return filled == 0 || due - filled >= PIECE_BYTES || due == fileBytes;
    }

    private long due(long used, long usable) {
        return used >= usable / 2 ? fileBytes : Math.min(fileBytes, 2 * fileBytes * used / usable);
    }

    /**
     * Returns when the file is ready.
     *
     * @throws IOException if it cannot be written, with what to do
     */
    void finish() throws IOException {
        if (ready) {
            return;
        }
        try {
            fillTo(fileBytes);
        } catch (IOException e) {
            boolean full = isFull();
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

    /** By what is left: the reason of the exception is the system's, in the language of the system. */
    private boolean isFull() throws IOException {
        return DiskStorage.free(files.directory) < fileBytes;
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

    /** Gives the space back, so that others on the disk can go on. */
    private void discard(IOException cause) {
        try {
            close();
        } catch (IOException e) {
            cause.addSuppressed(e);
        }
    }

    /** Leaves nothing half done. */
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
