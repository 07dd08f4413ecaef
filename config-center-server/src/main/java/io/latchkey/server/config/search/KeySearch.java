package io.latchkey.server.config.search;

import io.latchkey.protocol.StrictText;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigKeyEntry;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Matches keys against search terms. Every term must occur in the qualified key, its value, its description, or the
 * comment of its latest revision. Matching ignores case, and also hyphens and underscores outside values.
 */
public final class KeySearch {
    private static final int LINE_MAX = 200;

    /** The buffer of the decoder, the text and its lowercase form. */
    private static final int VALUE_COPIES = 4;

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
    public record Match(ConfigKeyEntry entry, int line, String text) {}

    /** Returns null unless the key matches all terms. */
    public @Nullable Match match(ConfigKeyEntry entry, String description) {
        String notified = (entry.key().namespace() + "/" + entry.key().key() + "\n" + description + "\n"
                        + entry.newest().comment())
                .toLowerCase(Locale.ROOT);
        String joined = stripSeparators(notified);
        ExpansionBudget.chargeBriefly((long) VALUE_COPIES * entry.value().length);
        String value = Objects.requireNonNullElse(StrictText.utf8(entry.value()), "");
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

    private static Match found(ConfigKeyEntry entry, String value, int at) {
        int from = value.lastIndexOf('\n', Math.max(0, at - 1)) + 1;
        int end = value.indexOf('\n', at);
        int to = end < 0 ? value.length() : end;
        int line =
                1 + (int) value.substring(0, at).chars().filter(c -> c == '\n').count();
        if (to - from > LINE_MAX) {
            from = Math.max(from, at - LINE_MAX / 2);
            to = Math.min(to, from + LINE_MAX);
        }
        return new Match(entry, line, value.substring(Math.min(from, to), to).strip());
    }
}
