package io.latchkey.samples;

import java.time.Duration;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a number of seconds, up to one day. */
final class SecondsConverter implements ITypeConverter<Duration> {
    private static final Pattern TEXT = Pattern.compile("\\d{1,5}");
    private static final Duration LONGEST = Duration.ofDays(1);

    @Override
    public Duration convert(String text) {
        if (!TEXT.matcher(text).matches() || Long.parseLong(text) > LONGEST.toSeconds()) {
            throw new TypeConversionException(
                    "'" + text + "' must be a number of seconds from 0 to " + LONGEST.toSeconds());
        }
        return Duration.ofSeconds(Long.parseLong(text));
    }
}
