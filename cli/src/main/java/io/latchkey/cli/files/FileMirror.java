package io.latchkey.cli.files;

import io.latchkey.cli.support.OwnerOnlyFiles;
import io.latchkey.client.internal.config.SharedMap;
import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * One file that mirrors one key. Several can share a directory, which need not be writable if the file is.
 */
final class FileMirror implements MirroredFiles {
    private final Path file;
    private final String key;
    final GrayUndo undo;

    /** @param key the key within the values */
    FileMirror(Path file, String key, GrayUndo undo) {
        this.undo = undo;
        this.file = file;
        this.key = key;
    }

    Path file() {
        return file;
    }

    String key() {
        return key;
    }

    @Override
    public boolean isEmpty() {
        return !Files.exists(file);
    }

    @Override
    public List<String> keys() {
        return isEmpty() ? List.of() : List.of(key);
    }

    @Override
    public Path stage(Path directory, SharedMap<String, FileContent> values) throws IOException {
        Path staged = directory.resolve(file.getFileName());
        FileContent value = values.get(key);
        if (value != null) {
            StagingDirectory.write(staged, value, staged);
        }
        return staged;
    }

    @Override
    public boolean isResumed() {
        return false;
    }

    /** Leaves the file unchanged if the key is absent, unless a gray release has created it. */
    @Override
    public List<String> update(SharedMap<String, FileContent> values) throws IOException {
        FileContent value = values.get(key);
        if (value == null && undo.wasAbsent()) {
            List<String> deleted = isEmpty() ? List.of() : List.of(file.toString());
            RetryingFileOps.delete(file);

            return deleted;
        } else if (value == null) {
            return List.of();
        } else if (Files.isRegularFile(file) && Arrays.equals(Files.readAllBytes(file), value.bytes())) {
            if (value.isSecret()) {
                OwnerOnlyFiles.restrict(file);
            }
            return List.of();
        }
        Path there = Files.exists(file) ? file.toRealPath() : file; // Preserve a link to the file.
        Path fresh = there.resolveSibling("." + there.getFileName() + ".latchkey-new");
        try {
            RetryingFileOps.delete(fresh);
            StagingDirectory.write(fresh, value, there);
            RetryingFileOps.move(fresh, there);
        } catch (FileSystemException e) {
            try {
                StagingDirectory.overwrite(there, value, e);
            } finally {
                RetryingFileOps.delete(fresh);
            }
        }
        return List.of(file.toString());
    }
}
