package io.latchkey.protocol;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The part of a queue entry's name that lists the entries held by the waiting thread, by their creation zxids in
 * hexadecimal: {@code _c_UUID-holds100000007.10000000a-lock-0000000042}. A client adds it only to a blocking wait
 * without a timeout. It lets servers distinguish a certain deadlock from a possible one; servers and clients that do
 * not support it treat it as part of the opaque prefix.
 */
public final class HeldLocksMarker {
    /** The maximum number of entries in one mark. */
    public static final int ENTRIES_MAX = 8;

    private static final String PREFIX = "holds";
    private static final Pattern MARK =
            Pattern.compile("-" + PREFIX + "([0-9a-f]{1,16}(?:\\.[0-9a-f]{1,16}){0," + (ENTRIES_MAX - 1) + "})-");

    private HeldLocksMarker() {}

    /** Returns the mark for at most {@link #ENTRIES_MAX} entries, or an empty string for none. */
    public static String of(List<Long> czxids) {
        return czxids.isEmpty()
                ? ""
                : czxids.stream().map(Long::toHexString).collect(Collectors.joining(".", PREFIX, "-"));
    }

    /** Returns the creation zxids in an entry's name, or an empty list if it has no mark. */
    public static List<Long> parse(String entryName) {
        Matcher mark = MARK.matcher(entryName);
        return mark.find()
                ? Arrays.stream(mark.group(1).split("\\.", -1))
                        .map(hex -> Long.parseUnsignedLong(hex, 16))
                        .toList()
                : List.of();
    }
}
