package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.config.delivery.AwaitedChange;
import io.latchkey.cli.config.delivery.DeliveryWait;
import io.latchkey.cli.config.delivery.ListGrayCommand;
import io.latchkey.cli.config.value.ForceOption;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.ProblemResponses;
import io.latchkey.cli.support.Table;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rollback",
        description = "Roll back a key, a release or a whole namespace.",
        footer = {
            "  latchkey rollback orders/pool.max                restore the previous version",
            "  latchkey rollback orders/pool.max 3 -m 'too many connections'",
            "  latchkey rollback orders/pool.max 3 --if-version 5  only if the current version is 5",
            "  latchkey rollback orders --release 12            undo release 12",
            "  latchkey rollback orders --to-release 11         restore all keys as of release 11",
            "  latchkey rollback orders --at 2026-11-27T18:30:00Z  restore all keys as of that time",
            "  latchkey rollback orders --release 14 --with-settings  restore a deleted namespace"
        })
public final class RollbackCommand extends ApiCommand {
    @Mixin
    private final VersionOption condition = new VersionOption();

    @Mixin
    private final AuthorOptions signature = new AuthorOptions();

    @Mixin
    private final DeliveryWait delivery = new DeliveryWait();

    @Parameters(index = "0", paramLabel = "KEY", description = "NAMESPACE/KEY, or a NAMESPACE.")
    private String key = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VERSION",
            description = "Version of the key to restore; see 'latchkey history'. Default: the previous version.")
    private @Nullable Long version;

    @Option(
            names = "--release",
            paramLabel = "N[,N...]",
            split = ",",
            hideParamSyntax = true,
            description = "Undo the changes of these releases, in the given order.")
    private @Nullable List<Integer> undone;

    @Option(names = "--force", description = "With --release: also revert keys that have changed since.")
    private boolean force;

    @Option(
            names = "--to-release",
            paramLabel = "N",
            description = "Restore the whole namespace as of this release, and end its rollouts and schedules.")
    private @Nullable Integer release;

    @Option(names = "--at", paramLabel = "TIME", description = "Like --to-release, as of this time or zxid.")
    private @Nullable String at;

    @Option(
            names = "--with-settings",
            description = "First restore a deleted namespace with its settings, drafts and gray releases.")
    private boolean withSettings;

    @Option(
            names = "--override",
            description = "For a namespace: bypass review. Requires --comment and the administer permission.")
    private boolean override;

    @Option(names = "--dry-run", description = "List the affected keys and properties without changing anything.")
    private boolean dryRun;

    @Option(names = PreflightReport.FLAG, description = PreflightReport.FLAG_HELP)
    private boolean allowIrreversible;

    @Override
    protected String notFoundHint() {
        return KeyName.parsePrefix(key).key().isEmpty()
                ? "; see latchkey releases " + key
                : "; see latchkey history " + key;
    }

    @Override
    protected CommandResult execute() throws InterruptedException {
        delivery.validate();
        long ways =
                Stream.of(version, undone, release, at).filter(Objects::nonNull).count();
        if (ways == 0 && !withSettings && !KeyName.parsePrefix(key).key().isEmpty()) {
            return previousVersion(KeyName.parse(key));
        } else if (ways > 1 || (ways == 0 && !withSettings)) {
            throw usageError("specify exactly one of VERSION, --release, --to-release and --at");
        }
        return version == null ? namespace() : key(version, condition.expected());
    }

    private CommandResult namespace() throws InterruptedException {
        KeyName name = KeyName.parsePrefix(key);
        if (!name.key().isEmpty() || condition.expected() != null) {
            throw usageError(
                    "--release, --to-release, --at and --with-settings apply only to a whole namespace: latchkey"
                            + " rollback " + name.namespace());
        }
        ApiClient client = client();
        String moment = release != null ? release.toString() : at;
        List<Integer> releases = undone == null ? List.of() : undone;
        PreflightReport report = preflight(client, name, moment, releases);
        report.enforce(dryRun, allowIrreversible, this::printNote);
        if (dryRun) {
            if (moment != null) {
                RolloutCommand.active(client, name)
                        .forEach(rollout -> printNote("WARNING: the rollback would end " + rollout));
            }
            return describe(name, report, moment, releases);
        }
        ArrayNode responses = Json.array();
        if (withSettings) {
            JsonNode restored =
                    client.send("PUT", name.namespaceApiPath() + RmCommand.WITH_SETTINGS, Map.of(), new byte[0]);
            responses.add(restored);
            ForceOption.printWarnings(
                    restored, warning -> printNote(warning + "; the gray releases were not restored"));
            humanOutput().println(name + ": restored its settings, drafts and gray releases, but no rollouts");
        }
        ObjectNode body = signature.attribution().withOverride(override).body().put("split", true);
        if (moment != null) {
            rollBack(client, name.namespaceApiPath() + "/restore", body.put("at", moment), responses);
        }
        for (int number : releases) {
            rollBack(
                    client,
                    name.namespaceApiPath() + "/releases/" + number + "/undo",
                    body.put("force", force),
                    responses);
        }
        for (JsonNode gray : responses.path(responses.size() - 1).path("activeGray")) {
            boolean ofRollout = gray.has("rollout");
            String number = gray.path(ofRollout ? "rollout" : "number").asText();
            if (!ofRollout || !isEnded(responses, number)) {
                printNote("WARNING: " + (ofRollout ? "rollout " + number : ListGrayCommand.describe(gray))
                        + " remains active; to end it: latchkey " + (ofRollout ? "rollout" : "gray") + " abort "
                        + KeyName.shellQuote(name.namespace()) + " " + number);
            }
        }
        List<JsonNode> numbers =
                responses.valueStream().map(response -> response.path("number")).toList();
        return delivery.after(
                new CommandResult(responses.size() == 1 ? responses.get(0) : responses, List.of()),
                this::print,
                client,
                List.of(AwaitedChange.of(name, List.of(), numbers)));
    }

    private static boolean isEnded(ArrayNode responses, String rollout) {
        return responses
                .valueStream()
                .anyMatch(response ->
                        Table.texts(response.path("endedRollouts"), "number").contains(rollout));
    }

    private PreflightReport preflight(ApiClient client, KeyName name, @Nullable String moment, List<Integer> releases)
            throws InterruptedException {
        ObjectNode body = signature.attribution().body();
        if (moment != null) {
            body.put("at", moment);
        } else {
            releases.forEach(body.put("force", force).putArray("undo")::add);
        }
        try {
            return PreflightReport.request(client, name, body);
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.CONFLICT || exists(client, name)) {
                throw ProblemResponses.asUsageError(e);
            }
            throw new CliException(
                    e.exitCode(),
                    e.getMessage() + ". The namespace is deleted; before you change its limits, re-create it with:"
                            + " latchkey rollback " + KeyName.shellQuote(name.namespace()) + " --with-settings");
        }
    }

    private static boolean exists(ApiClient client, KeyName name) throws InterruptedException {
        return Table.texts(client.get("/namespaces").path("namespaces"), "name").contains(name.namespace());
    }

    private CommandResult describe(
            KeyName name, PreflightReport report, @Nullable String moment, List<Integer> releases)
            throws InterruptedException {
        ObjectNode json = ApiClient.object()
                .put("namespace", name.namespace())
                .put("changed", report.changed())
                .put("releases", report.releases());
        report.irreversible().forEach(json.putArray("irreversible")::add);
        try {
            RollbackPreview rollback = new RollbackPreview(client(), name);
            show(moment != null ? rollback.toMoment(moment) : rollback.undoing(releases), json);
        } catch (CliException e) {
            // The rollback itself requires no read permission, and has passed its check.
            printNote("the affected keys are not listed: " + e.getMessage());
        }
        return new CommandResult(
                json,
                name + ": dry run; the rollback would change " + RmCommand.counted(report.changed(), "key") + " in "
                        + RmCommand.counted(report.releases(), "release"));
    }

    /** Repeats the request until the server reports that it is done, and prints each release immediately. */
    private void rollBack(ApiClient client, String path, ObjectNode body, ArrayNode responses)
            throws InterruptedException {
        JsonNode answer;
        do {
            try {
                answer = client.sendJson("POST", path, body);
            } catch (CliException e) {
                throw responses.isEmpty()
                        ? e
                        : new CliException(
                                e.exitCode(),
                                e.getMessage() + ". The rollback is incomplete; run the command again to resume");
            }
            responses.add(answer);
            humanOutput().println(Publisher.outcome(answer));
        } while (answer.path("more").asBoolean());
    }

    private void show(PlanPreview preview, ObjectNode json) {
        preview.lines(signature.values()).forEach(humanOutput()::println);
        json.set("changes", preview.json(signature.values()));
    }

    /** Both versions come from one read, so a concurrent update causes a conflict instead of being rolled back. */
    private CommandResult previousVersion(KeyName name) throws InterruptedException {
        JsonNode versions = client().get(name.apiPath("history")).path("revisions");
        if (versions.size() < 2) {
            throw new CliException(ExitCode.NOT_FOUND, name + " has no previous version");
        }
        JsonNode newest = versions.get(0);
        long current = newest.path("kind").asText().equals("DELETE")
                ? 0
                : newest.path("version").asLong();
        return key(versions.get(1).path("version").asLong(), Objects.requireNonNullElse(condition.expected(), current));
    }

    private CommandResult key(long version, @Nullable Long expected) throws InterruptedException {
        KeyName name = KeyName.parse(key);
        if (version < 1) {
            throw new CliException(
                    ExitCode.USAGE, "VERSION must be at least 1, but is " + version + "; see latchkey history " + name);
        }
        if (dryRun) {
            if (expected != null && expected != currentVersion(name)) {
                throw new CliException(
                        ExitCode.CONFLICT, name + " is not at version " + expected + "; see latchkey history " + name);
            }
            ObjectNode json = ApiClient.object().put("namespace", name.namespace());
            show(new RollbackPreview(client(), name).toVersion(version), json);
            return new CommandResult(json, name + ": dry run; the rollback would restore version " + version);
        }
        JsonNode answer = client().sendJson(
                        "POST",
                        name.apiPath("rollback"),
                        VersionOption.conditions(expected != null ? expected : currentVersion(name)),
                        signature.attribution().body().put("version", version));
        return delivery.after(
                new CommandResult(
                        answer,
                        name + " version " + answer.path("version").asText() + ", restored from version " + version),
                this::print,
                client(),
                List.of(AwaitedChange.ofResponse(name, List.of(name.key()), answer)));
    }

    /**
     * Returns the key's current version, or 0 if it is deleted. The rollback is conditional on it, so that it never
     * overwrites a concurrent update.
     */
    private long currentVersion(KeyName name) throws InterruptedException {
        RemoteValues.Value current = RemoteValues.readKey(client(), name);
        return current == null ? 0 : current.version();
    }
}
