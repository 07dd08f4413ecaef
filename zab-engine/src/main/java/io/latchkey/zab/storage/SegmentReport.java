package io.latchkey.zab.storage;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A diagnostic summary of one journal segment.
 *
 * @param records the number of intact records from the start
 * @param counted how many of them are part of the history; the rest are a tail truncated at startup
 * @param bytes the size of the counted records, including Chronicle's overhead
 * @param base the last zxid before the segment
 * @param last the last zxid after the counted records
 * @param problem a description of the problem, or null
 */
public record SegmentReport(
        Path file,
        int records,
        int counted,
        long bytes,
        long base,
        long last,
        @Nullable String problem) {}
