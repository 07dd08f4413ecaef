package io.latchkey.cli.config.gray;

import io.latchkey.cli.config.delivery.AwaitedChange;
import io.latchkey.cli.config.delivery.DeliveryCommand;
import io.latchkey.cli.config.delivery.DeliveryWait;
import io.latchkey.cli.config.delivery.ListGrayCommand;
import io.latchkey.cli.config.publish.AuthorOptions;
import io.latchkey.cli.config.publish.PlanPreview;
import io.latchkey.cli.config.publish.Publisher;
import io.latchkey.cli.config.publish.ReleaseOptions;
import io.latchkey.cli.config.value.ForceOption;
import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.config.value.PlannedChange;
import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.NoContent;
import io.latchkey.cli.support.ValueOutput;
import io.latchkey.server.api.config.Audience;
import io.latchkey.server.api.config.ReleaseOutcome;
import io.latchkey.server.api.delivery.DeliveryClient;
import io.latchkey.server.api.gray.AudienceRequest;
import io.latchkey.server.api.gray.GrayDetail;
import io.latchkey.server.api.gray.GrayList;
import io.latchkey.server.api.gray.GrayPreview;
import io.latchkey.server.api.gray.GrayRequest;
import io.latchkey.server.api.gray.GrayStatus;
import io.latchkey.server.api.gray.PromotionRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "gray",
        description = "Manage gray (canary) releases.",
        subcommands = {
            GrayCommand.StartGray.class,
            ListGrayCommand.class,
            GrayCommand.WidenGray.class,
            GrayCommand.Promote.class,
            GrayCommand.Abort.class
        },
        footer = {
            "  latchkey gray start orders/pool.max 40 --percent 10 -m 'larger pool'",
            "  latchkey gray list orders              show the delivery status",
            "  latchkey gray widen orders 1 --percent 50",
            "  latchkey gray promote orders 1         publish to all instances",
            "  latchkey gray abort orders 1           revert to the published value"
        })
public final class GrayCommand extends CommandGroup {
    /** Warns if a gray release reaches no connected instance, or lists a name that matches none. */
    public static void warnAboutAudience(Audience audience, List<DeliveryClient> clients, Consumer<String> warn) {
        Set<String> connected = connected(clients).map(DeliveryClient::instance).collect(Collectors.toSet());
        List<String> unmatched = Objects.requireNonNullElse(audience.instances(), List.<String>of()).stream()
                .filter(name -> !connected.contains(name))
                .toList();
        if (connected.isEmpty()) {
            warn.accept("WARNING: no connected instance matches this gray release; see 'latchkey delivery' for their"
                    + " names, labels and addresses");
        } else if (!unmatched.isEmpty()) {
            warn.accept("WARNING: these instances are not connected or do not match: " + String.join(", ", unmatched));
        }
    }

    private static Stream<DeliveryClient> connected(List<DeliveryClient> clients) {
        return clients.stream().filter(client -> !client.state().equals("offline"));
    }

