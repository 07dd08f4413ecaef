package io.latchkey.cli.support;

import java.io.Console;
import org.jspecify.annotations.Nullable;

/** Prompts the user at the terminal. */
public final class Terminal {
    private Terminal() {}

    /**
     * Prompts for a line.
     *
     * @param otherwise advice for when there is no terminal
     */
    static String line(String question, String otherwise) {
        return requireInput(console(otherwise).readLine("%s: ", CommandOutput.line(question)), question);
    }

    /** Prompts for a password without echoing it. */
    static String password(String question, String otherwise) {
        char[] typed = console(otherwise).readPassword("%s: ", CommandOutput.line(question));
        return requireInput(typed == null ? null : new String(typed), question);
    }

    /** Prompts twice, because the input is not echoed. */
    public static String newPassword(String user, String otherwise) {
        String password = password("New password for " + user, otherwise);
        if (!password.equals(password("Repeat the password", otherwise))) {
            throw new CliException("the passwords do not match; nothing was changed");
        }
        return password;
    }

    @SuppressWarnings("SystemConsoleNull")
    private static Console console(String otherwise) {
        Console console = System.console();
        if (console == null) {
            throw new CliException(ExitCode.USAGE, "cannot prompt without a terminal; " + otherwise);
        }
        return console;
    }

    private static String requireInput(@Nullable String response, String question) {
        if (response == null || response.isEmpty()) {
            throw new CliException("no input for '" + question + "'; nothing was changed");
        }
        return response;
    }
}
