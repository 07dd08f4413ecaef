package io.latchkey.zab.storage;

import io.latchkey.zab.platform.DirectorySync;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** A server's snapshots, one per file. A file receives its final name only when it is complete and durable. */
final class SnapshotDir implements SnapshotStore {
    private static final String PREFIX = "snapshot-";
    private static final String WRITING = ".writing";
    private static final String RECEIVING = ".receiving";
    private static final String DAMAGED = ".damaged";
    private static final String NAME = PREFIX + "[0-9a-f]{16}";

    private final Path directory;
    /** Makes draft names unique, so that discarding one never deletes another's file. */
    private final AtomicLong drafts = new AtomicLong();

    private SnapshotDir(Path directory) {
        this.directory = directory;
    }

    /** Opens the directory and removes incomplete files left by a crash. */
    static SnapshotDir open(Path directory) throws IOException {
        for (Path entry : Directories.list(directory)) {
            if (entry.getFileName().toString().matches(NAME + "(" + WRITING + "|" + RECEIVING + "[0-9]+)")) {
                RetryingFileOps.delete(entry);
            }
        }
        return new SnapshotDir(directory);
    }

    @Override
    public void write(long zxid, Body body) throws IOException {
        Draft draft = new DraftFile(zxid, WRITING);
        try {
            draft.write(body);
            draft.publish();
        } catch (IOException | RuntimeException | Error e) {
            draft.discard();
            throw e;
        }
    }

    @Override
    public Draft draft(long zxid) {
        return new DraftFile(zxid, RECEIVING + drafts.incrementAndGet());
    }

    /** A draft whose file name marks it as incomplete. */
    private final class DraftFile implements Draft {
        private final long zxid;
        private final Path path;

        DraftFile(long zxid, String suffix) {
            this.zxid = zxid;
            path = file(zxid, suffix);
        }

        @Override
        public void write(Body body) throws IOException {
            SnapshotFile.write(path, zxid, body);
        }

        @Override
        public void publish() throws IOException {
            RetryingFileOps.move(path, file(zxid, ""));
            DirectorySync.force(directory);
        }

        @Override
        public void discard() throws IOException {
            RetryingFileOps.delete(path);
        }
    }

    @Override
    public List<Long> list() throws IOException {
        return List.copyOf(files().keySet());
    }

    @Override
    public <T> T read(long zxid, Reader<T> reader) throws IOException {
        return SnapshotFile.read(file(zxid, ""), zxid, reader);
    }

    /** @throws CorruptDataException naming file and damage if the snapshot is missing or not as it was written */
    void check(long zxid) throws IOException {
        SnapshotFile.check(file(zxid, ""), zxid);
    }

    /** Quarantines a corrupt snapshot for inspection, hiding it from {@link #list} and {@link #purge}. */
    Path quarantine(long zxid) throws IOException {
        Path quarantine = file(zxid, DAMAGED);
        RetryingFileOps.move(file(zxid, ""), quarantine);
        DirectorySync.force(directory);
        return quarantine;
    }

    @Override
    public void purge(int keep) throws IOException {
        NavigableMap<Long, Path> files = files();
        while (files.size() > keep) {
            RetryingFileOps.delete(files.pollFirstEntry().getValue());
        }
        DirectorySync.force(directory);
    }

    private NavigableMap<Long, Path> files() throws IOException {
        TreeMap<Long, Path> files = new TreeMap<>(Long::compareUnsigned);
        for (Path entry : Directories.list(directory)) {
            zxidOf(entry).ifPresent(zxid -> files.put(zxid, entry));
        }
        return files;
    }

    /** Parses the zxid from the name of a complete snapshot, or returns empty for any other name. */
    static Optional<Long> zxidOf(Path file) {
        String name = file.getFileName().toString();
        return name.matches(NAME)
                ? Optional.of(Long.parseUnsignedLong(name.substring(PREFIX.length()), 16))
                : Optional.empty();
    }

    private Path file(long zxid, String suffix) {
        return directory.resolve(String.format("%s%016x%s", PREFIX, zxid, suffix));
    }
}
