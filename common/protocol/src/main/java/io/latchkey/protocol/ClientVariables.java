package io.latchkey.protocol;

import java.util.Collection;
import java.util.Locale;
import java.util.Set;

/**
 * Detects misspelled {@code LATCHKEY_} environment variables. Ignoring one could silently drop a scope or a token. Other
 * unknown variables are harmless, because servers, other clients and Kubernetes share the prefix.
 */
public final class ClientVariables {
    private static final String PREFIX = "LATCHKEY_";
    private static final int LETTERS_PER_TYPO = 4;
    private static final int TYPOS_MAX = 2;

    /** Valid for one client, and a single letter away from a variable of another. */
    private static final Set<String> LOOKALIKES = Set.of("LATCHKEY_ELECTION", "LATCHKEY_SERVER", "LATCHKEY_SERVERS");

    private ClientVariables() {}

    /**
     * @param given the names of all variables in the environment
     * @param known the names of the variables that the caller reads, the preferred spellings first
     * @throws IllegalArgumentException if an unknown name resembles a known one
     */
    public static void rejectMisspelled(Collection<String> given, Collection<String> known) {
        for (String name : given) {
            if (name.startsWith(PREFIX) && !known.contains(name) && !LOOKALIKES.contains(name)) {
                for (String right : known) {
                    if (right.startsWith(PREFIX) && resembles(letters(name), letters(right))) {
                        throw new IllegalArgumentException(
                                "unknown environment variable " + name + "; rename it to " + right + ", or unset it");
                    }
                }
            }
        }
    }

    private static String letters(String name) {
        return name.substring(PREFIX.length()).replace("_", "").toUpperCase(Locale.ROOT);
    }

    private static boolean resembles(String typed, String right) {
        return EditDistance.between(typed, right) <= Math.min(right.length() / LETTERS_PER_TYPO, TYPOS_MAX);
    }
}
