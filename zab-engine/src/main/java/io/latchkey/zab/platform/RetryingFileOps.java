package io.latchkey.zab.platform;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Renames and deletes files that other processes, such as virus scanners and backups, may have open. Retries for a few
 * seconds on platforms where that blocks the operation.
 */
public final class RetryingFileOps {
    private static final int TRIES = 60;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private RetryingFileOps() {}

    /** An operation that may fail while the file is open elsewhere. */
    interface FileOperation {
        void run() throws IOException;
    }

    /** Atomically renames a file or directory, replacing any existing target file. */
    public static void move(Path from, Path to) throws IOException {
        retry(
                Platform.of(from),
                from,
                () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
    }

    /** Deletes a file or empty directory if it exists. */
    public static void delete(Path path) throws IOException {
        retry(Platform.of(path), path, () -> Files.deleteIfExists(path));
    }

    static void retry(Platform platform, Path path, FileOperation step) throws IOException {
        for (int left = platform.locksOpenFiles() ? TRIES : 1; ; left--) {
            try {
                step.run();
                return;
            } catch (FileSystemException e) {
                boolean busy = e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
                if (!busy || !platform.locksOpenFiles()) {
                    throw e;
                } else if (left == 1) {
                    throw inUse(path, e);
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private static FileSystemException inUse(Path path, FileSystemException last) {
        String reason =
                last.getReason() == null ? "access denied" : last.getReason().strip();
        FileSystemException notified = new FileSystemException(
                path.toString(),
                last.getOtherFile(),
                reason
                        + "; close the program that has it open, or exclude this directory from virus scanners and backups");
        notified.initCause(last);
        return notified;
    }
}
