package io.latchkey.cli.files;

import io.latchkey.client.internal.config.SharedMap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Files that mirror keys. */
interface MirroredFiles {
    /** Returns whether nothing has been created yet. */
    boolean isEmpty();

    /** Returns the keys whose files exist, by their names under the source. */
    List<String> keys();

    /** Returns whether an update interrupted in an earlier process has now been completed. */
    boolean isResumed();

    /**
     * Updates the files to match the values. Repeating it with the same values restores files that were deleted.
     *
     * @return the changed paths
     */
    List<String> update(SharedMap<String, FileContent> values) throws IOException;

    /** Lets the next update restore deleted files, even if values have changed. */
    default void recheck() {}

    /** Writes the files for these values into an empty directory. Returns the staged file or directory. */
    Path stage(Path directory, SharedMap<String, FileContent> values) throws IOException;
}
