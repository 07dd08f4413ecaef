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
 * Looks through the keys of all namespaces in order. Ends early if it takes long or finds much, and tells where to go
 * on.
 *
 * @param allowed whether that key may be looked at
 * @param late whether to end
 */
public record KeyScan(ConfigTree center, KeyIndex keys, Predicate<ConfigKey> allowed, BooleanSupplier late) {
    private static final int PAGE_KEYS = 1_000;

    /** @param next namespace and key from behind which to go on; null if all has been looked at */
    public record Page(
            List<KeySearch.Found> found, @Nullable String next) {}

    /** @param after the {@code next} of the page before; empty to begin */
    public Page find(KeySearch search, int limit, String after) {
        List<KeySearch.Found> found = new ArrayList<>();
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
                    // one key at least, so that whoever goes on gets to the end
                    if (found.size() == limit || (begun && late.getAsBoolean())) {
                        return new Page(found, namespace + "/" + last);
                    }
                    begun = true;
                    last = name;
                    ConfigKey key = new ConfigKey(namespace, name);
                    ConfigTree.Entry entry = allowed.test(key) ? center.get(key) : null;
                    KeySearch.Found match = entry == null ? null : search.match(entry);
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
     * Finds keys by words, each of which must be in the key with its namespace, in its value, or in the comment of its
     * newest revision. The case of letters doesn't matter, nor do hyphens and underscores in names and comments.
     */
    public static final class KeySearch {
        private static final int LINE_MAX = 200;

        private final List<String> words;

        /** @param query words with spaces between them; at least one */
        public KeySearch(String query) {
            this.words = Arrays.stream(query.toLowerCase(Locale.ROOT).strip().split("\\s+"))
                    .distinct()
                    .toList();
        }

        /**
         * A key that has all words.
         *
         * @param line number of the first line of the value that has one of them, from 1; 0 if none has
         * @param text of that line, else of the first, or of the part around the word if it is long
         */
        public record Found(ConfigTree.Entry entry, int line, String text) {}

        /** Null if the key does not have all words. */
        public @Nullable Found match(ConfigTree.Entry entry) {
            String told = (entry.key().namespace() + "/" + entry.key().key() + "\n"
                            + entry.newest().comment())
                    .toLowerCase(Locale.ROOT);
            String joined = joined(told);
            String value = Objects.requireNonNullElse(SyntaxValidator.utf8(entry.value()), "");
            String lower = value.toLowerCase(Locale.ROOT);
            int first = -1;
            for (String word : words) {
                int at = lower.indexOf(word);
                if (at < 0 && !told.contains(word) && !(joined(word).length() > 0 && joined.contains(joined(word)))) {
                    return null;
                }
                first = at >= 0 && (first < 0 || at < first) ? at : first;
            }
            // for a few letters the other case has another length; the line is for people, and need not be exact then
            Found found = found(entry, value, Math.min(Math.max(0, first), value.length()));
            return first < 0 ? new Found(entry, 0, found.text()) : found;
        }

        /** So that "backoff" is found as "back-off", and the other way round. */
        private static String joined(String text) {
            return text.replace("-", "").replace("_", "");
        }

        private static Found found(ConfigTree.Entry entry, String value, int at) {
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
            return new Found(
                    entry, line, value.substring(Math.min(from, to), to).strip());
        }
    }
}
