package io.latchkey.cli.support;

import io.latchkey.protocol.DurationText;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration such as {@code 250ms}, {@code 30s}, {@code 5m}, {@code 1h} or {@code 7d}. */
public final class DurationConverter implements ITypeConverter<Duration> {
    /** Commands add durations to times in milliseconds, which must not overflow. */
    private static final Duration LONGEST = Duration.ofDays(999_999_999);

    @Override
    public Duration convert(String text) {
        Duration duration = DurationText.parse(text);
        if (duration == null) {
            String what = text.matches("\\d+") ? "' has no unit" : "' is not a duration";
            throw new TypeConversionException("'" + text + what + "; use a form such as 250ms, 30s, 5m, 1h or 7d");
        } else if (duration.compareTo(LONGEST) > 0) {
            throw new TypeConversionException(
                    "'" + text + "' is too long; a duration must not exceed " + LONGEST.toDays() + "d");
        }
        return duration;
    }

    /** Formats milliseconds in the two largest significant units. A negative value is treated as 0. */
    public static String format(long millis) {
        long seconds = Math.max(0, millis) / 1_000;
        if (seconds < 60) {
            return seconds + "s";
        } else if (seconds < 3_600) {
            return seconds / 60 + "m" + seconds % 60 + "s";
        }
        long hours = seconds / 3_600;
        return hours < 48 ? hours + "h" + seconds % 3_600 / 60 + "m" : hours / 24 + "d" + hours % 24 + "h";
    }
}
