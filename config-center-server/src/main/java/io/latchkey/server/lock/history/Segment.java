package io.latchkey.server.lock.history;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An append-only file of holds.
 *
 * @param bytes the length that was written
 * @param fromMs the earliest start of its holds
 * @param toMs the latest end of its holds
 */
record Segment(Tier tier, long number, int bytes, long fromMs, long toMs) {
    private static final Pattern NAME = Pattern.compile("(recent|sampled|lost)-(\\d{12})");

    static Segment empty(Tier tier, long number) {
        return new Segment(tier, number, 0, Long.MAX_VALUE, 0);
    }

    /** Returns an empty segment, or null if the name is not that of a segment. */
    static @Nullable Segment parse(String fileName) {
        Matcher name = NAME.matcher(fileName);
        return name.matches()
                ? empty(Tier.valueOf(name.group(1).toUpperCase(Locale.ROOT)), Long.parseLong(name.group(2)))
                : null;
    }

    String fileName() {
        return String.format(Locale.ROOT, "%s-%012d", tier.name().toLowerCase(Locale.ROOT), number);
    }

    boolean isSameFile(Segment other) {
        return tier == other.tier && number == other.number;
    }

    Segment plus(int moreBytes, long earliestMs, long latestMs) {
        return new Segment(tier, number, bytes + moreBytes, Math.min(fromMs, earliestMs), Math.max(toMs, latestMs));
    }
}
