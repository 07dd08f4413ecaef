package io.latchkey.server.config.format;

/**
 * The first error in a value.
 *
 * @param line the 1-based line, or 0 if the location is given by {@code path}
 * @param column the 1-based column, in characters
 * @param path the location in the document, such as {@code pool/max}, or empty if it is given by {@code line}
 * @param message the error message
 */
public record SyntaxFault(int line, int column, String path, String message) {
    public static SyntaxFault at(int line, int column, String message) {
        return new SyntaxFault(Math.max(1, line), Math.max(1, column), "", message);
    }

    /** Creates a fault at a 0-based character index. */
    public static SyntaxFault at(String text, int index, String message) {
        int to = Math.min(index, text.length());
        int line = 1;
        int begin = 0;
        for (int feed = text.indexOf('\n'); feed >= 0 && feed < to; feed = text.indexOf('\n', begin)) {
            line++;
            begin = feed + 1;
        }
        return at(line, text.codePointCount(begin, to) + 1, message);
    }

    /** Describes the location. */
    public String location() {
        return line > 0 ? "line " + line + ", column " + column : path.isEmpty() ? "document root" : "at " + path;
    }
}
