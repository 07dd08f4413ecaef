package io.latchkey.server.config.format;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A user-supplied regular expression whose evaluation is bounded by a {@link CpuBudget}.
 *
 * <p>The JDK's backtracking engine runs first, because stored schemas rely on its syntax. If it backtracks excessively or
 * overflows the stack, and the pattern has a linear-time equivalent, RE2/J decides instead. Patterns with lookaround or
 * backreferences have none and run until the budget is used up.
 */
final class BoundedPattern {
    /** Consumes nothing, but makes the JDK's engine ask the input for its length. */
    private static final String CHECKPOINT = "(?=)";

    private static final Pattern INLINE_FLAGS = Pattern.compile("\\(\\?([a-zA-Z-]*)([:)])");
    private static final Pattern REPETITION = Pattern.compile("\\{(\\d{1,9})(?:,(\\d{0,9}))?}");

    /** RE2/J expands counted repetitions when it compiles a pattern. */
    private static final long LINEAR_SIZE_MAX = 200_000;

    private static final long STEPS_MIN = 1_000_000;
    private static final long STEPS_PER_CHARACTER = 100;

    private final Pattern backtracking;
    private final @Nullable String linearSource;
    private com.google.re2j.@Nullable Pattern linear;
    private boolean linearRejected;

    /** @throws PatternSyntaxException if the pattern is malformed */
    BoundedPattern(String source) {
        Pattern plain = Pattern.compile(source);
        Translation translation = new Translation(source);
        backtracking = compileOr(translation.checked.toString(), plain);
        linearSource = translation.hasLinearForm && expandedSize(source) <= LINEAR_SIZE_MAX
                ? translation.linear.toString()
                : null;
    }

    private static Pattern compileOr(String source, Pattern fallback) {
        try {
            return Pattern.compile(source);
        } catch (PatternSyntaxException e) {
            return fallback; // The budget is still checked whenever a character is read.
        }
    }

    /** An upper bound, which assumes that all repetitions are nested. */
    private static double expandedSize(String source) {
        double size = source.length();
        Matcher repetition = REPETITION.matcher(source);
        while (repetition.find()) {
            String max = repetition.group(2);
            size *= Math.max(1, Long.parseLong(max == null || max.isEmpty() ? repetition.group(1) : max));
        }
        return size;
    }

    /**
     * Whether the pattern matches anywhere in the text.
     *
     * @throws CpuBudget.ExceededException if the budget is used up first
     */
    boolean find(String text, CpuBudget budget) {
        try {
            return backtrack(new MeteredText(text, budget, STEPS_MIN + STEPS_PER_CHARACTER * text.length()));
        } catch (StepLimitException | StackOverflowError e) {
            com.google.re2j.Pattern fallback = linear();
            return fallback == null
                    ? findByBacktracking(text, budget)
                    : fallback.matcher(new MeteredText(text, budget, Long.MAX_VALUE))
                            .find();
        }
    }

    /** Like {@link #find}, but only with the JDK's engine. */
    boolean findByBacktracking(String text, CpuBudget budget) {
        return backtrack(new MeteredText(text, budget, Long.MAX_VALUE));
    }

    private boolean backtrack(MeteredText text) {
        return backtracking
                .matcher(text)
                .useTransparentBounds(true)
                .useAnchoringBounds(false)
                .find();
    }

    private com.google.re2j.@Nullable Pattern linear() {
        if (linear == null && linearSource != null && !linearRejected) {
            try {
                linear = com.google.re2j.Pattern.compile(linearSource);
            } catch (com.google.re2j.PatternSyntaxException e) {
                linearRejected = true;
            }
        }
        return linear;
    }

    /** Derives both forms of a pattern in one pass. */
    private static final class Translation {
        /** With a checkpoint at the end of each group, since groups can backtrack without reading a character. */
        final StringBuilder checked = new StringBuilder();

        /** In RE2 syntax, with the JDK's meaning of {@code .} and {@code $}. */
        final StringBuilder linear = new StringBuilder();

        /** False if RE2 would accept the pattern but interpret it differently. */
        boolean hasLinearForm = true;

        Translation(String source) {
            Matcher flags = INLINE_FLAGS.matcher(source);
            int classDepth = 0;
            for (int at = 0, end; at < source.length(); at = end) {
                char c = source.charAt(at);
                end = at + 1;
                String replacement = null;
                if (c == '\\') {
                    end = endOfEscape(source, at);
                    hasLinearForm &= !source.startsWith("\\v", at);
                } else if (c == '[') {
                    hasLinearForm &= classDepth++ == 0;
                    end += source.startsWith("^", end) ? 1 : 0;
                    end += source.startsWith("]", end) ? 1 : 0; // A literal in this position.
                } else if (classDepth > 0) {
                    classDepth -= c == ']' ? 1 : 0;
                    hasLinearForm &= !source.startsWith("&&", at);
                } else if (c == '(' && flags.region(at, source.length()).lookingAt()) {
                    end = flags.end();
                    hasLinearForm &= flags.group(1).isEmpty() || flags.group(1).equals("i");
                } else if (c == ')') {
                    checked.append(CHECKPOINT);
                } else if (c == '.') {
                    replacement = "[^\\n\\r\\x{85}\\x{2028}\\x{2029}]";
                } else if (c == '$') {
                    replacement = "(?:(?:\\r\\n|[\\n\\r\\x{85}\\x{2028}\\x{2029}])?$)";
                }
                checked.append(source, at, end);
                linear.append(replacement == null ? source.substring(at, end) : replacement);
            }
        }

        private static int endOfEscape(String source, int at) {
            if (source.startsWith("\\Q", at)) {
                int close = source.indexOf("\\E", at);
                return close < 0 ? source.length() : close + 2;
            }
            return Math.min(source.length(), at + (source.startsWith("\\c", at) ? 3 : 2));
        }
    }

    private static final class StepLimitException extends RuntimeException {
        private static final long serialVersionUID = 1;

        StepLimitException() {
            super(null, null, false, false);
        }
    }

    /** Regular expression engines cannot be interrupted, but their input can throw. */
    private static final class MeteredText implements CharSequence {
        private static final int STEPS_PER_CHECK = 256;

        private final String text;
        private final CpuBudget budget;
        private final long stepsMax;
        private long steps;

        MeteredText(String text, CpuBudget budget, long stepsMax) {
            this.text = text;
            this.budget = budget;
            this.stepsMax = stepsMax;
        }

        private void step() {
            if (++steps % STEPS_PER_CHECK == 0) {
                budget.check();
                if (steps > stepsMax) {
                    throw new StepLimitException();
                }
            }
        }

        @Override
        public char charAt(int index) {
            step();
            return text.charAt(index);
        }

        @Override
        public int length() {
            step();
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
