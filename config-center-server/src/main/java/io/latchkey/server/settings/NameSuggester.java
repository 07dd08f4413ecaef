package io.latchkey.server.settings;

import java.util.Collection;
import java.util.Locale;

/** Suggests the closest known name for a mistyped one. */
public final class NameSuggester {
    private NameSuggester() {}

    /** Returns text such as {@code ; did you mean "x"?}, or an empty string if no name is close. */
    public static String suggest(Collection<String> names, String given) {
        String nearest = "";
        int best = Math.max(2, given.length() / 3) + 1;
        for (String name : names) {
            int distance = distance(name.toLowerCase(Locale.ROOT), given.toLowerCase(Locale.ROOT));
            if (distance < best) {
                best = distance;
                nearest = name;
            }
        }
        return nearest.isEmpty() ? "" : "; did you mean \"" + nearest + "\"?";
    }

    /** Returns the number of insertions, deletions, substitutions and swaps of adjacent letters between two names. */
    static int distance(String a, String b) {
        int[][] edits = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int substituted = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(substituted, 1 + Math.min(edits[i - 1][j], edits[i][j - 1]));
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[a.length()][b.length()];
    }
}
