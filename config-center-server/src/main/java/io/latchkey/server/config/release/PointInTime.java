package io.latchkey.server.config.release;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/** A point in a namespace's history, identified by a release, a transaction or a time. */
public sealed interface PointInTime {
    /** Immediately after the release. */
    record AtRelease(int number) implements PointInTime {}

    /** Immediately after the transaction. */
    record AtZxid(long zxid) implements PointInTime {}

    /** At the given time on the leader's clock. */
    record AtTime(long timeMs) implements PointInTime {}

    Pattern NUMBER = Pattern.compile("\\d{1,19}");

    /**
     * Parses a release number, a zxid (any number of at least 2^32), or an ISO 8601 time with an offset.
     *
     * @throws IllegalArgumentException if the text is none of these; the message describes the accepted forms
     */
    static PointInTime parse(String text) {
        try {
            if (NUMBER.matcher(text).matches()) {
                long number = Long.parseLong(text);
                return number > Integer.MAX_VALUE ? new AtZxid(number) : new AtRelease((int) number);
            }
            return new AtTime(Instant.from(DateTimeFormatter.ISO_OFFSET_DATE_TIME.parse(text))
                    .toEpochMilli());
        } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' must be a release number, a zxid, or a time such as 2026-11-27T18:30:00Z or"
                            + " 2026-11-27T19:30:00+01:00",
                    e);
        }
    }
}
