package io.latchkey.zab.storage;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A diagnostic summary of one snapshot file.
 *
 * @param problem a description of the problem, or null if the checksum is valid
 */
public record SnapshotReport(
        Path file, long zxid, long bytes, @Nullable String problem) {}
