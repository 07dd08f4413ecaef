package io.latchkey.server.settings;

import io.latchkey.server.settings.SourcedValue.Source;
import java.util.ArrayList;
import java.util.List;

/** Collects all configuration errors, so that they are reported together. */
final class ValidationErrors {
    private static final int PROBLEMS_MAX = 50;

    private final List<String> problems = new ArrayList<>();

    void add(String problem) {
        if (problems.size() < PROBLEMS_MAX) {
            problems.add(problem);
        }
    }

    /**
     * Adds an error for a malformed value. Secrets are not echoed.
     *
     * @param reason text to append after the expected syntax, possibly empty
     */
    void addInvalidValue(Setting<?> setting, SourcedValue given, String reason) {
        if (given.source() == Source.ENVIRONMENT && given.text().isBlank()) {
            // Empty is not treated as unset, because a variable meant to supply servers or a certificate may have
            // failed to expand.
            add(given.location() + " is empty; unset it, or set it to " + setting.expected());
            return;
        }
        String withoutPassword = given.text().replaceFirst("^(\\w+://)?[^/:]*:.*@", "$1...@");
        String shown = setting.secret() ? "the value" : "\"" + withoutPassword + "\"";
        boolean unit = !setting.secret() && given.text().matches("\\s*\\d+\\s*[A-Za-z]+\\s*");
        String without = unit && setting.kind().range() != null ? ", without a unit" : "";
        add(given.location() + ": " + shown + " must be " + setting.expected() + without + reason);
    }

    void throwIfAny() throws ConfigException {
        if (!problems.isEmpty()) {
            throw new ConfigException(problems);
        }
    }
}
