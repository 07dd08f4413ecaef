package io.latchkey.server.config;

import io.vertx.core.json.JsonObject;

/**
 * A value that is not what its key says.
 *
 * @param doubtful whether it is, but may not be what people mean
 */
public record ValidationIssue(String key, ValueFormat format, SyntaxFault fault, boolean doubtful) {
    /** In one sentence. */
    public String sentence() {
        if (doubtful) {
            return "'" + key + "', " + fault.place() + ": " + fault.why();
        }
        boolean schema = fault.line() == 0;
        return "'" + key + "' " + (schema ? "does not match its schema: " : "is not valid " + format.title() + ": ")
                + fault.place() + ": " + fault.why();
    }

    /** For programs; {@code line} is 0 if the schema has found it. */
    public JsonObject json() {
        return new JsonObject()
                .put("key", key)
                .put("format", format.word())
                .put("line", fault.line())
                .put("column", fault.column())
                .put("path", fault.path())
                .put("message", sentence());
    }

    /**
     * The first place where a value is not what it should be.
     *
     * @param line from 1; 0 if the place is not a line but the {@code path}
     * @param column from 1, in characters
     * @param path in the document, as {@code pool/max}; empty if it is a line
     * @param why in words
     */
    record SyntaxFault(int line, int column, String path, String why) {
        static SyntaxFault at(int line, int column, String why) {
            return new SyntaxFault(Math.max(1, line), Math.max(1, column), "", why);
        }

        /** At a character of the text, counted from 0. */
        static SyntaxFault at(String text, int index, String why) {
            int to = Math.min(index, text.length());
            int line = 1;
            int begin = 0;
            for (int feed = text.indexOf('\n'); feed >= 0 && feed < to; feed = text.indexOf('\n', begin)) {
                line++;
                begin = feed + 1;
            }
            return at(line, text.codePointCount(begin, to) + 1, why);
        }

        /** Where, in words. */
        String place() {
            return line > 0 ? "line " + line + ", column " + column : path.isEmpty() ? "document root" : "at " + path;
        }
    }
}
