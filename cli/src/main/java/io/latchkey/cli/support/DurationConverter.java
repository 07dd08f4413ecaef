package io.latchkey.cli.support;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration such as {@code 250ms}, {@code 30s}, {@code 5m}, {@code 1h} or {@code 7d}. */
public final class DurationConverter implements ITypeConverter<Duration> {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,9})(ms|s|m|h|d)");
    private static final Map<String, Long> MILLIS =
            Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    @Override
    public Duration convert(String text) {
        Matcher parts = TEXT.matcher(text.strip());
        if (parts.matches()) {
            return Duration.ofMillis(Long.parseLong(parts.group(1)) * MILLIS.getOrDefault(parts.group(2), 1L));
        }
        try {
            return Duration.parse(text);
        } catch (DateTimeParseException e) {
            String what = text.matches("\\d+") ? "' has no unit" : "' is not a duration";
            throw new TypeConversionException("'" + text + what + "; use a form such as 250ms, 30s, 5m, 1h or 7d");
        }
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
