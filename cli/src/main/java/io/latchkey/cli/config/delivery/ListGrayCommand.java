package io.latchkey.cli.config.delivery;

import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.config.Audience;
import io.latchkey.server.api.config.GrayOverview;
import io.latchkey.server.api.delivery.DeliveryClient;
import io.latchkey.server.api.delivery.DeliveryCounts;
import io.latchkey.server.api.gray.GrayList;
import io.latchkey.server.api.gray.GrayStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        GrayList answer = client().get(KeyName.parsePrefix(namespace).namespaceApiPath() + "/gray", GrayList.class);
        return new CommandResult(answer, lines(answer.gray()));
    }

    /** Describes the delivery status of each gray release. */
    static List<String> lines(List<GrayStatus> releases) {
        Table table =
                new Table("NUMBER", "KEYS", "FOR", "APPLIED", "PENDING", "REFUSED", "OFFLINE", "AUTHOR", "COMMENT");
        List<String> reasons = new ArrayList<>();
        for (GrayStatus release : releases) {
            DeliveryCounts counts = release.counts();
            table.row(
                    String.valueOf(release.number()),
                    release.keys().stream().map(GrayStatus.Key::key).collect(Collectors.joining(" ")),
                    audience(release.audience()),
                    String.valueOf(counts.applied()),
                    String.valueOf(counts.pending()),
                    String.valueOf(counts.refused()),
                    String.valueOf(counts.offline()),
                    release.author(),
                    release.comment());
            for (DeliveryClient client : release.clients()) {
                if (!COUNTED.contains(client.state())) {
                    reasons.add(release.number() + ": " + DeliveryCommand.name(client) + ": "
                            + DeliveryCommand.stateWithReason(client));
                }
            }
        }
        return Stream.concat(table.lines().stream(), reasons.stream()).toList();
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
