package io.latchkey.cli.files;

import io.latchkey.zab.platform.RetryingFileOps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a single file contained before a gray release. The file of an absent key is left unchanged, so it would otherwise
 * keep the value of a gray release that has ended. A record next to the file lets the next process undo the release after
 * a crash: it is empty if the file did not exist, and otherwise has one zero byte and the content. Not thread-safe.
 */
final class GrayUndo {
    private final Path file;
    private final Path record;
    private final Consumer<String> notes;

    /** The content of the record, or null once the key has a published value. */
    private byte @Nullable [] saved;

    private boolean recorded;

    GrayUndo(Path file, Consumer<String> notes) throws IOException {
        this.file = file;
        this.record = file.resolveSibling(".." + file.getFileName() + ".before-gray");
        this.notes = notes;
        this.recorded = Files.exists(record);
        this.saved = recorded ? Files.readAllBytes(record) : null;
    }

    /** Returns whether the file may have a gray value. */
    boolean isPending() {
        return recorded;
    }

    /** Returns whether a gray release has created the file. */
    boolean wasAbsent() {
        return saved != null && saved.length == 0;
    }

    /** Returns the content to restore, or null if there is none. */
    byte @Nullable [] content() {
        return saved == null || saved.length == 0 ? null : Arrays.copyOfRange(saved, 1, saved.length);
    }

    /** Must precede the write of a gray value. */
    void begin() throws IOException {
        if (recorded) {
            return;
        }
        byte[] bytes = new byte[0];
        if (Files.exists(file)) {
            byte[] content = Files.readAllBytes(file);
            bytes = new byte[content.length + 1];
            System.arraycopy(content, 0, bytes, 1, content.length);
        }
        if (Files.isWritable(record.resolveSibling("."))) {
            Path fresh = record.resolveSibling(record.getFileName() + ".new");
            RetryingFileOps.delete(fresh);
            StagingDirectory.write(fresh, new FileContent(bytes, true), fresh); // The content may be decrypted.
            RetryingFileOps.move(fresh, record);
        } else {
            notes.accept("the directory of " + file
                    + " is not writable, so after a crash only a published value replaces the gray one");
        }
        saved = bytes;
        recorded = true;
    }

    /** Follows the write that has removed the gray value. */
    void end(boolean published) throws IOException {
        if (recorded) {
            RetryingFileOps.delete(record);
        }
        recorded = false;
        if (published || wasAbsent()) {
            saved = null;
        }
    }
}
