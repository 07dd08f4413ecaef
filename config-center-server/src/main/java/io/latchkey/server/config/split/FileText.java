package io.latchkey.server.config.split;

import io.latchkey.server.common.ExpansionBudget;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes a file. A wrong guess would corrupt values, so anything but UTF-8 requires a byte-order mark. */
final class FileText {
    private static final String BYTE_ORDER_MARK = "\uFEFF";
    /** The mark of UTF-32LE starts with that of UTF-16LE. */
    private static final List<Charset> MARKED = List.of(
            Charset.forName("UTF-32LE"),
            Charset.forName("UTF-32BE"),
            StandardCharsets.UTF_16LE,
            StandardCharsets.UTF_16BE);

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
        Charset charset = MARKED.stream()
                .filter(each -> startsWith(content, BYTE_ORDER_MARK.getBytes(each)))
                .findFirst()
                .orElse(StandardCharsets.UTF_8);
        ExpansionBudget.charge(2L * content.length); // The text, and its bytes for the parser.
        ByteBuffer bytes = ByteBuffer.wrap(content);
        CharBuffer chars = CharBuffer.allocate(content.length);
        boolean malformed = charset.newDecoder().decode(bytes, chars, true).isError();
        String text = chars.flip().toString().replace("\r\n", "\n").replace('\r', '\n');
        if (text.indexOf(0) >= 0) {
            throw new ConversionException(
                    1 + lineFeeds(text.substring(0, text.indexOf(0))),
                    "the file contains a NUL character, so it is binary or UTF-16 without a byte-order mark; save it as UTF-8");
        } else if (malformed) {
            throw new ConversionException(
                    1 + lineFeeds(text),
                    "invalid %s byte 0x%02x; convert the file from its encoding, such as ISO-8859-1 or GBK, to UTF-8"
                            .formatted(charset, bytes.get()));
        }
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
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

    private static boolean startsWith(byte[] content, byte[] start) {
        return content.length >= start.length && Arrays.equals(content, 0, start.length, start, 0, start.length);
    }
}
