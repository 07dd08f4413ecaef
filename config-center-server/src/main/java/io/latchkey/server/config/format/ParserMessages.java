package io.latchkey.server.config.format;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rewords the errors of parser libraries, which quote the input and so can copy a secret to a job log. Only known text
 * passes, so an unknown or translated message loses its detail instead of revealing a value.
 */
final class ParserMessages {
    private static final String UNKNOWN = "syntax error";
    private static final String NO_VALUE = "expected a value; a string must be in double quotes";
    private static final String BAD_ESCAPE = "invalid escape sequence; write a backslash as \\\\";
    private static final String UNCLOSED = "unexpected end of the document; check for an unclosed quote or bracket";
    private static final String BAD_TAG = "unknown or malformed tag; quote a value that starts with !";

    /** Matches the start of a message as far as it quotes nothing but a limit or the name of a property. */
    private static final Pattern VERBATIM = Pattern.compile(String.join(
            "|",
            "Duplicate field '.{0,200}'$",
            "(?:Document nesting depth|Number value length|Name length) \\(\\d+\\) exceeds the maximum allowed \\(\\d+(?=[,)])",
            "(?:mapping values|mapping keys|sequence entries) are not allowed here",
            "could not find expected ':'",
            "expected ',' or '[]}]'",
            "expected the node content",
            "Unknown token|Duplicate key|Table redefined|Illegal control character|Number out of bounds",
            "(?:Newline|Comment|Trailing comma) not permitted",
            "Zero-prefixed ints are not valid",
            "Path into existing non-(?:object|array) value"));

    /** A fragment of a message, and the reason to report instead. The first match applies. */
    private static final List<Map.Entry<String, String>> REWORDED = List.of(
            // JSON
            Map.entry("non-standard) comment", "comments are not allowed in JSON"),
            Map.entry("Unexpected end-of-input", UNCLOSED),
            Map.entry("double-quote to start field name", "expected a name in double quotes"),
            Map.entry("colon to separate", "expected ':'"),
            Map.entry("comma to separate", "expected ',' or a closing bracket"),
            Map.entry("Unexpected close marker", "unexpected closing bracket"),
            Map.entry("Unrecognized token", NO_VALUE),
            Map.entry("expected a valid value", NO_VALUE),
            Map.entry("expected a value", NO_VALUE),
            Map.entry("numeric value", "invalid number"),
            Map.entry("Illegal unquoted character", "a line break or control character in a string must be escaped"),
            Map.entry("character escape", BAD_ESCAPE),
            // YAML
            Map.entry("(TAB)", "a tab is not allowed here; replace it with spaces"),
            Map.entry("cannot start any token", "a value that starts with this character must be quoted"),
            Map.entry("expected <block end>", "unexpected content; check the indentation and the quotes"),
            Map.entry("unexpected end of stream", UNCLOSED),
            Map.entry("unexpected document separator", UNCLOSED),
            Map.entry("chomping or indentation indicators", "a value that starts with | or > must be quoted"),
            Map.entry("escape character", BAD_ESCAPE),
            Map.entry("escape sequence", BAD_ESCAPE),
            Map.entry("tag handle", BAD_TAG),
            // TOML
            Map.entry("Premature end of file", UNCLOSED),
            Map.entry("More data after value", "unexpected content after the value"),
            // XML
            Map.entry("matching end-tag", "the end tag does not match the open element"),
            Map.entry("start and end within the same entity", "unexpected end of the document; close every element"),
            Map.entry("entity", "invalid entity reference; write & as &amp;"),
            Map.entry("must not contain the '<' character", "an attribute value must not contain <; write &lt;"),
            Map.entry("Open quote is expected", "an attribute value must be quoted"),
            Map.entry("not allowed in prolog", "unexpected content before the root element"),
            Map.entry("following the root element", "unexpected content after the root element"),
            Map.entry("byte UTF-8 sequence", "invalid UTF-8; save the text as UTF-8, or declare its encoding"));

    private ParserMessages() {}

    /** Returns the reason for an error, without any part of a value. */
    static String reason(@Nullable String message) {
        String text = String.valueOf(message);
        Matcher verbatim = VERBATIM.matcher(text);
        if (verbatim.lookingAt()) {
            return verbatim.group().replace("allowed (", "of ");
        }
        return REWORDED.stream()
                .filter(each -> text.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(UNKNOWN);
    }
}
