package io.latchkey.server.config.description;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rules for the text of a description: one line of limited length. An empty text means no description. */
public final class DescriptionText {
    /** In code points. */
    public static final int LENGTH_MAX = 1_024;

    /** Control characters, line separators and unpaired surrogates. */
    private static final String FORBIDDEN = "\\p{Cc}\\p{Zl}\\p{Zp}\\p{Cs}";

    private static final Pattern INVALID = Pattern.compile("[" + FORBIDDEN + "]");
    private static final Pattern GAP = Pattern.compile("[ " + FORBIDDEN + "]+");
    private static final String ELLIPSIS = "...";

    private DescriptionText() {}

    /** Returns the rule that the text violates, or null if it is valid. */
    public static @Nullable String validationError(String text) {
        if (length(text) > LENGTH_MAX) {
            return "must have at most " + LENGTH_MAX + " characters, but has " + length(text);
        }
        return INVALID.matcher(text).find() ? "must be one line without control characters" : null;
    }

    /** Joins the lines of imported text with spaces. */
    public static String oneLine(String text) {
        return (INVALID.matcher(text).find() ? GAP.matcher(text).replaceAll(" ") : text).strip();
    }

    /** Truncates a line that exceeds the limit. */
    public static String truncate(String line) {
        return length(line) <= LENGTH_MAX
                ? line
                : line.substring(0, line.offsetByCodePoints(0, LENGTH_MAX - ELLIPSIS.length())) + ELLIPSIS;
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }
}
