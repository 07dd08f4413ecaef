package io.latchkey.server.security.authz;

/**
 * The names that a {@link Permission} covers: one name and everything under it, or any name with the prefix if the
 * pattern ends in {@code *}. Matching does not allocate, because it runs for every read.
 */
final class NamePattern {
    private static final String ANY_REST = "*";

    private final String prefix;
    /** Whether any suffix matches, rather than only a further level. */
    private final boolean wildcard;

    NamePattern(String text) {
        wildcard = text.isEmpty() || text.endsWith(ANY_REST);
        prefix = text.endsWith(ANY_REST) ? text.substring(0, text.length() - 1) : text;
    }

    boolean coversAll() {
        return prefix.isEmpty();
    }

    /** @param from the index at which the name starts; it extends to the end of the text */
    boolean covers(String text, int from) {
        int end = from + prefix.length();
        return text.startsWith(prefix, from) && (wildcard || text.length() == end || text.charAt(end) == '/');
    }

    /** Returns whether any name under this one is covered. */
    boolean reachesBelow(String text, int from) {
        int length = text.length() - from;
        return length == 0
                || (prefix.length() > length
                        && prefix.charAt(length) == '/'
                        && prefix.regionMatches(0, text, from, length));
    }
}
