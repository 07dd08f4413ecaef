package io.latchkey.compat.common;

import java.util.Collection;
import java.util.StringTokenizer;
import org.jspecify.annotations.Nullable;

/** Evaluates a Spring profile expression such as {@code prod & !eu}. */
final class ProfileExpression {
    /** Bounds the nesting depth, because each character may open a level. */
    private static final int LENGTH_MAX = 1_000;

    private final String expression;
    private final StringTokenizer tokens;
    private final Collection<String> active;
    private @Nullable String next;

    private ProfileExpression(String expression, Collection<String> active) {
        this.expression = expression;
        this.tokens = new StringTokenizer(expression, "()&|!", true);
        this.active = active;
        advance();
    }

    /** @throws MalformedFileException if the expression is malformed */
    static boolean matches(String expression, Collection<String> active) throws MalformedFileException {
        if (expression.length() > LENGTH_MAX) {
            throw new MalformedFileException("a profile expression must not exceed " + LENGTH_MAX + " characters");
        }
        ProfileExpression all = new ProfileExpression(expression, active);
        boolean matches = all.parseExpression();
        if (all.next != null) {
            throw all.malformed();
        }
        return matches;
    }

    private void advance() {
        String token = "";
        while (token.isEmpty() && tokens.hasMoreTokens()) {
            token = tokens.nextToken().strip();
        }
        next = token.isEmpty() ? null : token;
    }

    /** Parses operands joined by {@code &} or by {@code |}. Mixing the two requires parentheses. */
    private boolean parseExpression() throws MalformedFileException {
        boolean matches = parseOperand();
        boolean and = "&".equals(next);
        while ("&".equals(next) || "|".equals(next)) {
            if (and != "&".equals(next)) {
                throw malformed();
            }
            advance();
            boolean more = parseOperand();
            matches = and ? matches && more : matches || more;
        }
        return matches;
    }

    private boolean parseOperand() throws MalformedFileException {
        String token = next;
        advance();
        if ("!".equals(token)) {
            return !parseOperand();
        } else if ("(".equals(token)) {
            boolean matches = parseExpression();
            if (!")".equals(next)) {
                throw malformed();
            }
            advance();
            return matches;
        } else if (token == null || "&|)".contains(token)) {
            throw malformed();
        }
        return active.contains(token);
    }

    private MalformedFileException malformed() {
        return new MalformedFileException(
                "invalid profile expression '" + expression + "'; use a form such as prod & (eu | us)");
    }
}
