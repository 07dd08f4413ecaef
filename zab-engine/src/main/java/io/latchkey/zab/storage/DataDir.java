package io.latchkey.zab.storage;

import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A directory that this server holds exclusively while it is open. The operating system releases the lock when the
 * process exits for any reason, so a leftover lock file is harmless.
 */
final class DataDir implements AutoCloseable {
    private static final String LOCK_FILE = "latchkey.lock";
    private static final String OWNER_FILE = "latchkey.pid";

    private final Path path;
    private final FileChannel lockFile;

    private DataDir(Path path, FileChannel lockFile) {
        this.path = path;
        this.lockFile = lockFile;
    }

    /** @throws IOException if the directory cannot be created, is not writable or is in use */
    static DataDir open(Path path) throws IOException {
        Directories.create(path);
        // Detect use by this process without opening the lock file: on POSIX, closing any descriptor for it would
        // release the existing lock.
        if (currentProcess().equals(owner(path))) {
            throw inUse(path);
        }
        FileChannel file =
                FileChannel.open(path.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (tryLock(file) == null) {
                throw inUse(path);
            }
            writeOwner(path.resolve(OWNER_FILE));
            return new DataDir(path, file);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    private static void writeOwner(Path file) throws IOException {
        try {
            Files.writeString(file, currentProcess());
        } catch (IOException e) {
            throw new IOException(
                    "cannot write " + file + " (" + e.getMessage() + "); free disk space and restart the server", e);
        }
    }

    /** Returns a subdirectory, creating it if necessary. */
    Path child(String name) throws IOException {
        Path child = path.resolve(name);
        Directories.create(child);
        return child;
    }

    @Override
    public void close() throws IOException {
        if (lockFile.isOpen()) {
            RetryingFileOps.delete(path.resolve(OWNER_FILE));
            lockFile.close();
        }
    }

    private static @Nullable FileLock tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock();
        } catch (OverlappingFileLockException e) {
            // Another thread of this process acquired it first.
            return null;
        }
    }

    private static IOException inUse(Path path) throws IOException {
        String owner = owner(path);
        return new IOException("the data directory " + path.toAbsolutePath() + " is in use by process "
                + (owner.isEmpty() ? "(unknown)" : owner.split(" ", 2)[0])
                + "; stop that server or use a different directory");
    }

    /** Returns the id of the process that is using the directory, without locking or modifying anything. */
    static Optional<String> owningProcess(Path path) throws IOException {
        String owner = owner(path);
        return owner.isEmpty()
                ? Optional.empty()
                : ProcessHandle.of(Long.parseLong(owner.split(" ", 2)[0]))
                        .filter(process -> owner.equals(identity(process)))
                        .map(process -> Long.toString(process.pid()));
    }

    /** Returns the process id and start time. The id alone can be reused, and always is in a container. */
    private static String currentProcess() {
        return identity(ProcessHandle.current());
    }

    private static String identity(ProcessHandle process) {
        return process.pid() + " " + process.info().startInstant().orElse(Instant.EPOCH);
    }

    private static String owner(Path path) throws IOException {
        try {
            return Files.readString(path.resolve(OWNER_FILE)).strip();
        } catch (NoSuchFileException e) {
            return "";
        }
    }
}
