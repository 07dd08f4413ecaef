package io.latchkey.compat.springcloud;

import io.latchkey.server.common.ExpansionBudget;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Resolves {@code ${name:otherwise}} placeholders as Spring Cloud Config Server does. */
final class PlaceholderResolver {
    private static final String OPEN = "${";
    /** A builder can have twice the capacity that it needs, and becomes a string and then the response. */
    private static final int COPIES = 4;

    private static final int PLACEHOLDERS_MAX = 10_000;
    private static final int LEVELS_MAX = 100;

    private final Function<String, @Nullable String> properties;
    /** The names being resolved, to detect circular references. */
    private final Set<String> resolving = new HashSet<>();

    private int placeholders;
    private int levels;

    private PlaceholderResolver(Function<String, @Nullable String> properties) {
        this.properties = properties;
    }

    /** Leaves unknown placeholders unchanged. An escaped placeholder only loses its backslash. */
    static String of(String text, Function<String, @Nullable String> properties) {
        return ExpansionBudget.document(() -> new PlaceholderResolver(properties).resolve(text));
    }

    private String resolve(String text) {
        ExpansionBudget.charge(COPIES * ExpansionBudget.bytes(text));
        StringBuilder filled = new StringBuilder();
        int at = 0;
        for (int begin = text.indexOf(OPEN); begin >= 0; begin = text.indexOf(OPEN, at)) {
            if (begin > at && text.charAt(begin - 1) == '\\') {
                filled.append(text, at, begin - 1).append(OPEN);
                at = begin + OPEN.length();
                continue;
            }
            int end = end(text, begin + OPEN.length());
            if (end < 0) {
                break;
            }
            String value = value(text.substring(begin + OPEN.length(), end));
            filled.append(text, at, begin).append(value == null ? text.substring(begin, end + 1) : value);
            at = end + 1;
        }
        return filled.append(text, at, text.length()).toString();
    }

    /** Returns the end of the placeholder, or -1 if it is unterminated. */
    private static int end(String text, int from) {
        int levels = 1;
        for (int i = from; i < text.length(); i++) {
            if (text.startsWith(OPEN, i)) {
                levels++;
            } else if (text.charAt(i) == '}' && --levels == 0) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Returns null to leave the placeholder unchanged, including when there are too many or they nest too deeply.
     */
    private @Nullable String value(String placeholder) {
        if (++placeholders > PLACEHOLDERS_MAX || levels == LEVELS_MAX) {
            return null;
        }
        levels++;
        try {
            return named(placeholder);
        } finally {
            levels--;
        }
    }

    private @Nullable String named(String placeholder) {
        String name = placeholder.contains(OPEN) ? resolve(placeholder) : placeholder;
        if (!resolving.add(name)) {
            return null;
        }
        try {
            String value = properties.apply(name);
            int colon = name.indexOf(':');
            if (value == null && colon >= 0) {
                value = properties.apply(name.substring(0, colon));
                return value == null ? name.substring(colon + 1) : resolve(value);
            }
            return value == null ? null : resolve(value);
        } finally {
            resolving.remove(name);
        }
    }
}
