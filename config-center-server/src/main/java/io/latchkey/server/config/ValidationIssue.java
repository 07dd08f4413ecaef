package io.latchkey.server.config;

import io.vertx.core.json.JsonObject;

/**
 * A value that does not match its declared format.
 *
 * @param doubtful whether the value is valid but probably not what was intended
 */
public record ValidationIssue(String key, ValueFormat format, SyntaxFault fault, boolean doubtful) {
    /** Describes the issue in one sentence. */
    public String describe() {
        if (doubtful) {
            return "'" + key + "', " + fault.location() + ": " + fault.message();
        }
        boolean schema = fault.line() == 0;
        return "'" + key + "' "
                + (schema ? "does not match its schema: " : "is not valid " + format.displayName() + ": ")
                + fault.location() + ": " + fault.message();
    }

    /** Returns the JSON form, in which {@code line} is 0 for a schema violation. */
    public JsonObject json() {
        return new JsonObject()
                .put("key", key)
                .put("format", format.externalName())
                .put("line", fault.line())
                .put("column", fault.column())
                .put("path", fault.path())
                .put("message", describe());
    }

    /**
     * The first error in a value.
     *
     * @param line the 1-based line, or 0 if the location is given by {@code path}
     * @param column the 1-based column, in characters
     * @param path the location in the document, such as {@code pool/max}, or empty if it is given by {@code line}
     * @param message the error message
     */
    record SyntaxFault(int line, int column, String path, String message) {
        static SyntaxFault at(int line, int column, String message) {
            return new SyntaxFault(Math.max(1, line), Math.max(1, column), "", message);
        }

        /** Creates a fault at a 0-based character index. */
        static SyntaxFault at(String text, int index, String message) {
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
        String location() {
            return line > 0 ? "line " + line + ", column " + column : path.isEmpty() ? "document root" : "at " + path;
        }
    }
}
