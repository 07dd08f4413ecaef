package io.latchkey.server.settings;

import java.util.List;

/**
 * Thrown for an invalid configuration. The message has one line per problem, with its location, the error and the rule.
 */
public final class ConfigException extends Exception {
    private static final long serialVersionUID = 1;

    public ConfigException(List<String> problems) {
        super(String.join(System.lineSeparator(), problems));
    }

    public ConfigException(String problem) {
        super(problem);
    }
}
