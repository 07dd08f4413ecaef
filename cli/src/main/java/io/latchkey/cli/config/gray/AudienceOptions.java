package io.latchkey.cli.config.gray;

import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.api.config.Audience;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The audience of a gray release. A client must match every option. */
public final class AudienceOptions {
    private static final int ALL = 100;

    @Option(
            names = "--label",
            paramLabel = "NAME=VALUE",
            description = "Select instances with this label, as shown by 'latchkey delivery'.")
    private Map<String, String> labels = Map.of();

    @Option(
            names = "--address",
            paramLabel = "ADDRESS",
            description = "Select instances at this IP address or in this CIDR range, such as 10.1.0.0/16.")
    private List<String> addresses = List.of();

    @Option(
            names = "--instance",
            paramLabel = "NAME",
            description = "Select the instance with this name, as shown by 'latchkey delivery'. Repeatable.")
    private List<String> instances = List.of();

    @Option(
            names = "--percent",
            paramLabel = "N",
            description = "Select this percentage of instances. Raising it keeps the instances already selected.")
    private int percent = ALL;

    /** Returns whether any audience option was given. */
    public boolean areGiven() {
        return !labels.isEmpty() || !addresses.isEmpty() || !instances.isEmpty() || percent != ALL;
    }

    /** @throws CliException if no option was given */
    public Audience audience() {
        if (!areGiven()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "select instances with --instance, --label, --address, or --percent below 100; to publish to all instances, use"
                            + " 'latchkey put' or 'latchkey gray promote'");
        }
        return new Audience(labels, addresses, instances, percent);
    }
}
