package io.latchkey.server.settings;

import io.latchkey.protocol.EditDistance;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the settings that an unknown key, flag or variable resembles, regardless of letter case and separators.
 *
 * <p>A name resembles a setting if it is a misspelling of it, with or without the section. Any name in a section, or in
 * a group such as {@code tls} or {@code oidc}, resembles the settings there, which covers names that no longer exist.
 */
public final class SimilarSettings {
    private static final Pattern WORD = Pattern.compile("[A-Z]?[a-z0-9]+|[A-Z0-9]+(?![a-z])");

    private static final int LETTERS_PER_TYPO = 4;
    private static final int TYPOS_MAX = 3;
    private static final int GROUP_SETTINGS_MIN = 3;
    /** Without a separator, this many letters identify a section. With fewer, "database" would be in "data". */
    private static final int SECTION_LETTERS = 5;
    /** Shorter words, such as "of", occur in most help texts. */
    private static final int KEYWORD_LETTERS_MIN = 4;

    private static final int SUGGESTIONS_MAX = 16;

    /** @param key the words of the name after the section */
    private record Name(Setting<?> setting, List<String> words, List<String> key) {
        static Name of(Setting<?> setting) {
            List<String> words = split(setting.name());
            return new Name(setting, words, setting.section().isEmpty() ? words : tail(words));
        }
    }

    private static final List<Name> NAMES = Settings.ALL.stream().map(Name::of).toList();

    private SimilarSettings() {}

    /**
     * Returns text such as {@code ; did you mean "x"?}, or an empty string if the name resembles no setting.
     *
     * @param given a key with its section, a flag, or a variable without its prefix
     * @param spelling returns the name to display for a setting
     */
    public static String suggest(String given, Function<Setting<?>, String> spelling) {
        List<String> words = split(given);
        List<Name> similar = words.isEmpty() ? List.of() : find(words);
        if (similar.size() > SUGGESTIONS_MAX) {
            return "; 'latchkey server --help' lists the settings";
        }
        return similar.isEmpty()
                ? ""
                : similar.stream()
                        .map(name -> "\"" + spelling.apply(name.setting()) + "\"")
                        .collect(Collectors.joining(" or ", "; did you mean ", "?"));
    }

    private static List<Name> find(List<String> given) {
        List<Name> misspelled =
                best(NAMES, name -> abbreviates(given, name) ? TYPOS_MAX : similarity(given, name.words()));
        if (misspelled.isEmpty()) {
            misspelled = best(NAMES, name -> similarity(given, name.key()));
        }
        if (!misspelled.isEmpty()) {
            return misspelled;
        }
        List<Name> inSection = best(NAMES, name -> wordsInSection(given, name));
        // A single word after another prefix, as in BUILD_ID, is too common to be taken for a setting.
        if (given.size() > 2 || !inSection.isEmpty() || given.getFirst().equals("server")) {
            misspelled = best(NAMES, name -> similarity(tail(given), name.key()));
        }
        List<Name> related = misspelled.isEmpty() ? inSection : misspelled;
        if (related.isEmpty()) {
            related = NAMES.stream()
                    .filter(name -> name.key().getFirst().equals(given.getFirst()))
                    .toList();
            if (related.size() < GROUP_SETTINGS_MIN) {
                return List.of();
            }
        }
        return best(related, name -> 1 + keywords(tail(given), name));
    }

    /** Returns the names with the highest score, if that is positive. */
    private static List<Name> best(List<Name> names, ToIntFunction<Name> score) {
        List<Name> best = new ArrayList<>();
        int highest = 1;
        for (Name name : names) {
            int points = score.applyAsInt(name);
            if (points > highest) {
                highest = points;
                best.clear();
            }
            if (points == highest) {
                best.add(name);
            }
        }
        return best;
    }

    /** Returns a score that falls with each typo, and is 0 if there are too many for the length of the name. */
    private static int similarity(List<String> given, List<String> known) {
        String typed = String.join("", given);
        String name = String.join("", known);
        int allowed = Math.clamp(name.length() / LETTERS_PER_TYPO, typed.startsWith(name) ? 1 : 0, TYPOS_MAX);
        int typos = Math.abs(typed.length() - name.length()) > allowed
                ? Integer.MAX_VALUE
                : EditDistance.between(typed, name);
        return typos > allowed ? 0 : 1 + TYPOS_MAX - typos;
    }

    /** An abbreviation, such as {@code http.tlsCert}, counts as one typo. */
    private static boolean abbreviates(List<String> given, Name name) {
        String typed = String.join("", given);
        String full = String.join("", name.words());
        return given.size() > 2 && full.length() > typed.length() && full.startsWith(typed);
    }

    /** Returns how many leading words a name shares with a setting, or 0 if it is not in the setting's section. */
    private static int wordsInSection(List<String> given, Name name) {
        String typed = String.join("", given);
        if (name.setting().section().isEmpty()) {
            return 0;
        } else if (similarity(given.subList(0, 1), name.words().subList(0, 1)) > 0) {
            typed = name.setting().section() + String.join("", tail(given));
        } else if (!typed.regionMatches(0, String.join("", name.words()), 0, SECTION_LETTERS)) {
            return 0;
        }
        int shared = 1;
        while (shared < name.words().size()
                && typed.startsWith(String.join("", name.words().subList(0, shared + 1)))) {
            shared++;
        }
        return shared;
    }

    /** Counts the given words in the name and the help of a setting. Those in the name count twice. */
    private static int keywords(List<String> given, Name name) {
        List<String> help = split(name.setting().help());
        return given.stream()
                .filter(word -> word.length() >= KEYWORD_LETTERS_MIN)
                .mapToInt(word -> name.key().contains(word) ? 2 : help.contains(word) ? 1 : 0)
                .sum();
    }

    private static List<String> split(String name) {
        return WORD.matcher(name)
                .results()
                .map(MatchResult::group)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }

    private static List<String> tail(List<String> words) {
        return words.subList(1, words.size());
    }
}
