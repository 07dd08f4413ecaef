package io.latchkey.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.config.description.DescriptionImport;
import io.latchkey.cli.config.publish.ChangePlan;
import io.latchkey.cli.config.publish.PlanExecutor;
import io.latchkey.cli.config.publish.PlanOptions;
import io.latchkey.cli.config.publish.RolloutOptions;
import io.latchkey.cli.migration.ApolloExport;
import io.latchkey.cli.migration.ApolloNamespace;
import io.latchkey.cli.migration.ApolloNamespaceFilter;
import io.latchkey.cli.migration.ApolloReleases;
import io.latchkey.cli.migration.ImportBatch;
import io.latchkey.cli.migration.NacosExport;
import io.latchkey.cli.migration.SpringRepository;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.config.NamespaceFormats;
import io.latchkey.server.api.config.NamespaceFormats.Declaration;
import io.latchkey.server.api.plan.PlanRequest.OnConflict;
import io.latchkey.server.api.plan.PlanStep;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "import",
        description = {
            "Import files, or Nacos, Apollo, Spring or ZooKeeper data.",
            "Nacos and Apollo exports are detected automatically and imported where their clients expect them."
        },
        footer = {
            "  latchkey import orders orders.zip",
            "  latchkey import orders application.yaml --split        a key for each property",
            "  latchkey import orders config/ --on-conflict overwrite --dry-run",
            "  latchkey import orders nacos_config_export.zip",
            "  latchkey import --all apollo_config_export.zip --env PRO",
            "  latchkey import orders apollo_config_export.zip        only this application",
            "  latchkey import --from spring config-repo              a Spring Cloud Config repository",
            "  latchkey import zookeeper /var/lib/zookeeper"
        })
public final class ImportCommand extends ApiCommand {
    /** The source format of the files. */
    enum SourceFormat {
        /** Detect the format. */
        auto,
        /** Each file is a key. */
        files,
        nacos,
        apollo,
        /** A Spring Cloud Config repository. */
        spring
    }

    @Mixin
    private final SpringImportOptions spring = new SpringImportOptions();

    @Mixin
    private final PlanOptions options = new PlanOptions();

    @Mixin
    private final RolloutOptions rollouts = new RolloutOptions();

    @Option(names = "--draft", description = "Save the values as drafts for review instead of publishing them.")
    private boolean draft;

