package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.ValueOutput;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for the author, comment and override of a change. */
public final class ReleaseOptions {
    @Mixin
    private final AuthorOptions author = new AuthorOptions();

    @Option(
            names = "--override",
            description =
                    "Bypass review, a required rollout and a canary's rejection. Requires --comment and the administer permission on the namespace.")
    private boolean override;

    public ValueOutput values() {
        return author.values();
    }

    public Attribution attribution() {
        return author.attribution().withOverride(override);
    }
}
