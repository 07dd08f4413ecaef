package io.latchkey.server.config;

import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Scans the keys of all namespaces in order. Stops early on a timeout or a full page, and returns a cursor.
 *
 * @param allowed tests whether a key may be read
 * @param deadlineReached tests whether to stop
 */
public record KeyScan(ConfigTree center, KeyIndex keys, Predicate<ConfigKey> allowed, BooleanSupplier deadlineReached) {
    private static final int PAGE_KEYS = 1_000;

    /** @param next the namespace and key after which to resume, or null if the scan is complete */
    public record Page(
            List<KeySearch.Match> found, @Nullable String next) {}

    /** @param after the {@code next} of the previous page, or empty to start */
    public Page find(KeySearch search, int limit, String after) {
        List<KeySearch.Match> found = new ArrayList<>();
        int slash = after.indexOf('/');
        String first = slash < 0 ? after : after.substring(0, slash);
        boolean begun = false;
        for (String namespace : center.namespaces()) {
            int order = namespace.compareTo(first);
            ZNode node = order < 0 ? null : center.namespaceNode(namespace);
            String last = order == 0 && slash >= 0 ? after.substring(slash + 1) : "";
            boolean more = true;
            while (more && node != null) {
                KeyIndex.Page page = keys.page(node, last, PAGE_KEYS);
                for (String name : page.keys()) {
                    // Examine at least one key, so that paging always makes progress.
                    if (found.size() == limit || (begun && deadlineReached.getAsBoolean())) {
                        return new Page(found, namespace + "/" + last);
                    }
                    begun = true;
                    last = name;
                    ConfigKey key = new ConfigKey(namespace, name);
                    ConfigTree.Entry entry = allowed.test(key) ? center.get(key) : null;
                    KeySearch.Match match = entry == null ? null : search.match(entry);
                    if (match != null) {
                        found.add(match);
                    }
                }
                more = page.more();
            }
        }
        return new Page(found, null);
    }

    /**
     * Matches keys against search terms. Every term must occur in the qualified key, its value, or the comment of its
     * latest revision. Matching ignores case, and also hyphens and underscores in names and comments.
     */
    public static final class KeySearch {
        private static final int LINE_MAX = 200;

        private final List<String> terms;

        /** @param query one or more space-separated terms */
        public KeySearch(String query) {
            this.terms = Arrays.stream(query.toLowerCase(Locale.ROOT).strip().split("\\s+"))
                    .distinct()
                    .toList();
        }

        /**
         * A key that matches all terms.
         *
         * @param line the 1-based number of the first line of the value that contains a term, or 0
         * @param text that line, or else the first line, shortened around the term if it is long
         */
        public record Match(ConfigTree.Entry entry, int line, String text) {}

        /** Returns null unless the key matches all terms. */
        public @Nullable Match match(ConfigTree.Entry entry) {
            String notified = (entry.key().namespace() + "/" + entry.key().key() + "\n"
                            + entry.newest().comment())
                    .toLowerCase(Locale.ROOT);
            String joined = stripSeparators(notified);
            String value = Objects.requireNonNullElse(SyntaxValidator.utf8(entry.value()), "");
            String lower = value.toLowerCase(Locale.ROOT);
            int first = -1;
            for (String word : terms) {
                int at = lower.indexOf(word);
                if (at < 0
                        && !notified.contains(word)
                        && !(stripSeparators(word).length() > 0 && joined.contains(stripSeparators(word)))) {
                    return null;
                }
                first = at >= 0 && (first < 0 || at < first) ? at : first;
            }
            // Case conversion changes the length of a few letters. The line is only for display and need not be exact.
            Match found = found(entry, value, Math.min(Math.max(0, first), value.length()));
            return first < 0 ? new Match(entry, 0, found.text()) : found;
        }

        /** Removes separators, so that "backoff" and "back-off" match each other. */
        private static String stripSeparators(String text) {
            return text.replace("-", "").replace("_", "");
        }

        private static Match found(ConfigTree.Entry entry, String value, int at) {
            int from = value.lastIndexOf('\n', Math.max(0, at - 1)) + 1;
            int end = value.indexOf('\n', at);
            int to = end < 0 ? value.length() : end;
            int line = 1
                    + (int) value.substring(0, at)
                            .chars()
                            .filter(c -> c == '\n')
                            .count();
            if (to - from > LINE_MAX) {
                from = Math.max(from, at - LINE_MAX / 2);
                to = Math.min(to, from + LINE_MAX);
            }
            return new Match(
                    entry, line, value.substring(Math.min(from, to), to).strip());
        }
    }
}
