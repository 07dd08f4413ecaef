package io.latchkey.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Translates the commands that users of other tools type. They appear in neither the help nor shell completion. */
final class CommandAliases {
    private static final Map<String, String> ALIASES = Map.of("set", "put", "delete", "rm", "version", "--version");

    private CommandAliases() {}

    static String[] resolve(String... args) {
        List<String> words = new ArrayList<>(List.of(args));
        if (!words.isEmpty() && words.get(0).equals("help")) {
            // Without options, nothing can consume --help and run the command.
            words = new ArrayList<>(Stream.of(args)
                    .skip(1)
                    .takeWhile(word -> !word.startsWith("-"))
                    .toList());
            words.add("--help");
        }
        if (!words.isEmpty()) {
            words.set(0, ALIASES.getOrDefault(words.get(0), words.get(0)));
        }
        return words.toArray(String[]::new);
    }
}
