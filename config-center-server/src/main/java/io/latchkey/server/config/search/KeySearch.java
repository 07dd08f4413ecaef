package io.latchkey.server.config.search;

import io.latchkey.protocol.StrictText;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.format.PropertyLookup;
import io.latchkey.server.config.format.ValueFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Matches keys against search terms. Every term must occur in the qualified key, its value, its description, the
 * comment of its latest revision, or the full name of one of its properties. Matching ignores case, and also hyphens and underscores outside values.
 */
public final class KeySearch {
    private static final int LINE_MAX = 200;

    /** The buffer of the decoder, the text, its lowercase form, and that form without separators. */
    private static final int VALUE_COPIES = 6;

    /** What a full property name has between the names in the text: a dot, or the index of a list item. */
    private static final Pattern NESTING = Pattern.compile("\\[\\d*]?|[.\\]]");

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
     * @param text that line, or else the first line, shortened around the term if it is long; or the matching
     *     property
     */
    public record Match(ConfigKeyEntry entry, int line, String text) {}

    /** Returns null unless the key matches all terms. */
    public @Nullable Match match(ConfigKeyEntry entry, String description, Supplier<ValueFormat> format) {
        String notified = (entry.key().namespace() + "/" + entry.key().key() + "\n" + description + "\n"
                        + entry.newest().comment())
                .toLowerCase(Locale.ROOT);
        String joined = stripSeparators(notified);
        ExpansionBudget.chargeBriefly((long) VALUE_COPIES * entry.value().length);
        String value = Objects.requireNonNullElse(StrictText.utf8(entry.value()), "");
        String lower = value.toLowerCase(Locale.ROOT);
        int first = -1;
        List<String> nested = new ArrayList<>();
        for (String word : terms) {
            int at = lower.indexOf(word);
            if (at < 0
                    && !notified.contains(word)
                    && !(stripSeparators(word).length() > 0 && joined.contains(stripSeparators(word)))) {
                if (!NESTING.matcher(word).find()) {
                    return null;
                }
                nested.add(stripSeparators(word));
            }
            first = at >= 0 && (first < 0 || at < first) ? at : first;
        }
        if (!nested.isEmpty()) {
            return hasAllParts(stripSeparators(lower), nested) ? matchProperties(entry, format.get(), nested) : null;
        }
        // Case conversion changes the length of a few letters. The line is only for display and need not be exact.
        Match found = found(entry, value, Math.clamp(first, 0, value.length()));
        return first < 0 ? new Match(entry, 0, found.text()) : found;
    }

    /** Parsing is much slower than this test, which most values fail. */
    private static boolean hasAllParts(String text, List<String> names) {
        return names.stream().flatMap(NESTING::splitAsStream).allMatch(text::contains);
    }

    private static @Nullable Match matchProperties(ConfigKeyEntry entry, ValueFormat format, List<String> names) {
        List<Predicate<String>> tests = names.stream()
                .<Predicate<String>>map(wanted ->
                        name -> stripSeparators(name.toLowerCase(Locale.ROOT)).contains(wanted))
                .toList();
        PropertyLookup.Found property = PropertyLookup.find(entry.key().key(), format, entry.value(), tests);
        return property == null ? null : new Match(entry, property.line(), property.text());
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
