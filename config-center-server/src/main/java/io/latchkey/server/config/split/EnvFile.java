package io.latchkey.server.config.split;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes {@code .env} files. The format has no specification, so variable expansion is rejected. */
final class EnvFile {
    private static final Pattern NAME = Pattern.compile("[\\w.\\[\\]-]++");
    private static final Pattern ASSIGNMENT =
            Pattern.compile("[ \\t]*+(?:export[ \\t]++)?(" + NAME + ")[ \\t]*+=[ \\t]*+");
    private static final Pattern LINE_END = Pattern.compile("[ \\t]*+(?:#[^\\n]*+)?\\n");
    private static final Pattern EXPANSION = Pattern.compile("\\$[A-Za-z_{(]|`");
    private static final Pattern BARE = Pattern.compile("[\\w.,:/@%+=-]*");
    /** Some loaders process backslashes even in single quotes. */
    private static final Pattern SINGLE_QUOTABLE = Pattern.compile("[^'\\\\\\r]*");
    /** The characters that follow a backslash in double quotes, and the characters that they represent. */
    private static final String ESCAPES = "nrt\"\\$`";

    private static final String ESCAPED = "\n\r\t\"\\$`";

    private final String text;
    private int position;
    private int line = 1;

    private EnvFile(String text) {
        this.text = text + "\n";
    }

    /** Returns the variables. The literal of each is its value as written, including quotes. */
    static List<Property> parse(String text) throws ConversionException {
        EnvFile file = new EnvFile(text);
        List<Property> variables = new ArrayList<>();
        while (file.position < file.text.length()) {
            if (!file.skipLineEnd()) {
                variables.add(file.assignment());
            }
        }
        return variables;
    }

    private Matcher ahead(Pattern pattern) {
        return pattern.matcher(text).region(position, text.length());
    }

    private boolean skipLineEnd() {
        Matcher end = ahead(LINE_END);
        if (!end.lookingAt()) {
            return false;
        }
        position = end.end();
        line++;
        return true;
    }

    private Property assignment() throws ConversionException {
        Matcher start = ahead(ASSIGNMENT);
        if (!start.lookingAt()) {
            throw new ConversionException(line, "a line must be NAME=value, a comment that starts with #, or empty");
        }
        position = start.end();
        String name = start.group(1);
        char first = text.charAt(position);
        String value = first == '"' || first == '\'' ? quoted(name, first) : unquoted(name);
        Property variable = new Property(name, value, text.substring(start.end(), position), line);
        ExpansionBudget.chargeEntry(name, value + variable.literal());
        line += FileText.lineFeeds(variable.literal());
        if (!skipLineEnd()) {
            throw new ConversionException(
                    variable.line(),
                    "text follows the closing quote of '" + name + "' on line " + line
                            + "; enclose the whole value in one pair of quotes");
        }
        return variable;
    }

    private String unquoted(String name) throws ConversionException {
        int start = position;
        while (text.charAt(position) != '\n'
                && !(text.charAt(position) == '#' && Character.isWhitespace(text.charAt(position - 1)))) {
            rejectExpansion(name);
            position++;
        }
        String value = text.substring(start, position).stripTrailing();
        if (!value.isEmpty() && Character.getType(value.charAt(0)) == Character.INITIAL_QUOTE_PUNCTUATION) {
            throw new ConversionException(
                    line, "the value of '" + name + "' starts with a typographic quote; enclose it in straight quotes");
        }
        return value;
    }

    private String quoted(String name, char quote) throws ConversionException {
        StringBuilder value = new StringBuilder();
        for (position++; position < text.length(); position++) {
            char next = text.charAt(position);
            if (next == quote) {
                position++;
                return value.toString();
            } else if (quote == '"') {
                rejectExpansion(name);
                int escape = next == '\\' ? ESCAPES.indexOf(text.charAt(position + 1)) : -1;
                if (escape >= 0) {
                    next = ESCAPED.charAt(escape);
                    position++;
                }
            }
            value.append(next);
        }
        throw new ConversionException(line, "the value of '" + name + "' must have a closing quote");
    }

    private void rejectExpansion(String name) throws ConversionException {
        if (ahead(EXPANSION).lookingAt()) {
            throw new ConversionException(
                    line,
                    "the value of '" + name
                            + "' contains a variable or command, which only some loaders expand; replace it with its value,"
                            + " or use single quotes to keep it as written");
        }
    }

    static String write(Map<String, String> variables, Map<String, String> comments) throws ConversionException {
        StringBuilder file = new StringBuilder();
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            String name = variable.getKey();
            if (!NAME.matcher(name).matches()) {
                throw new ConversionException("'" + name + "' is not a valid name in a .env file; use another format");
            }
            FileText.chargeOutput(name + variable.getValue(), Character.MAX_VALUE);
            file.append(Comments.line(comments.get(name)));
            file.append(name).append('=').append(quote(variable.getValue())).append('\n');
        }
        return file.toString();
    }

    private static String quote(String value) {
        if (BARE.matcher(value).matches()) {
            return value;
        } else if (SINGLE_QUOTABLE.matcher(value).matches()) {
            return "'" + value + "'";
        }
        StringBuilder quoted = new StringBuilder("\"");
        value.chars().forEach(c -> {
            int escape = c == '\n' || c == '\t' ? -1 : ESCAPED.indexOf(c); // Shells lack these two escapes.
            quoted.append(escape < 0 ? String.valueOf((char) c) : "\\" + ESCAPES.charAt(escape));
        });
        return quoted.append('"').toString();
    }
}
