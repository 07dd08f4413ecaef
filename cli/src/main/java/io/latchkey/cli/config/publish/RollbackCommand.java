package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.config.delivery.AwaitedChange;
import io.latchkey.cli.config.delivery.DeliveryWait;
import io.latchkey.cli.config.delivery.ListGrayCommand;
import io.latchkey.cli.config.value.ForceOption;
import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.config.value.RemoteValues;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.ProblemResponses;
import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.config.GrayOverview;
import io.latchkey.server.api.config.KeyHistory;
import io.latchkey.server.api.config.KeyRevision;
import io.latchkey.server.api.config.KeyRollbackRequest;
import io.latchkey.server.api.config.NamespaceInfo;
import io.latchkey.server.api.config.NamespaceList;
import io.latchkey.server.api.config.PreflightRequest;
import io.latchkey.server.api.config.ReleaseOutcome;
import io.latchkey.server.api.config.RestoreRequest;
import io.latchkey.server.api.config.Signature;
import io.latchkey.server.api.config.StoredVersion;
import io.latchkey.server.api.config.UndoRequest;
import io.latchkey.server.api.config.WrittenKey;
import java.util.ArrayList;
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
    private @Nullable Integer version;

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
        List<Record> responses = new ArrayList<>();
        if (withSettings) {
            NamespaceInfo restored =
                    client.send("PUT", name.namespaceApiPath() + RmCommand.WITH_SETTINGS, null, NamespaceInfo.class);
            responses.add(restored);
            ForceOption.printWarnings(
                    restored.warnings(), warning -> printNote(warning + "; the gray releases were not restored"));
            humanOutput().println(name + ": restored its settings, drafts and gray releases, but no rollouts");
        }
        Signature by = signature.attribution().withOverride(override).signature();
        List<RolledBack> parts = new ArrayList<>();
        if (moment != null) {
            rollBack(name.namespaceApiPath() + "/restore", new RestoreRequest(by, moment, null, true), parts);
        }
        for (int number : releases) {
            rollBack(
                    name.namespaceApiPath() + "/releases/" + number + "/undo",
                    new UndoRequest(by, force, Map.of(), true),
                    parts);
        }
        if (!parts.isEmpty()) {
            parts.getLast().outcome().remainder().activeGray().forEach(gray -> warnIfActive(gray, parts));
        }
        responses.addAll(parts);
        List<Integer> numbers =
                parts.stream().map(part -> part.outcome().number()).toList();
        return delivery.after(
                new CommandResult(responses.size() == 1 ? responses.getFirst() : responses, List.of()),
                this::print,
                client,
                List.of(AwaitedChange.ofReleases(name, List.of(), numbers)));
    }

    /** The response to one request of a rollback. */
    private record RolledBack(
            @JsonField(inline = true) ReleaseOutcome outcome,
            @JsonField(omitEmpty = true) List<Ended> endedRollouts) {
        private record Ended(String namespace, int number, String state) {}
    }

    /** A rollout ends asynchronously, so the server can list one that the rollback has ended. */
    private void warnIfActive(GrayOverview gray, List<RolledBack> parts) {
        boolean ofRollout = gray.rollout() != 0;
        if (parts.stream()
                .flatMap(part -> part.endedRollouts().stream())
                .noneMatch(ended -> ended.number() == gray.rollout())) {
            printNote("WARNING: " + (ofRollout ? "rollout " + gray.rollout() : ListGrayCommand.describe(gray))
                    + " remains active; to end it: latchkey " + (ofRollout ? "rollout" : "gray") + " abort "
                    + KeyName.shellQuote(gray.namespace()) + " " + (ofRollout ? gray.rollout() : gray.number()));
        }
    }

    private PreflightReport preflight(ApiClient client, KeyName name, @Nullable String moment, List<Integer> releases)
            throws InterruptedException {
        Attribution by = signature.attribution();
        PreflightRequest body = new PreflightRequest(
                by.author(), by.comment(), null, moment == null ? releases : null, force, moment, 0);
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
        return client.get("/namespaces", NamespaceList.class).names().contains(name.namespace());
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
            ChangePlan plan = moment == null && releases.isEmpty()
                    ? new ChangePlan(name, List.of())
                    : ChangePlan.ofRollback(client(), name, moment, releases);
            show(PlanPreview.of(client(), plan), json);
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
    private void rollBack(String path, Record body, List<RolledBack> parts) throws InterruptedException {
        do {
            try {
                parts.add(client().send("POST", path, body, RolledBack.class));
            } catch (CliException e) {
                throw parts.isEmpty() && !withSettings
                        ? e
                        : new CliException(
                                e.exitCode(),
                                e.getMessage() + ". The rollback is incomplete; run the command again to resume");
            }
            humanOutput().println(Publisher.outcome(parts.getLast().outcome()));
        } while (parts.getLast().outcome().remainder().more());
    }

    private void show(PlanPreview preview, ObjectNode json) {
        preview.lines(signature.values()).forEach(humanOutput()::println);
        json.set("changes", preview.json(signature.values()));
    }

    /** Both versions come from one read, so a concurrent update causes a conflict instead of being rolled back. */
    private CommandResult previousVersion(KeyName name) throws InterruptedException {
        List<KeyRevision> versions =
                client().get(name.apiPath("history"), KeyHistory.class).revisions();
        if (versions.size() < 2) {
            throw new CliException(ExitCode.NOT_FOUND, name + " has no previous version");
        }
        KeyRevision newest = versions.getFirst();
        long current = newest.kind().equals("DELETE") ? 0 : newest.version();
        return key(versions.get(1).version(), Objects.requireNonNullElse(condition.expected(), current));
    }

    private CommandResult key(int version, @Nullable Long expected) throws InterruptedException {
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
            show(preview(name, version), json);
            return new CommandResult(json, name + ": dry run; the rollback would restore version " + version);
        }
        WrittenKey answer = client().send(
                        "POST",
                        name.apiPath("rollback"),
                        VersionOption.conditions(expected != null ? expected : currentVersion(name)),
                        new KeyRollbackRequest(version, signature.attribution().signature()),
                        WrittenKey.class);
        return delivery.after(
                new CommandResult(
                        answer,
                        name + " version " + answer.change().revision().version() + ", restored from version "
                                + version),
                this::print,
                client(),
                List.of(AwaitedChange.ofResponse(name, List.of(name.key()), answer)));
    }

    private PlanPreview preview(KeyName name, int version) throws InterruptedException {
        byte[] value = client().get(name.apiPath("history") + "?version=" + version, StoredVersion.class)
                .content()
                .bytes();
        if (value == null) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "version " + version + " of " + name
                            + " is a deletion and has no value; choose another version, or delete the key");
        }
        return PlanPreview.read(client(), name, List.of(new KeyChange(name.key(), value, null)));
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