    @Mixin
    private final SplitOptions split = new SplitOptions();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NAMESPACE",
            description = "Destination: NAMESPACE or NAMESPACE/FOLDER/. Omit it with --all or --from spring.")
    private @Nullable String namespace;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIR|FILE",
            description = "Directory, zip archive, export file or file to split.")
    private @Nullable Path from;

    @Option(names = "--all", description = "Import every application of an Apollo export into its own namespaces.")
    private boolean all;

    @Option(
            names = "--env",
            paramLabel = "ENVIRONMENT",
            description = "Environment to import, if the Apollo export has several.")
    private String environment = "";

    @Option(
            names = "--released",
            paramLabel = "URL",
            description =
                    "URL of Apollo's config service (apollo.meta). Imports the released values instead of the export's,"
                            + " which include unreleased edits.")
    private @Nullable URI released;

    @Option(
            names = "--keep-order",
            description =
                    "Store the items of each Apollo namespace in one file, in their order. Use it for applications"
                            + " that set apollo.property.order.enable.")
    private boolean keepOrder;

    @Option(
            names = "--on-conflict",
            paramLabel = "skip|overwrite|abort",
            description =
                    "Action if a key has a different value: skip the key, overwrite it, or abort without any change."
                            + " Default: abort.")
    private OnConflict onConflict = OnConflict.abort;

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Import only keys under this prefix, and strip the prefix. For Apollo:"
                    + " APPLICATION[/ENVIRONMENT[/CLUSTER[/NAMESPACE]]].")
    private String prefix = "";

    @Option(
            names = "--from",
            paramLabel = "files|nacos|apollo|spring",
            description = "Source format, if it is not detected automatically. Use spring for a Spring Cloud Config"
                    + " repository, whose files go to one namespace per application and profile.")
    private SourceFormat origin = SourceFormat.auto;

    @Override
    protected CommandResult execute() throws InterruptedException {
        rollouts.validate();
        if (draft) {
            rollouts.rejectForDrafts();
        }
        if (origin == SourceFormat.spring && !split.isSpecified()) {
            if (namespace == null || from != null || !environment.isEmpty() || released != null) {
                throw usageError("--from spring requires a directory, and no namespace, --env or --released; use '"
                        + SpringRepository.COMMAND + "'");
            }
            return publish(spring.read(Path.of(namespace), prefix, options.check(), this::printNote));
        } else if (spring.hasSearchPaths()) {
            throw usageError("--search-paths requires --from spring");
        } else if (split.isSpecified() && keepOrder) {
            throw usageError(
                    "--split creates keys, which are sorted by name; to keep the order, publish the file as one"
                            + " key with 'latchkey put'");
        } else if (split.isSpecified()) {
            return publish(List.of(splitFile()));
        }
        if (all && namespace != null && from == null) {
            from = Path.of(namespace);
            namespace = null;
        }
        if (from == null || all != (namespace == null)) {
            throw usageError(
                    "missing arguments; use 'latchkey import NAMESPACE DIR', 'latchkey import --all FILE' or 'latchkey"
                            + " import zookeeper'. For a Spring Cloud Config repository, run: "
                            + SpringRepository.COMMAND);
        }
        InputFiles given = InputFiles.isOneFile(from) ? InputFiles.readOne(from) : InputFiles.read(from);
        printSkipped(given);
        return publish(incoming(from, given, namespace == null ? null : folder(namespace)));
    }

    private CommandResult publish(List<ImportBatch> incoming) throws InterruptedException {
        ApiClient client = client();
        List<ChangePlan> plans = new ArrayList<>();
        for (ImportBatch one : incoming) {
            ChangePlan plan = ChangePlan.request(client, one.to(), one.values(), false, onConflict);
            if (origin == SourceFormat.spring) {
                SpringImportOptions.checkStrayFiles(
                        one, plan.existing(), onConflict == OnConflict.abort, this::printNote);
            } else if (origin == SourceFormat.apollo && onConflict != OnConflict.skip) {
                rejectOverridingKeys(one, plan.existing());
            }
            plans.add(plan);
        }
        rejectConflicts(plans);
        DescriptionImport descriptions = new DescriptionImport(
                client, onConflict == OnConflict.overwrite, options.isDryRun(), humanOutput(), this::printNote);
        if (draft && !options.isDryRun()) {
            CommandResult saved = DraftBatch.saveAll(client, plans, options, this::printNote);
            for (ImportBatch one : incoming) {
                saved = saved.with(Math.max(saved.exitCode(), storeMetadata(client, one, descriptions)));
            }
            return saved;
        }
        PlanExecutor run = options.executor(client, rollouts, humanOutput(), this::printNote);
        PlanExecutor.Outcome outcome = run.perform(plans);
        ArrayNode done = outcome.results();
        int exitCode = outcome.exitCode();
        int imported = done.size() - (exitCode == ExitCode.OK ? 0 : 1);
        incoming.subList(imported, incoming.size()).forEach(one -> descriptions.skip(one.to(), one.descriptions()));
        for (int i = 0; i < imported; i++) {
            ImportBatch one = incoming.get(i);
            exitCode = Math.max(exitCode, storeMetadata(client, one, descriptions));
            printSummary(one, plans.get(i).others().size(), done.get(i));
        }
        return run.awaitDelivery(rollouts.delivery(), new CommandResult(done, List.of()).with(exitCode), this::print);
    }

    /** Returns the exit code. */
    private int storeMetadata(ApiClient client, ImportBatch one, DescriptionImport descriptions)
            throws InterruptedException {
        if (!options.isDryRun() && !one.formats().isEmpty()) {
            setFormats(client, one.to(), one.formats());
        }
        return descriptions.store(one.to(), one.descriptions());
    }

    private List<ImportBatch> incoming(Path from, InputFiles given, @Nullable KeyName to) throws InterruptedException {
        SortedMap<String, byte[]> files = given.files();
        boolean asTheyAre = given.isLatchkeyExport() || origin == SourceFormat.files;
        if (origin == SourceFormat.apollo
                || (!asTheyAre && origin == SourceFormat.auto && ApolloExport.isExport(files))) {
            origin = SourceFormat.apollo;
            return ofApollo(files, to);
        } else if (InputFiles.isOneFile(from)) {
            throw usageError(from
                    + " is not a directory, a zip archive or an Apollo item list. To create a key for each property,"
                    + " add --split. To publish it as one key, which plain Java reads only as a document, run: latchkey"
                    + " put " + to + " -f " + from + ". For an export from Apollo 1.x, add --from apollo");
        } else if (to == null || !environment.isEmpty()) {
            throw usageError("--all and --env require an Apollo export, but " + from
                    + " is not one. For a Spring Cloud Config repository, run: " + SpringRepository.COMMAND);
        }
        SortedMap<String, byte[]> unpacked = NacosExport.withoutFolder(files);
        if (origin == SourceFormat.nacos || (!asTheyAre && NacosExport.isExport(unpacked.keySet()))) {
            return List.of(NacosExport.read(unpacked, to, prefix));
        }
        SortedMap<String, byte[]> chosen = given.under(prefix).values(to.namespace());
        if (!given.isLatchkeyExport()) {
            options.check().rejectUnintendedContent(chosen);
            MergedProfilesWarning.print(to.namespace(), chosen.keySet(), key -> true, this::printNote);
        }
        return List.of(new ImportBatch(to, chosen, chosen.size(), List.of(), Map.of()));
    }

    private ImportBatch splitFile() throws InterruptedException {
        if (namespace == null || from == null) {
            throw usageError("missing arguments; use 'latchkey import NAMESPACE FILE --split'");
        } else if (all
                || origin != SourceFormat.auto
                || !prefix.isEmpty()
                || !environment.isEmpty()
                || released != null) {
            throw usageError("--split cannot be combined with --all, --from, --prefix, --env or --released");
        }
        return split.read(client(), folder(namespace), from, options.check(), this::printNote);
    }

    private List<ImportBatch> ofApollo(SortedMap<String, byte[]> files, @Nullable KeyName to)
            throws InterruptedException {
        ApolloNamespaceFilter choice = new ApolloNamespaceFilter(to, prefix, environment);
        List<ApolloNamespace> chosen =
                choice.select(ApolloExport.read(files, path -> printNote("skipped: " + path)), this::printNote);
        if (released == null) {
            printNote("an Apollo export includes unreleased edits; to import only released values, add --released"
                    + " http://CONFIG-SERVICE:8080");
        } else {
            chosen = new ApolloReleases(released).released(chosen, this::printNote);
        }
        return choice.toImportBatches(chosen, keepOrder);
    }

    private static void rejectOverridingKeys(ImportBatch batch, Set<String> existing) {
        List<String> keys = ApolloNamespace.overridingKeys(batch, existing);
        if (!keys.isEmpty()) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "existing keys of " + batch.to() + " would override items that the import stores in one file: "
                            + Table.abbreviate(keys) + "; nothing was changed. Import with --on-conflict skip, and"
                            + " then delete these keys with 'latchkey rm'");
        }
    }

    private static void rejectConflicts(List<ChangePlan> plans) {
        List<String> conflicts = plans.stream()
                .flatMap(plan -> plan.keys(PlanStep.Kind.CONFLICT).stream()
                        .map(key -> (plans.size() > 1 ? plan.to().namespace() + "/" : "") + key))
                .toList();
        if (!conflicts.isEmpty()) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    conflicts.size()
                            + (conflicts.size() == 1 ? " key has a different value: " : " keys have different values: ")
                            + Table.abbreviate(conflicts)
                            + "; nothing was changed. Use --on-conflict overwrite or --on-conflict skip");
        }
    }

    /** Reports the number of items read and of resulting keys, and why they differ. */
    private void printSummary(ImportBatch one, int others, JsonNode done) {
        int keys = one.values().size() + others;
        ((ObjectNode) done).put("items", one.items()).put("keys", keys);
        if (asJson()) {
            return;
        }
        List<String> remarks = new ArrayList<>(one.remarks());
        if (others > 0) {
            remarks.add(others + (others == 1 ? " existing key is" : " existing keys are") + " not part of the import");
        }
        out().println(one.items() + (one.items() == 1 ? " item" : " items") + " read, " + one.to()
                + (options.isDryRun() ? " would have " : " has ") + keys + (keys == 1 ? " key" : " keys")
                + (remarks.isEmpty() ? "" : ": " + String.join("; ", remarks)));
    }

    /** Appends a slash, so that keys are not concatenated with the folder's name. */
    static KeyName folder(String text) {
        KeyName name = KeyName.parsePrefix(text);
        return name.key().isEmpty() || name.key().endsWith("/")
                ? name
                : new KeyName(name.namespace(), name.key() + "/");
    }

    private void printSkipped(InputFiles given) {
        if (!given.skipped().isEmpty()) {
            printNote("skipped: " + Table.abbreviate(given.skipped()));
        }
    }

    /** Adds to the namespace's declared formats. Reports if the caller may publish values but not set formats. */
    private void setFormats(ApiClient client, KeyName namespace, Map<String, String> formats)
            throws InterruptedException {
        String path = namespace.namespaceApiPath() + "/formats";
        try {
            NamespaceFormats settings = client.get(path, NamespaceFormats.class);
            Map<String, Declaration> keys = settings.declarations();
            formats.forEach((key, format) ->
                    keys.compute(key, (_, old) -> new Declaration(format, old == null ? null : old.schema())));
            client.send(
                    "PUT",
                    path,
                    new NamespaceFormats(settings.version(), settings.check(), keys),
                    NamespaceFormats.class);
        } catch (CliException e) {
            printNote(
                    "WARNING: imported the values, but cannot set the formats of " + formats.size() + " keys, such as '"
                            + formats.keySet().iterator().next() + "': " + e.getMessage()
                            + "; set them with 'latchkey formats'");
        }
    }
}
