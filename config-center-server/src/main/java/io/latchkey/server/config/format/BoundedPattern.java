package io.latchkey.server.config.format;

import io.latchkey.server.common.ExpansionBudget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** A schema's regular expression. RE2/J evaluates it in linear time, within a {@link CpuBudget}. */
final class BoundedPattern {
    /** A quotation, an escape, a character class, a change of flags, a counted repetition, or one character. */
    private static final Pattern TOKEN = Pattern.compile("""
            (?sx) \\\\Q.*?(?:\\\\E|\\z) | \\\\(?:[xpP]\\{\\w*}|.) | \\[\\^?]?(?:\\\\.|[^]\\\\])*+]?
            | \\(\\?[a-zA-Z-]*\\) | \\{(?:\\d+,)?(?<count>\\d{1,9}),?} | .""");

    /** The start of a class with {@code [} or {@code &&}: set operations in Java, but plain characters in RE2. */
    private static final Pattern AMBIGUOUS_CLASS = Pattern.compile("(?s)\\[(?:\\\\.|&(?!&)|[^\\\\\\[&])*+[\\[&]");

    /** JSON Schema's notation for a character, which RE2 lacks, after an even number of backslashes. */
    private static final Pattern UNICODE_ESCAPE = Pattern.compile("(?<!\\\\)((?:\\\\\\\\)*+)\\\\u(\\p{XDigit}{4})");

    /** RE2/J expands counted repetitions, and has no limit of its own. */
    private static final long SIZE_MAX = 100_000;

    private static final int INSTRUCTION_BYTES = 64;

    private final com.google.re2j.Pattern pattern;

    /** Thrown for a pattern that cannot be evaluated. It is neither a match nor a mismatch, which {@code not} would invert. */
    static final class UnsupportedException extends PatternSyntaxException {
        private static final long serialVersionUID = 1;

        UnsupportedException(String source, String problem) {
            super(problem, source, -1);
        }

        @Override
        public String getMessage() {
            return "invalid pattern '" + getPattern() + "': " + getDescription();
        }
    }

    /** @throws UnsupportedException as {@link #check} does */
    BoundedPattern(String source) {
        check(source);
        pattern = compile(source);
        ExpansionBudget.charge((long) INSTRUCTION_BYTES * pattern.programSize());
    }

    /** @throws UnsupportedException if the pattern is malformed or too large, or needs backtracking */
    static void check(String source) {
        Deque<Long> enclosing = new ArrayDeque<>();
        long size = 0;
        long last = 0;
        for (Matcher token = TOKEN.matcher(source); token.find(); ) {
            if (AMBIGUOUS_CLASS.matcher(token.group()).lookingAt()) {
                throw new UnsupportedException(source, "'[' and '&&' must be escaped in a character class");
            } else if (token.group().equals("(")) {
                enclosing.push(size);
            } else if (token.group().equals(")")) {
                if (enclosing.isEmpty()) {
                    throw new UnsupportedException(source, "unmatched ')'");
                }
                last = size - enclosing.pop();
            } else if (token.group("count") != null) {
                long repeated = last * Math.max(1, Long.parseLong(token.group("count")));
                size += repeated - last;
                last = repeated;
            } else {
                last = token.group().startsWith("\\Q") ? token.group().length() : 1;
                size += last;
            }
            if (size > SIZE_MAX) {
                throw new UnsupportedException(source, "its repetitions are too large; use maxLength instead");
            }
        }
        try {
            var unused = compile("(?:" + source + "){0}"); // Parses the pattern without expanding it.
        } catch (com.google.re2j.PatternSyntaxException e) {
            throw new UnsupportedException(
                    source,
                    e.getDescription()
                            + ". A pattern must use RE2 syntax, which has no lookaround, backreferences or counts"
                            + " above 1000; use \"not\", \"allOf\" or \"maxLength\" instead");
        } catch (StackOverflowError e) {
            throw new UnsupportedException(source, "its groups are nested too deeply");
        }
    }

    private static com.google.re2j.Pattern compile(String source) {
        return com.google.re2j.Pattern.compile(UNICODE_ESCAPE.matcher(source).replaceAll("$1\\\\x{$2}"));
    }

    /**
     * Whether the pattern matches anywhere in the text.
     *
     * @throws CpuBudget.ExceededException if the budget is used up first
     */
    boolean find(String text, CpuBudget budget) {
        return pattern.matcher(budget.meter(text)).find();
    }

    /**
     * Compiles a pattern of {@code patternProperties}, which the validator library insists on evaluating with the JDK.
     * Groups can backtrack without reading a character, so each gets a lookahead that asks the text for its length.
     *
     * @throws UnsupportedException if either engine rejects the pattern
     */
    static Pattern forPropertyNames(String source) {
        check(source);
        try {
            return Pattern.compile(
                    TOKEN.matcher(source).replaceAll(token -> token.group().equals(")") ? "(?=))" : "$0"));
        } catch (PatternSyntaxException e) {
            throw new UnsupportedException(source, e.getDescription());
        }
    }
}
