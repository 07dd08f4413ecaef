package io.latchkey.cli.support;

import java.util.ArrayList;
import java.util.List;

/** The ways in which a text is split into JVM options. */
enum JvmOptionSyntax {
    /** A variable that a POSIX shell expands. Quotes are ordinary characters. */
    SHELL(""),
    /** A variable that cmd expands. */
    WINDOWS("\""),
    /** A variable or options file that the JVM reads. */
    VARIABLE("\"'"),
    /** An {@code @file}, which also has comments, and escapes within quotes. */
    ARGUMENT_FILE("\"'");

    private final String quotes;

    JvmOptionSyntax(String quotes) {
        this.quotes = quotes;
    }

    List<String> split(String text) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        char quote = 0;
        int next = 0;
        while (next < text.length()) {
            char c = text.charAt(next++);
            if (this == ARGUMENT_FILE && quote == 0 && c == '#') {
                int lineEnd = text.indexOf('\n', next);
                next = lineEnd < 0 ? text.length() : lineEnd;
            } else if (this == ARGUMENT_FILE && quote != 0 && c == '\\' && next < text.length()) {
                next = unescape(text, next, word);
            } else if (quote == 0 && quotes.indexOf(c) >= 0) {
                quote = c;
            } else if (c == quote) {
                quote = 0;
            } else if (quote != 0 || !Character.isWhitespace(c)) {
                word.append(c);
            } else if (!word.isEmpty()) {
                words.add(word.toString());
                word.setLength(0);
            }
        }
        if (!word.isEmpty()) {
            words.add(word.toString());
        }
        return words;
    }

    /** Returns the position after the escape. An escaped line break continues after the next line's indentation. */
    private static int unescape(String text, int position, StringBuilder word) {
        char c = text.charAt(position);
        if (c == '\n' || c == '\r') {
            return text.length() - text.substring(position).stripLeading().length();
        }
        int control = "nrtf".indexOf(c);
        word.append(control < 0 ? c : "\n\r\t\f".charAt(control));
        return position + 1;
    }

    /** Returns the option as one word of an {@link #ARGUMENT_FILE}. */
    static String quote(String option) {
        if (option.matches("[^\\s\"'#]+")) {
            return option;
        }
        return '"'
                + option.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }
}
