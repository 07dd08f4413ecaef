package io.latchkey.server.config.split;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.common.NotTextException;
import io.latchkey.server.common.TextFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of a file that is split into keys or joined from them. */
final class FileText {
    /** A no-break or full-width space in indentation or after a separator, as in text copied from a web page. */
    private static final Pattern UNICODE_SPACE = Pattern.compile("(?m)(?:^ *+-?|:)([\\p{Zs}&&[^ ]])");

    /** A builder can have twice the capacity that it needs, and is copied when it grows or becomes a string. */
    static final int OUTPUT_COPIES = 4;

    private static final int ESCAPE_LENGTH = 6;

    private FileText() {}

    /** Charges a text that is about to be written. Characters above {@code plainMax} and control characters are escaped. */
    static void chargeOutput(String text, char plainMax) {
        long escapes = text.chars()
                .filter(c -> c > plainMax || c == 0x2028 || c == 0x2029 || (Character.isISOControl(c) && c != '\n'))
                .count();
        ExpansionBudget.charge(OUTPUT_COPIES * (ExpansionBudget.bytes(text) + ESCAPE_LENGTH * escapes));
    }

    /** Returns the text without a byte-order mark, and with line feeds as its line endings. */
    static String decode(byte[] content) throws ConversionException {
        ExpansionBudget.charge(2L * content.length); // The text, and its bytes for the parser.
        try {
            return TextFile.decode(content).replace("\r\n", "\n").replace('\r', '\n');
        } catch (NotTextException e) {
            throw new ConversionException(e.line(), e.reason());
        }
    }

    /** Returns advice to append to a syntax error, because parsers do not name this invisible cause; or nothing. */
    static String spaceHint(String text) {
        Matcher space = UNICODE_SPACE.matcher(text);
        return space.find()
                ? "; replace U+%04X on line %d with an ordinary space"
                        .formatted(space.group(1).codePointAt(0), 1 + lineFeeds(text.substring(0, space.end())))
                : "";
    }

    static int lineFeeds(String text) {
        return (int) text.chars().filter(c -> c == '\n').count();
    }
}
