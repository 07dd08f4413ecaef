package io.latchkey.cli.support;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A time on the command line, as the period that its precision implies: {@code 03:12} is a minute, and a date is a day.
 * The bounds are inclusive epoch milliseconds.
 */
public record PastTime(long firstMs, long lastMs) {
    private static final Pattern CLOCK = Pattern.compile("\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?");

    /** Converts an option's value, in the local time zone. */
    public static final class Converter implements ITypeConverter<PastTime> {
        @Override
        public PastTime convert(String text) {
            return parse(text, ZonedDateTime.now(ZoneId.systemDefault()));
        }
    }

    /** Parses an age, a date, a date and time, or a time of day, which means its latest occurrence. */
    static PastTime parse(String text, ZonedDateTime now) {
        String time = text.strip().replace(' ', 'T');
        try {
            Matcher clock = CLOCK.matcher(time);
            if (clock.find()) {
                long firstMs = moment(time, now).toInstant().toEpochMilli();
                return new PastTime(
                        firstMs, firstMs + (clock.group(1) == null ? 59_999 : clock.group(2) == null ? 999 : 0));
            } else if (time.matches("\\d+-.*")) {
                ZonedDateTime day = LocalDate.parse(time).atStartOfDay(now.getZone());
                return new PastTime(
                        day.toInstant().toEpochMilli(),
                        day.plusDays(1).toInstant().toEpochMilli() - 1);
            }
            long ms = Math.max(
                    0,
                    now.toInstant().toEpochMilli()
                            - new DurationConverter().convert(text).toMillis());
            return new PastTime(ms, ms);
        } catch (DateTimeParseException | TypeConversionException e) {
            throw new TypeConversionException("invalid time '" + text
                    + "'; use an age such as 2d or 30m, a date such as 2026-11-27, or '2026-11-27 18:30' or 18:30");
        }
    }

    private static ZonedDateTime moment(String time, ZonedDateTime now) {
        if (time.contains("T")) { // The local zone applies if the text has none.
            return DateTimeFormatter.ISO_DATE_TIME
                    .withZone(now.getZone())
                    .parse(time, Instant::from)
                    .atZone(now.getZone());
        }
        LocalTime clock = LocalTime.parse(time.charAt(1) == ':' ? "0" + time : time);
        return (now.with(clock).isAfter(now) ? now.minusDays(1) : now).with(clock);
    }
}
