package io.latchkey.server.settings;

import io.latchkey.protocol.EditDistance;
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
            int distance = EditDistance.between(name.toLowerCase(Locale.ROOT), given.toLowerCase(Locale.ROOT));
            if (distance < best) {
                best = distance;
                nearest = name;
            }
        }
        return nearest.isEmpty() ? "" : "; did you mean \"" + nearest + "\"?";
    }
}
