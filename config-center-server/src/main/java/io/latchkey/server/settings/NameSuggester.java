package io.latchkey.server.settings;

import java.util.Collection;
import java.util.Locale;

/** Suggests the closest known name for a mistyped one. */
public final class NameSuggester {
    private NameSuggester() {}

    /** Returns text such as {@code ; did you mean "x"?}, or an empty string if no name is close. */
    public static String suggest(Collection<String> names, String given) {
        return suggest(names, given, Math.max(2, given.length() / 3));
    }

    /** Suggests only names within an edit distance of {@code lettersMax}. */
    static String suggest(Collection<String> names, String given, int lettersMax) {
        String nearest = "";
        int best = lettersMax + 1;
        for (String name : names) {
            int distance = distance(name.toLowerCase(Locale.ROOT), given.toLowerCase(Locale.ROOT));
            if (distance < best) {
                best = distance;
                nearest = name;
            }
        }
        return nearest.isEmpty() ? "" : "; did you mean \"" + nearest + "\"?";
    }

    /** Returns the Levenshtein distance. */
    private static int distance(String a, String b) {
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int change = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(change, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[b.length()];
    }
}
