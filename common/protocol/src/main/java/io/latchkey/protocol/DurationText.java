package io.latchkey.protocol;

import java.time.DateTimeException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a duration such as {@code 250ms}, {@code 30s}, {@code 5m}, {@code 1h}, {@code 7d} or {@code PT1M30S}. */
public final class DurationText {
    private static final Pattern SIMPLE = Pattern.compile("\\s*(\\d{1,15})\\s*(ms|s|m|h|d)\\s*");

    /** The JDK accepts more than the clients in other languages do, such as signs. */
    private static final Pattern ISO = Pattern.compile("(?i)\\s*P[0-9DTHM]*(\\d(\\.\\d{1,9})?S)?\\s*");

    private DurationText() {}

    /** Returns null if the text is not a duration, or if the duration is too long to represent. */
    public static @Nullable Duration parse(String text) {
        Matcher simple = SIMPLE.matcher(text);
        try {
            if (!simple.matches()) {
                return ISO.matcher(text).matches() ? Duration.parse(text.strip()) : null;
            }
            long amount = Long.parseLong(simple.group(1));
            return switch (simple.group(2)) {
                case "ms" -> Duration.ofMillis(amount);
                case "s" -> Duration.ofSeconds(amount);
                case "m" -> Duration.ofMinutes(amount);
                case "h" -> Duration.ofHours(amount);
                default -> Duration.ofDays(amount);
            };
        } catch (ArithmeticException | DateTimeException e) {
            return null;
        }
    }
}
