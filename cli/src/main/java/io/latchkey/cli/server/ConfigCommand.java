package io.latchkey.cli.server;

import io.latchkey.cli.support.ClientCommand;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.settings.ConfigException;
import io.latchkey.server.settings.EffectiveYaml;
import io.latchkey.server.settings.ResolvedSettings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.CertificateCheck;
import io.latchkey.server.setup.ServerConfig;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "config",
        description = "Validate server settings and show their effective values.",
        sortOptions = false,
        abbreviateSynopsis = true,
        footer = {
            "  latchkey config --config latchkey.yaml        validate only",
            "  latchkey config --config zoo.cfg --effective  also print the effective settings",
            "",
            "Exit codes: 0 valid, 2 invalid configuration or usage error."
        })
public final class ConfigCommand extends ClientCommand {
    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Configuration file: Latchkey YAML or a ZooKeeper zoo.cfg.")
    private @Nullable Path file;

    @Option(names = "--effective", description = "Print every setting with its source. Secrets are hidden.")
    private boolean effective;

    @Override
    protected int run() {
        try {
            ResolvedSettings settings =
                    SettingsLoader.load(file, context().environment(), SettingOptions.given(spec()));
            ServerConfig config = ServerConfig.of(settings);
            CertificateCheck.run(config);
            settings.notices().forEach(this::printNote);
            if (effective) {
                out().printExact(EffectiveYaml.print(settings));
            } else {
                out().println("the configuration of server " + config.id() + " is valid");
            }
            return ExitCode.OK;
        } catch (ConfigException e) {
            printProblems(this, e);
            return ExitCode.USAGE;
        }
    }

    /** Prints one line per problem. */
    static void printProblems(ClientCommand command, ConfigException problems) {
        String.valueOf(problems.getMessage()).lines().forEach(command::printNote);
    }
}
