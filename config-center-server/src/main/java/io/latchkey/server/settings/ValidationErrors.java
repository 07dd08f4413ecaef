package io.latchkey.server.settings;

import io.latchkey.server.settings.ResolvedSettings.SourcedValue;
import io.latchkey.server.settings.ResolvedSettings.SourcedValue.Source;
import java.util.ArrayList;
import java.util.List;

/** Collects all problems of a configuration, so that its author is told all of them at once. */
final class ValidationErrors {
    private static final int PROBLEMS_MAX = 50;

    private final List<String> problems = new ArrayList<>();

    void add(String problem) {
        if (problems.size() < PROBLEMS_MAX) {
            problems.add(problem);
        }
    }

    /**
     * Adds a value that does not have the form of its setting. A secret is not repeated.
     *
     * @param why what to say behind the right form; may be empty
     */
    void wrong(Setting<?> setting, SourcedValue given, String why) {
        if (given.source() == Source.ENVIRONMENT && given.text().isBlank()) {
            // not the same as unset: a variable that was meant to bring a list of servers or a certificate did not
            add(given.place() + " is empty; unset it, or set it to " + setting.expected());
            return;
        }
        String shown = setting.secret() ? "the value" : "\"" + given.text() + "\"";
        boolean unit = !setting.secret() && given.text().matches("\\s*\\d+\\s*[A-Za-z]+\\s*");
        String without = unit && setting.expected().startsWith("a whole number") ? ", without a unit" : "";
        add(given.place() + ": " + shown + " must be " + setting.expected() + without + why);
    }

    void throwIfAny() throws ConfigException {
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
    }
}
