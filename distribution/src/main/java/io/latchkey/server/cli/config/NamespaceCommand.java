package io.latchkey.server.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.server.cli.command.ApiClient;
import io.latchkey.server.cli.command.ApiCommand.KeyCommand;
import io.latchkey.server.cli.command.KeyName;
import io.latchkey.server.cli.command.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "namespace",
        description = "Show the settings of a namespace, or change some: reviews, and how much history is kept.",
        footer = {
            "  latchkey namespace orders",
            "  latchkey namespace orders --review true          values change by approved drafts only",
            "  latchkey namespace orders --color red",
            "  latchkey namespace orders --revisions 20 --revision-days 90"
        })
public final class NamespaceCommand extends KeyCommand {
    @Parameters(paramLabel = "NAMESPACE", description = "Whose settings.")
    private String namespace = "";

    @Option(names = "--description", paramLabel = "TEXT", description = "What it is for.")
    private @Nullable String description;

    @Option(
            names = "--color",
            paramLabel = "COLOR",
            description =
                    "By which people know it in the UI: red, orange, yellow, green, blue, purple, or '' for none.")
    private @Nullable String color;

    @Option(
            names = "--review",
            arity = "1",
            paramLabel = "true|false",
            description = "Whether drafts need approval. It takes two people to end that.")
    private @Nullable Boolean review;

    @Option(
            names = "--review-overlays",
            arity = "1",
            paramLabel = "true|false",
            description = "Whether that is so too for namespaces like NAMESPACE-prod, which applications of Spring and"
                    + " Apollo read besides. Default when reviews begin: true.")
    private @Nullable Boolean overlays;

    @Option(names = "--override", description = "With --review false: without a second person; takes a comment.")
    private boolean override;

    @Option(
            names = {"-m", "--comment"},
            paramLabel = "TEXT",
            description = "Why.")
    private String comment = "";

    @Option(names = "--releases", paramLabel = "N", description = "How many releases are kept; 0: 1000.")
    private @Nullable Integer releases;

    @Option(names = "--release-days", paramLabel = "N", description = "After how many days a release goes; 0: never.")
    private @Nullable Integer releaseDays;

    @Option(names = "--revisions", paramLabel = "N", description = "How many versions of a key are kept; 0: 100.")
    private @Nullable Integer revisions;

    @Option(
            names = "--revision-days",
            paramLabel = "N",
            description = "For how many days a version is kept after the next one came; 0: for ever.")
    private @Nullable Integer revisionDays;

    @Option(names = "--nodes", paramLabel = "N", description = "How many keys and folders there may be; 0: any number.")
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
            description = "Whether 'latchkey audit' tells who reads values.")
    private @Nullable Boolean auditReads;

    @Override
    protected Answer answer() throws InterruptedException {
        String path = KeyName.parsePrefix(namespace).ofNamespace() + "/settings";
        JsonNode settings = client().get(path);
        ObjectNode wanted = settings.deepCopy();
        set(wanted, "description", description);
        set(wanted, "color", color);
        set(wanted, "review", review);
        set(wanted, "reviewOverlays", overlays);
        set(wanted, "releases", releases);
        set(wanted, "releaseDays", releaseDays);
        set(wanted, "revisions", revisions);
        set(wanted, "revisionDays", revisionDays);
        set(wanted, "nodes", nodes);
        set(wanted, "bytes", bytes);
        set(wanted, "auditReads", auditReads);
        if (!wanted.equals(settings)) {
            if (override) {
                wanted.put(Signature.ReleaseSignature.OVERRIDE, true).put("comment", comment);
            }
            settings = client().sendJson("PUT", path, wanted);
            if (!settings.path("reviewEndAskedBy").asText().isEmpty()) {
                say("reviews stay as they are until another person, who may administer " + namespace
                        + ", asks for the same; or add --override -m 'why'");
            }
        }
        Table table = new Table("SETTING", "VALUE");
        settings.properties().stream()
                .filter(each -> !each.getKey().equals("version")) // so that a change takes back nobody else's
                .forEach(each -> table.row(each.getKey(), each.getValue().asText()));
        return new Answer(settings, table);
    }

    private static void set(ObjectNode settings, String name, @Nullable Object value) {
        if (value != null) {
            settings.set(name, ApiClient.JSON.valueToTree(value));
        }
    }
}
