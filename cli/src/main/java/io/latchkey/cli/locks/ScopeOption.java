package io.latchkey.cli.locks;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.protocol.ScopeName;
import picocli.CommandLine.Option;

/** The {@code --scope} option of the commands that take a lock or election name. */
final class ScopeOption {
    @Option(
            names = "--scope",
            paramLabel = "SCOPE",
            description =
                    "Scope of NAME, such as prod; the full name is SCOPE/NAME. Default: $$LATCHKEY_SCOPE, then none.")
    private String scope = "";

    /**
     * Returns the scope, which is empty for none.
     *
     * @throws CliException if it is invalid
     */
    String value() {
        try {
            return ScopeName.require(scope);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the name as the servers list it. A znode path is returned unchanged. */
    String fullName(String name) {
        return value().isEmpty() || name.startsWith("/") ? name : scope + "/" + name;
    }
}
