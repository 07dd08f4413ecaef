package io.latchkey.client;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A size in bytes, written as {@code 512}, {@code 64KB}, {@code 10MB} or {@code 2GB}. As in Spring Boot and JVM flags,
 * one KB is 1,024 bytes; {@code KiB} is equivalent.
 *
 * @param bytes the size, which must not be negative
 */
public record ByteSize(long bytes) implements Comparable<ByteSize> {
    private static final Pattern FORM = Pattern.compile("(\\d{1,19})\\s*(?:([KMGT]?)I?B?)", Pattern.CASE_INSENSITIVE);
    private static final List<String> UNITS = List.of("", "K", "M", "G", "T");
    private static final int BITS = 10;

    public ByteSize {
        if (bytes < 0) {
            throw new IllegalArgumentException("a size must not be negative, but is " + bytes + " bytes");
        }
    }

    /**
     * Parses a size.
     *
     * @throws IllegalArgumentException if the text is not a size, or exceeds 2^63 - 1 bytes
     */
    public static ByteSize of(String text) {
        Matcher size = FORM.matcher(text.strip());
        if (!size.matches()) {
            throw new IllegalArgumentException("a size must have a form such as 64KB, 10MB or 2GB");
        }
        long unit = 1L << (BITS * UNITS.indexOf(size.group(2).toUpperCase(Locale.ROOT)));
        try {
            return new ByteSize(Math.multiplyExact(Long.parseLong(size.group(1)), unit));
        } catch (ArithmeticException | NumberFormatException e) {
            throw new IllegalArgumentException("a size must not exceed 2^63 - 1 bytes", e);
        }
    }

    @Override
    public int compareTo(ByteSize other) {
        return Long.compare(bytes, other.bytes);
    }

    /** Returns the size in the largest exact unit, such as {@code 10MB}, in a form that {@link #of} accepts. */
    @Override
    public String toString() {
        int unit = bytes == 0 ? 0 : Math.min(UNITS.size() - 1, Long.numberOfTrailingZeros(bytes) / BITS);
        return (bytes >> (BITS * unit)) + UNITS.get(unit) + "B";
    }
}
