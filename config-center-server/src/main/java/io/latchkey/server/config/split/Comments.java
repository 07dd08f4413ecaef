package io.latchkey.server.config.split;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.Property;
import io.latchkey.server.config.format.SecretMask;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the comment directly above each property. Descriptions are never masked, so a commented-out property or a line
 * of a multi-line value must not become one.
 */
public final class Comments {
    private static final Pattern COMMENT = Pattern.compile("(?s)\\s*+[#!]++(.*)");
    /** A capitalized word before a colon, as in "Default: 30", is prose. */
    private static final Pattern DISABLED =
            Pattern.compile("(?:export +|- +)?(?![A-Z][a-z]+:|https?://)([\\w.\\[\\]/*%\"'-]++)\\s*+[=:]|- ");

    /** As in "old password: x". Several words after the colon are prose. */
    private static final Pattern ENDS_WITH_VALUE = Pattern.compile("[:=]\\s*+\\S{1,500}+$");

    private static final Pattern LIST_HEAD = Pattern.compile("[^#]*:\\s*+");

    /** Only the end of a comment is searched, because the pattern reads ahead from each separator. */
    private static final int END_LENGTH = 1_000;

    private final FileFormat format;
    private final List<String> lines;

    private Comments(FileFormat format, String text) {
        this.format = format;
        ExpansionBudget.charge(ExpansionBudget.ENTRY_BYTES * text.lines().count() + text.length());
        this.lines = text.lines().toList();
    }

    /** Returns the comments by property name, each joined into one line. */
    public static Map<String, String> read(FileFormat format, String text, List<Property> properties) {
        Comments file = new Comments(format, text);
        Map<String, String> comments = new HashMap<>();
        Property previous = new Property("", "", "", 0);
        for (Property property : properties.stream()
                .sorted(Comparator.comparingInt(Property::line))
                .toList()) {
            String comment = property.line() > previous.line() ? file.above(property, previous) : "";
            if (!comment.isEmpty()) {
                comments.putIfAbsent(property.name(), comment);
            }
            previous = property;
        }
        return comments;
    }

    /** Formats a comment as a line of a file, or returns an empty string if there is none. */
    static String line(@Nullable String comment) {
        String text = oneLine(comment);
        return text.isEmpty() ? "" : "# " + text + "\n";
    }

    static String oneLine(@Nullable String comment) {
        FileText.chargeOutput(Objects.requireNonNullElse(comment, ""), Character.MAX_VALUE);
        return comment == null || comment.isBlank() ? "" : comment.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
    }

    private String above(Property property, Property previous) {
        int end = lastLine(previous);
        int number = property.line() - 1;
        if (number > end
                && property.name().endsWith("[0]")
                && LIST_HEAD.matcher(lines.get(number - 1)).matches()) {
            number--; // A list has no key, so its first item receives its comment.
        }
        Deque<String> found = new ArrayDeque<>();
        int indent = format == FileFormat.YAML && number > end ? indent(lines.get(property.line() - 1)) : 0;
        for (; number > end; number--) {
            String line = lines.get(number - 1);
            Matcher comment = COMMENT.matcher(line);
            if (!comment.matches()
                    || line.codePoints().noneMatch(Character::isLetterOrDigit)
                    || (format == FileFormat.YAML && indent(line) > indent)) {
                break; // A line with more indentation may belong to a multi-line scalar.
            }
            String text = comment.group(1).strip();
            Matcher disabled = DISABLED.matcher(text);
            if (!disabled.lookingAt()) {
                found.addFirst(
                        ENDS_WITH_VALUE.matcher(text).find(Math.max(0, text.length() - END_LENGTH))
                                ? SecretMask.applyInside(text)
                                : text);
            } else if (text.endsWith("\\") || text.endsWith("|") || text.endsWith(">")) {
                return ""; // The following lines are its value.
            } else if (!("." + property.name()).endsWith("." + disabled.group(1))) {
                break; // Earlier comments describe that other property.
            }
        }
        return String.join(" ", found);
    }

    private int lastLine(Property property) {
        int last = property.line();
        while (format == FileFormat.PROPERTIES && last > 0 && last < lines.size() && isContinued(lines.get(last - 1))) {
            last++;
        }
        return format == FileFormat.ENV ? last + FileText.lineFeeds(property.literal()) : last;
    }

    private static boolean isContinued(String line) {
        return line.replace("\\\\", "").endsWith("\\");
    }

    private static int indent(String line) {
        return (int) line.chars().takeWhile(c -> c == ' ').count();
    }
}