    /**
     * Returns the clients of a gray release, or none if it does not exist or cannot be read. Their status only serves warnings, so it must not block a caller who has only write permission.
     */
    private static List<DeliveryClient> clients(ApiClient client, String namespace, int number, Consumer<String> warn)
            throws InterruptedException {
        String path = KeyName.parsePrefix(namespace).namespaceApiPath() + "/gray";
        try {
            return client.get(path, GrayList.class).gray().stream()
                    .filter(release -> release.number() == number)
                    .flatMap(release -> release.clients().stream())
                    .toList();
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.UNAVAILABLE) {
                throw e;
            } else if (e.exitCode() != ExitCode.NOT_FOUND) { // The write that follows reports a missing namespace.
                warn.accept("WARNING: cannot check the delivery status: " + e.getMessage());
            }
            return List.of();
        }
    }

    @Command(
            name = "start",
            description = "Publish a value, or a deletion, to selected instances only.",
            footer = {
                "  latchkey gray start orders/pool.max 40 --percent 10 --dry-run  list the matching instances",
                "  latchkey gray start orders/pool.max 40 --label zone=a -m 'larger pool'",
                "  latchkey gray start orders/pool.max 40 --instance orders-7",
                "  latchkey gray start orders/app.yaml -f app.yaml --address 10.1.0.7"
            })
    static final class StartGray extends ApiCommand {
        @Mixin
        private final PlannedChange value = new PlannedChange();

        @Mixin
        private final AudienceOptions audience = new AudienceOptions();

        @Mixin
        private final ReleaseOptions signature = new ReleaseOptions();

        @Mixin
        private final ForceOption check = new ForceOption();

        @Mixin
        private final DeliveryWait delivery = new DeliveryWait();

        @Option(
                names = "--priority",
                paramLabel = "N",
                description = "If an instance matches several gray releases of a key, the highest priority wins.")
        private int priority;

        @Option(names = "--dry-run", description = "Only list the connected instances that match.")
        private boolean dryRun;

        @Override
        protected CommandResult execute() throws InterruptedException {
            delivery.validate();
            KeyName name = value.key();
            Audience rules = audience.audience();
            KeyChange change = new KeyChange(name.key(), value.read(context().stdin()), null);
            GrayRequest body = new GrayRequest(
                    signature.attribution().signature(), rules, priority, List.of(change.message()), dryRun, "");
            PlanPreview.readDocuments(client(), name, List.of(change))
                    .noteExistingDocuments(signature.values(), this::printNote);
            String path = name.namespaceApiPath() + "/gray";
            if (dryRun) {
                return describe(client().send("POST", path, check.headers(), body, GrayPreview.class));
            }
            GrayStatus started = client().send("POST", path, check.headers(), body, GrayStatus.class);
            ForceOption.printWarnings(started.warnings(), this::printNote);
            warnAboutAudience(started.audience(), started.clients(), this::printNote);
            int count = started.clients().size();
            int number = started.number();
            CommandResult result = new CommandResult(
                    started,
                    name.namespace() + " gray release " + number + ": " + count
                            + (count == 1 ? " instance receives it" : " instances receive it")
                            + "; publish it to all instances with: latchkey gray promote " + name.namespace() + " "
                            + number);
            return delivery.after(result, this::print, client(), List.of(AwaitedChange.ofGray(name, number)));
        }

        private CommandResult describe(GrayPreview preview) {
            warnAboutAudience(preview.audience(), preview.clients(), this::printNote);
            int count = preview.clients().size();
            List<String> lines =
                    new ArrayList<>(List.of(count + (count == 1 ? " instance" : " instances") + " would receive it:"));
            preview.clients().forEach(client -> lines.add("  " + DeliveryCommand.name(client)));
            return new CommandResult(preview, lines);
        }
    }

    @Command(
            name = "widen",
            description = {
                "Change which instances receive a gray release.",
                "The options replace all previous rules, so repeat those that still apply. Instances that no longer"
                        + " match stop receiving the gray release, and a warning lists them."
            },
            footer = "  latchkey gray widen orders 1 --percent 50")
    static final class WidenGray extends ApiCommand {
        @Mixin
        private final DeliveryWait delivery = new DeliveryWait();

        @Mixin
        private final AuthorOptions signature = new AuthorOptions();

        @Mixin
        private final AudienceOptions audience = new AudienceOptions();

        @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Namespace name.")
        private String namespace = "";

        @Parameters(index = "1", paramLabel = "NUMBER", description = "Gray release number; see 'latchkey gray list'.")
        private int number;

        @Override
        protected CommandResult execute() throws InterruptedException {
            delivery.validate();
            KeyName name = KeyName.parsePrefix(namespace);
            String path = name.namespaceApiPath() + "/gray/" + number;
            Map<String, String> headers = signature.attribution().headers();
            AudienceRequest rules = new AudienceRequest(audience.audience(), null);
            ApiClient client = client();
            List<DeliveryClient> before = clients(client, namespace, number, this::printNote);
            GrayStatus answer = client.send("PUT", path, headers, rules, GrayStatus.class);
            warnAboutDropped(before, answer.clients());
            warnAboutAudience(answer.audience(), answer.clients(), this::printNote);
            CommandResult result = new CommandResult(
                    answer,
                    namespace + " gray release " + number + ": "
                            + answer.clients().size() + " instances now receive it");
            return delivery.after(result, this::print, client, List.of(AwaitedChange.ofGray(name, number)));
        }

        private void warnAboutDropped(List<DeliveryClient> before, List<DeliveryClient> after) {
            Set<String> selected = after.stream().map(DeliveryCommand::name).collect(Collectors.toSet());
            List<String> dropped = connected(before)
                    .map(DeliveryCommand::name)
                    .filter(name -> !selected.contains(name))
                    .distinct()
                    .toList();
            if (!dropped.isEmpty()) {
                printNote("WARNING: the new rules replace the previous ones, so these instances no longer receive the"
                        + " gray release: " + String.join(", ", dropped));
            }
        }
    }

    /** Promotes or aborts a gray release. */
    private abstract static class EndGray extends ApiCommand {
        @Mixin
        final ReleaseOptions signature = new ReleaseOptions();

        @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Namespace name.")
        private String namespace = "";

        @Parameters(index = "1", paramLabel = "NUMBER", description = "Gray release number; see 'latchkey gray list'.")
        private int number;

        final KeyName namespace() {
            return KeyName.parsePrefix(namespace);
        }

        final String path() {
            return namespace().namespaceApiPath() + "/gray/" + number;
        }

        final List<DeliveryClient> currentClients() throws InterruptedException {
            return clients(client(), namespace, number, this::printNote);
        }

        final CommandResult result(@Nullable ReleaseOutcome release, String outcome) {
            return new CommandResult(release, namespace + " gray release " + number + " " + outcome);
        }
    }

    @Command(
            name = "promote",
            description = "Publish a gray release to all instances.",
            footer = {
                "  latchkey gray promote orders 1 -m 'canary is healthy'",
                "  latchkey gray promote orders 1 --force      overwrite values published in the meantime",
                "",
                "To bypass the review or a canary's rejection in an emergency:",
                "  latchkey gray promote orders 1 --override -m 'checkout is down'"
            })
    static final class Promote extends EndGray {
        @Option(names = "--force", description = "Overwrite values that were published after the gray release started.")
        private boolean force;

        @Mixin
        private final DeliveryWait delivery = new DeliveryWait();

        @Override
        protected CommandResult execute() throws InterruptedException {
            delivery.validate();
            ReleaseOutcome release = promote(path());
            return delivery.after(
                    result(release, "promoted to all instances; " + Publisher.outcome(release)),
                    this::print,
                    client(),
                    List.of(AwaitedChange.ofReleases(namespace(), List.of(), List.of(release.number()))));
        }

        private ReleaseOutcome promote(String path) throws InterruptedException {
            PromotionRequest body = new PromotionRequest(signature.attribution().signature(), Map.of(), force);
            currentClients().stream()
                    .filter(client -> client.state().equals("refused"))
                    .forEach(client -> printNote("WARNING: " + DeliveryCommand.name(client)
                            + " has rejected this gray release (" + DeliveryCommand.stateWithReason(client) + ")"));
            try {
                ReleaseOutcome release = client().send("POST", path + "/promote", body, ReleaseOutcome.class);
                ForceOption.printWarnings(release.warnings(), this::printNote);
                return release;
            } catch (CliException e) {
                if (e.exitCode() == ExitCode.CONFLICT && !asJson()) {
                    compare(path);
                }
                throw e;
            }
        }

        /** Shows the values published since, next to those that promotion would publish. */
        private void compare(String path) throws InterruptedException {
            GrayDetail release = client().get(path, GrayDetail.class);
            for (GrayDetail.Difference change : release.changes()) {
                if (!change.outdated()) {
                    continue;
                }
                GrayDetail.Published live = change.before();
                String by = live.author() == null ? "" : live.author() + " " + live.comment();
                String label = change.key() + " version " + live.version() + " by " + by.strip();
                if (signature.values().isShown()) {
                    String gray =
                            change.key() + " gray release " + release.status().number();
                    ValueFormatter.diff(label, live.content(), gray, change.after())
                            .forEach(out()::println);
                } else {
                    out().println(label + "; to compare the values, add " + ValueOutput.FLAG);
                }
            }
        }
    }

    @Command(
            name = "abort",
            description = "Abort a gray release and revert to the published values.",
            footer = "  latchkey gray abort orders 1")
    static final class Abort extends EndGray {
        @Override
        protected CommandResult execute() throws InterruptedException {
            client().send("DELETE", path(), signature.attribution().headers(), null, NoContent.class);
            return result(null, "aborted; its instances revert to the published values");
        }
    }
}
