package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyCommand;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.MessageType;
import io.latchkey.server.api.config.NamespaceOptions;
import io.latchkey.server.api.config.PublicationPlan;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "namespace",
        description =
                "Show or change the settings of a namespace.%nSettings cover reviews, rollouts, history retention and limits.",
        footer = {
            "  latchkey namespace orders",
            "  latchkey namespace orders --review true          require approved drafts for every change",
            "  latchkey namespace orders --steps 1,25%%,all --hold 5m --require-rollout true",
            "  latchkey namespace orders --color red",
            "  latchkey namespace orders --versions 20 --version-days 90"
        })
public final class NamespaceCommand extends KeyCommand {
    @Parameters(paramLabel = "NAMESPACE", description = "Namespace name.")
    private String namespace = "";

    @Option(names = "--description", paramLabel = "TEXT", description = "Description shown in the admin UI.")
    private @Nullable String description;

    @Option(
            names = "--color",
            paramLabel = "COLOR",
            description = "Color in the admin UI: red, orange, yellow, green, blue, purple, or '' for none.")
    private @Nullable String color;

    @Option(
            names = "--review",
            arity = "1",
            paramLabel = "true|false",
            description = "Require approved drafts for every change. Disabling reviews requires two users.")
    private @Nullable Boolean review;

    @Option(
            names = "--review-overlays",
            arity = "1",
            paramLabel = "true|false",
            description =
                    "Also require reviews for overlay namespaces such as NAMESPACE-prod, which Spring and Apollo clients"
                            + " read too. Default when reviews are enabled: true.")
    private @Nullable Boolean overlays;

    @Mixin
    private final StepOptions steps = new StepOptions();

    @Option(names = "--no-plan", description = "Remove the default rollout plan that --steps and --hold have set.")
    private boolean noPlan;

    @Option(
            names = "--require-rollout",
            arity = "1",
            paramLabel = "true|false",
            description =
                    "Reject every change that is neither a rollback nor a rollout as careful as the namespace's plan.")
    private @Nullable Boolean rolloutRequired;

    @Option(
            names = "--rollout-overlays",
            arity = "1",
            paramLabel = "true|false",
            description =
                    "If rollouts are required, also require them for overlay namespaces such as NAMESPACE-prod and"
                            + " application, which Spring and Apollo clients read too. Default: true.")
    private @Nullable Boolean rolloutOverlays;

    @Option(
            names = "--override",
            description = "With --review false: disable reviews without a second user. Requires --comment.")
    private boolean override;

    @Option(
            names = {"-m", "--comment"},
            paramLabel = "TEXT",
            description = "With --override: reason to record.")
    private String comment = "";

    @Option(names = "--releases", paramLabel = "N", description = "Number of releases to retain. 0: the default, 1000.")
    private @Nullable Integer releases;

    @Option(
            names = "--release-days",
            paramLabel = "N",
            description = "Delete releases after this many days. 0: no age limit.")
    private @Nullable Integer releaseDays;

    @Option(
            names = "--versions",
            paramLabel = "N",
            description = "Number of versions to retain per key. 0: the default, 100.")
    private @Nullable Integer versions;

    @Option(
            names = "--version-days",
            paramLabel = "N",
            description = "Delete a version this many days after it was replaced. 0: no age limit.")
    private @Nullable Integer versionDays;

    @Option(names = "--keys", paramLabel = "N", description = "Maximum number of keys and folders. 0: unlimited.")
    private @Nullable Integer nodes;

    @Option(
            names = "--bytes",
            paramLabel = "N",
            description = "Maximum bytes of all values, including old versions, drafts and gray releases."
                    + " 0: half of the cluster's data limit.")
    private @Nullable Integer bytes;

    @Option(
            names = "--audit-reads",
            arity = "1",
            paramLabel = "true|false",
            description = "Record reads of values in the audit log.")
    private @Nullable Boolean auditReads;

    @Override
    protected CommandResult execute() throws InterruptedException {
        if (noPlan && steps.areGiven()) {
            throw usageError("--no-plan cannot be combined with the options of a plan");
        }
        steps.validate();
        String path = KeyName.parsePrefix(namespace).namespaceApiPath() + "/settings";
        NamespaceOptions settings = client().get(path, NamespaceOptions.class);
        if (!merge(settings, changes(settings, false)).equals(settings)) {
            settings = client().send("PUT", path, merge(settings, changes(settings, override)), NamespaceOptions.class);
            if (settings.status() != null && !"".equals(settings.status().reviewEndAskedBy())) {
                printNote("reviews stay enabled until a second administrator of " + namespace
                        + " requests the same change; to bypass this, add --override -m 'reason'");
            }
        }
        Table table = new Table("SETTING", "VALUE");
        Map<String, @Nullable Object> fields = MessageType.members(settings);
        fields.remove("version"); // The version only guards against overwriting a concurrent update.
        fields.forEach((name, value) -> table.row(
                name,
                value instanceof PublicationPlan plan ? RolloutPlan.of(plan).describe() : String.valueOf(value)));
        return new CommandResult(settings, table);
    }

    /** Merges the documents, so that the request does not reset a setting that only a newer server knows. */
    private static NamespaceOptions merge(NamespaceOptions current, NamespaceOptions changes) {
        ObjectNode merged = Json.tree(current).deepCopy();
        return Json.bind(merged.setAll((ObjectNode) Json.tree(changes)), NamespaceOptions.class);
    }

    /** Returns only the settings that the options change. */
    private NamespaceOptions changes(NamespaceOptions current, boolean overrides) {
        Optional<PublicationPlan> plan = steps.areGiven()
                ? Optional.of(steps.applyTo(new NamespacePlan(current, false).ownPlan())
                        .message(true))
                : noPlan && current.rolloutPlan() != null ? Optional.empty() : null;
        return new NamespaceOptions(
                description,
                color,
                review,
                overlays,
                new NamespaceOptions.Limits(releases, releaseDays, versions, versionDays, nodes, bytes),
                auditReads,
                plan,
                rolloutOverlays,
                rolloutRequired,
                null,
                null,
                overrides,
                overrides ? comment : null);
    }
}
