package io.latchkey.server.config.format;

import io.latchkey.server.common.ExpansionBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the unquoted scalars of valid YAML that do not mean what they look like. A warning never quotes a value. */
public final class YamlAmbiguityCheck {
    /** Words that mean the same in every version of YAML. */
    private static final Pattern UNAMBIGUOUS = Pattern.compile("(?i)true|false|[-+]?\\.inf|\\.nan");

    private static final String FALSE_SPACE = "[\\p{Zs}\\u200b\\u2060\\ufeff&&[^ ]]";

    /** A character that looks like a space where YAML would take a space for syntax, as in text from a web page. */
    private static final Pattern MISTYPED_SPACE = Pattern.compile("(?<=^|^-|:)%1$s|%1$s(?=$|#)".formatted(FALSE_SPACE));

    /** A name and the full-width colon of an input method. Only at the start of a line does it look like a key. */
    private static final Pattern MISTYPED_COLON = Pattern.compile("(?<=^[\\w.-]{1,100})\\uff1a");

    private static final int WARNINGS_MAX = 1_000;

    private final boolean withConversions;
    private final List<SyntaxFault> found = new ArrayList<>();
    private int previousLine;

    private YamlAmbiguityCheck(boolean withConversions) {
        this.withConversions = withConversions;
    }

    /**
     * Returns the mistyped separators, and the words and numbers that Spring converts while other readers keep the text,
     * in file order. After {@value #WARNINGS_MAX} of them, one more warning reports that the list is incomplete.
     */
    public static List<SyntaxFault> differences(String text) {
        return new YamlAmbiguityCheck(true).check(text);
    }

    /** Returns only the mistyped separators, which merge a key with its value or move it to another level. */
    public static List<SyntaxFault> mistypedSeparators(String text) {
        return new YamlAmbiguityCheck(false).check(text);
    }

    private List<SyntaxFault> check(String text) {
        try {
            ExpansionBudget.temporary(() -> YamlParser.parse(text, this::add));
            return found;
        } catch (MalformedValueException e) {
            return List.of(); // The syntax check reports this.
        }
    }

    private void add(YamlNode scalar, int line, int column) {
        String reason = found.size() > WARNINGS_MAX ? null : reason(scalar, line > previousLine);
        previousLine = line;
        if (reason != null) {
            found.add(SyntaxFault.at(
                    line,
                    column,
                    found.size() < WARNINGS_MAX ? reason : "this and later ambiguous values are not listed"));
        }
    }

    private @Nullable String reason(YamlNode scalar, boolean startsLine) {
        String written = scalar.literal();
        Object value = scalar.value();
        Matcher mistyped = MISTYPED_SPACE.matcher(written);
        if (mistyped.find()
                || (startsLine && mistyped.usePattern(MISTYPED_COLON).find(0))) {
            int character = mistyped.group().charAt(0);
            return "this is one string that includes U+%04X (%s); type the ASCII character instead, or quote the string"
                    .formatted(character, Character.getName(character));
        } else if (!withConversions
                || value == null
                || value.toString().equals(written)
                || UNAMBIGUOUS.matcher(written).matches()) {
            return null;
        }
        return "this unquoted value is " + (value instanceof Boolean ? "a boolean" : "a number")
                + " for Spring and other YAML 1.1 readers, but the Java client keeps the text; quote it, or write "
                + (value instanceof Boolean ? "true or false" : "the number in plain decimal form");
    }
}
