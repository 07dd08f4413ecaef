package io.latchkey.cli.config;

import picocli.CommandLine.Option;

/** The options for the author and comment of a request. */
final class AuthorOptions {
    @Option(
            names = "--author",
            paramLabel = "NAME",
            description = "Author to record. Default: $$LATCHKEY_AUTHOR, then your user name.")
    private String author = "";

    @Option(
            names = {"-m", "--comment"},
            paramLabel = "TEXT",
            description = "Comment to record in the history.")
    private String comment = "";

    Attribution attribution() {
        return new Attribution(author, comment, false);
    }
}
