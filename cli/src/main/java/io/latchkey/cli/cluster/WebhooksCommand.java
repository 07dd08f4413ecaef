package io.latchkey.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AdminCommand;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.SecretFile;
import io.latchkey.cli.support.Table;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
            JsonNode response = queryNode(WEBHOOKS);
            if (response.path("webhooks").isEmpty()) {
                return new CommandResult(response, "no webhooks; add one with 'latchkey webhooks add NAME URL'");
            }
            Table table = new Table(
                    "NAME", "HOST", "EVENTS", "NAMESPACES", "FORMAT", "DELIVERED", "PENDING", "LOST", "LAST ERROR");
            for (JsonNode webhook : response.path("webhooks")) {
                table.row(
                        webhook.path("name").asText(),
                        URI.create(webhook.path("url").asText()).getAuthority(), // The path may be a credential.
                        events(webhook),
                        filter(webhook.path("namespaces")),
                        webhook.path("format").asText(STANDARD),
                        webhook.path("delivered").asText(),
                        webhook.path("pending").asText(),
                        webhook.path("lost").asText(),
                        webhook.path("lastError").asText(""));
            }
            return new CommandResult(response, table);
        }

        /** The default events of a chat format are too many for a column. */
        private static String events(JsonNode webhook) {
            JsonNode events = webhook.path("events");
            boolean standard = webhook.path("format").asText(STANDARD).equals(STANDARD);
            return standard || events.size() <= EVENTS_SHOWN_MAX ? filter(events) : events.size() + " types";
        }

        private static String filter(JsonNode names) {
            return names.isEmpty() ? "all" : Table.joined(names);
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
            Map<String, Object> body =
                    new HashMap<>(Map.of("name", name, "url", url, "events", events, "namespaces", namespaces));
            body.put("format", format);
            if (authorizationFile != null) {
                body.put(
                        "authorization",
                        SecretFile.read(authorizationFile, "the authorization header")
                                .strip());
            }
            if (serviceSecretFile != null) {
                body.put(
                        "serviceSecret",
                        SecretFile.read(serviceSecretFile, "the service secret").strip());
            }
            JsonNode webhook = send("POST", WEBHOOKS, body);
            if (!asJson()) {
                printNote("added webhook " + name + "; its signing secret will not be shown again");
            }
            return new CommandResult(webhook, webhook.path("secret").asText());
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
            JsonNode result = send("POST", WEBHOOKS + "/" + KeyName.encode(name) + "/test", Map.of());
            return result.path("delivered").asBoolean()
                    ? new CommandResult(
                            result, "delivered: HTTP " + result.path("status").asInt())
                    : new CommandResult(
                                    result,
                                    "not delivered: " + result.path("error").asText())
                            .with(ExitCode.FAILED);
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
            send("DELETE", WEBHOOKS + "/" + KeyName.encode(name), null);
            return asJson() ? CommandResult.NONE : new CommandResult(null, "removed webhook " + name);
        }
    }
}
