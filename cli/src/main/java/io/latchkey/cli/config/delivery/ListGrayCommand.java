package io.latchkey.cli.config.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.config.Audience;
import io.latchkey.server.api.config.GrayOverview;
import io.latchkey.server.api.delivery.DeliveryClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "list",
        description = "List active gray releases and their delivery status.",
        footer = "  latchkey gray list orders")
public final class ListGrayCommand extends ApiCommand {
    /** The states that need no reason. */
    private static final Set<String> COUNTED = Set.of("applied", "pending", "offline");

    @Parameters(paramLabel = "NAMESPACE", description = "Namespace name.")
    private String namespace = "";

    @Override
    protected CommandResult execute() throws InterruptedException {
        JsonNode answer = client().get(KeyName.parsePrefix(namespace).namespaceApiPath() + "/gray");
        return new CommandResult(answer, lines(answer));
    }

    /** Describes the delivery status of each gray release. */
    static List<String> lines(JsonNode answer) {
        List<String> lines =
                new ArrayList<>(Table.of("NUMBER, KEYS, FOR, APPLIED, PENDING, REFUSED, OFFLINE, AUTHOR, COMMENT")
                        .with("KEYS", release -> String.join(" ", Table.texts(release.path("keys"), "key")))
                        .with("FOR", release -> audience(Json.bind(release, Audience.class)))
                        .rows(answer.path("gray"))
                        .lines());
        for (JsonNode release : answer.path("gray")) {
            for (JsonNode client : release.path("clients")) {
                if (!COUNTED.contains(client.path("state").asText())) {
                    lines.add(release.path("number").asText() + ": "
                            + DeliveryCommand.name(Json.bind(client, DeliveryClient.class)) + ": "
                            + DeliveryCommand.stateWithReason(Json.bind(client, DeliveryClient.class)));
                }
            }
        }
        return lines;
    }

    /** Describes an entry of {@code activeGray} in a response. */
    public static String describe(GrayOverview gray) {
        int more = gray.changed() - gray.keys().size();
        return "gray release " + gray.number() + " (" + String.join(", ", gray.keys())
                + (more > 0 ? " and " + more + " more" : "") + " for " + audience(gray.audience()) + ")";
    }

    /** Summarizes the audience. */
    public static String audience(Audience rules) {
        List<String> parts = new ArrayList<>();
        if (rules.labels() != null) {
            rules.labels().forEach((name, value) -> parts.add(name + "=" + value));
        }
        parts.addAll(Objects.requireNonNullElse(rules.addresses(), List.of()));
        parts.addAll(Objects.requireNonNullElse(rules.instances(), List.of()));
        if (rules.percent() != null && rules.percent() < 100) {
            parts.add(rules.percent() + "%");
        }
        return String.join(" ", parts);
    }
}
