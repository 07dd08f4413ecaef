package io.latchkey.cli.cluster;

import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.SecretFile;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.cluster.EmptyRequest;
import io.latchkey.server.api.webhook.WebhookInfo;
import io.latchkey.server.api.webhook.WebhookList;
import io.latchkey.server.api.webhook.WebhookRequest;
import io.latchkey.server.api.webhook.WebhookTestResult;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "webhooks",
        description = "Send configuration events to chat and CI systems.",
        subcommands = {
            WebhooksCommand.ListWebhooks.class,
            WebhooksCommand.AddWebhook.class,
            WebhooksCommand.TestWebhook.class,
            WebhooksCommand.RemoveWebhook.class
        },
        footer = {
            "  latchkey webhooks add ci https://ci.example/hooks/latchkey --event release",
            "  latchkey webhooks test ci",
            "  latchkey webhooks list",
            "  latchkey webhooks remove ci"
        })
public final class WebhooksCommand extends CommandGroup {
    private static final String WEBHOOKS = "/webhooks";
    private static final String STANDARD = "standard";

    @Command(
            name = "list",
            description = "List webhooks and their delivery status.",
            footer = {"  latchkey webhooks list", "  latchkey webhooks list -o json    include the full URLs"})
    static final class ListWebhooks extends AdminCommand {
        private static final int EVENTS_SHOWN_MAX = 4;

        @Override
        protected CommandResult execute() throws InterruptedException {
            WebhookList response = get(WEBHOOKS, WebhookList.class);
            if (response.webhooks().isEmpty()) {
                return new CommandResult(response, "no webhooks; add one with 'latchkey webhooks add NAME URL'");
            }
            Table table = new Table(
                    "NAME", "HOST", "EVENTS", "NAMESPACES", "FORMAT", "DELIVERED", "PENDING", "LOST", "LAST ERROR");
            for (WebhookInfo webhook : response.webhooks()) {
                table.row(
                        webhook.name(),
                        URI.create(webhook.url()).getAuthority(), // The path may be a credential.
                        events(webhook),
                        filter(webhook.namespaces()),
                        webhook.format(),
                        String.valueOf(webhook.delivered()),
                        String.valueOf(webhook.pending()),
                        String.valueOf(webhook.lost()),
                        Objects.toString(webhook.lastError(), ""));
            }
            return new CommandResult(response, table);
        }

        /** The default events of a chat format are too many for a column. */
        private static String events(WebhookInfo webhook) {
            List<String> events = webhook.events();
            boolean standard = webhook.format().equals(STANDARD);
            return standard || events.size() <= EVENTS_SHOWN_MAX ? filter(events) : events.size() + " types";
        }

        private static String filter(List<String> names) {
            return names.isEmpty() ? "all" : String.join(", ", names);
        }
    }

    @Command(
            name = "add",
            description =
                    "Add a webhook and print its signing secret to standard output.%nThe secret is shown only once.",
            footer = {
                "  (umask 077; latchkey webhooks add ci https://ci.example/hooks/latchkey > ci.secret)",
                "  latchkey webhooks add chat https://chat.example/hooks/k3v9 --format slack --namespace orders"
            })
    static final class AddWebhook extends AdminCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "Name used in listings, metrics and alerts.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "URL", description = "URL that receives each event as a POST request.")
        private String url = "";

        @Option(
                names = "--event",
                split = ",",
                hideParamSyntax = true,
                paramLabel = "TYPE[,TYPE...]",
                description = "Event type, such as release.published, or category: release, gray, review or rollout."
                        + " Repeatable. Default: outcomes, pauses and review requests for chat formats, otherwise all"
                        + " events.")
        private List<String> events = List.of();

        @Option(
                names = "--namespace",
                split = ",",
                hideParamSyntax = true,
                paramLabel = "NS[,NS...]",
                description = "Send only the events of this namespace. Repeatable. Default: all namespaces.")
        private List<String> namespaces = List.of();

        @Option(
                names = "--format",
                paramLabel = "FORMAT",
                description = "Request format: standard, slack (also for Mattermost and Google Chat), teams, dingtalk,"
                        + " feishu or github. Default: standard.")
        private String format = STANDARD;

        @Option(
                names = "--authorization-file",
                paramLabel = "FILE",
                description = "File containing the value of the Authorization header, such as 'Bearer TOKEN'."
                        + " Required for github.")
        private @Nullable Path authorizationFile;

        @Option(
                names = "--service-secret-file",
                paramLabel = "FILE",
                description = "File containing the signing secret of a DingTalk or Feishu bot.")
        private @Nullable Path serviceSecretFile;

        @Override
        protected CommandResult execute() throws InterruptedException {
            WebhookRequest request = new WebhookRequest(
                    name,
                    url,
                    events,
                    namespaces,
                    format,
                    read(authorizationFile, "the authorization header"),
                    read(serviceSecretFile, "the service secret"));
            WebhookInfo webhook = send("POST", WEBHOOKS, request, WebhookInfo.class);
            if (!asJson()) {
                printNote("added webhook " + name + "; its signing secret will not be shown again");
            }
            return new CommandResult(webhook, Objects.requireNonNull(webhook.secret()));
        }

        private static @Nullable String read(@Nullable Path file, String what) {
            return file == null ? null : SecretFile.read(file, what).strip();
        }
    }

    @Command(
            name = "test",
            description = "Send a webhook.test event and report the receiver's response. Exits with code 1 unless the"
                    + " receiver accepts it.",
            footer = "  latchkey webhooks test ci")
    static final class TestWebhook extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "Webhook name.")
        private String name = "";

        @Override
        protected CommandResult execute() throws InterruptedException {
            WebhookTestResult result = send(
                    "POST",
                    WEBHOOKS + "/" + KeyName.encode(name) + "/test",
                    new EmptyRequest(),
                    WebhookTestResult.class);
            return result.delivered()
                    ? new CommandResult(result, "delivered: HTTP " + result.status())
                    : new CommandResult(result, "not delivered: " + result.error()).with(ExitCode.FAILED);
        }
    }

    @Command(
            name = "remove",
            description = "Remove a webhook and discard its pending events.",
            footer = "  latchkey webhooks remove ci")
    static final class RemoveWebhook extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "Webhook name.")
        private String name = "";

        @Override
        protected CommandResult execute() throws InterruptedException {
            delete(WEBHOOKS + "/" + KeyName.encode(name));
            return asJson() ? CommandResult.NONE : new CommandResult(null, "removed webhook " + name);
        }
    }
}
