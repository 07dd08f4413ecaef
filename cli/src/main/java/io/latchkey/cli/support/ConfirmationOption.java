package io.latchkey.cli.support;

import picocli.CommandLine.Option;

/** The options of commands that prompt before changing anything. */
public final class ConfirmationOption {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not prompt for confirmation.")
    private boolean confirmed;

    @Option(names = "--dry-run", description = "Show what would change without changing anything.")
    private boolean dryRun;

    public boolean dryRun() {
        return dryRun;
    }

    /** {@link ClientCommand#confirm Prompts} unless {@code --yes} was given. */
    public void require(ClientCommand command, String question) {
        if (!confirmed) {
            command.confirm(question);
        }
    }
}
