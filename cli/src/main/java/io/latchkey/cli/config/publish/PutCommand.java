package io.latchkey.cli.config.publish;

import io.latchkey.cli.config.value.ForceOption;
import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.config.value.PlannedChange;
import io.latchkey.cli.config.value.PropertyPreview;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.config.format.PropertyParser;
import io.latchkey.server.config.format.SyntaxValidator;
import io.latchkey.server.config.format.ValueFormat;
import java.io.File;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "put",
        abbreviateSynopsis = true,
        description = "Publish a value, or several files as one release.%nPrevious values stay in the history.",
        footer = {
            "  latchkey put orders/pool.max 30 -m 'Black Friday'",
            "  latchkey put orders/limits.json --file limits.json",
            "  latchkey put orders -f app.yaml --dry-run       list the properties that would change",
            "  latchkey put orders -f app.yaml -f limits.json  publish files as keys, atomically",
            "  latchkey put jvm/flags -- -mx512m               a value that starts with -",
            "  kubectl get cm app -o yaml | latchkey put orders/app.yaml",
            "  latchkey put orders/pool.max 40 --wait 10s      wait until all instances have applied it",
            "  latchkey put orders/pool.max 40 --at 8h         publish it in eight hours",
            "  latchkey put orders/pool.max 40 --rollout       publish it in steps",
            "  latchkey put orders/pool.max 40 --if-version 3   only if the current version is 3",
            "  latchkey put orders/pool.max 40 --if-version 0  only if the key does not exist"
        })
public final class PutCommand extends ApiCommand {
    @Mixin
    private final VersionOption condition = new VersionOption();

    @Mixin
    private final ReleaseOptions signature = new ReleaseOptions();

    @Mixin
    private final ForceOption check = new ForceOption();

    @Mixin
    private final RolloutOptions rollouts = new RolloutOptions();

    @Parameters(
            index = "0",
            paramLabel = "KEY",
            description = "NAMESPACE/KEY. With several files, or with only a namespace, each file name becomes a key.")
    private String key = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "The value; '' is the empty value. Default: read from --file or standard input.")
    private @Nullable String value;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description =
                    "Read the value from FILE, or from standard input for -. Repeat to publish several files as one"
                            + " release.")
    private List<Path> files = List.of();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            converter = RolloutPlanOptions.TimeConverter.class,
            description = RolloutPlanOptions.AT_HELP)
    private @Nullable Instant at;

    @Option(
            names = "--dry-run",
            description = "Validate the change and list the affected properties without publishing.")
    private boolean dryRun;

    @Override
    protected CommandResult execute() throws InterruptedException {
        if (value != null && !files.isEmpty()) {
            throw usageError("VALUE and --file cannot be combined");
        }
        rollouts.follow().rejectIf(at != null, "cannot be combined with --at");
        boolean folder = files.size() > 1 || (!files.isEmpty() && isFolder());
        KeyName target = folder ? KeyName.parsePrefix(key) : KeyName.parse(key);
        List<KeyChange> changes = folder ? filesAsKeys(target) : List.of(singleKey(target));
        Publisher publisher = new Publisher(
                client(),
                signature.attribution(),
                check,
                rollouts.follow(),
                signature.values(),
                humanOutput(),
                this::printNote);
        RolloutPlan plan = rollouts.planFor(publisher, target);
        if (at != null) {
            plan = Objects.requireNonNullElse(plan, RolloutPlan.EMPTY).startingAt(at);
        }
        ChangeRequest request = new ChangeRequest(target, changes, plan);
        boolean creates = rollouts.policy(publisher, target).isAbsent(publisher.client(), target);
        if (dryRun) {
            return publisher.dryRun(request, creates);
        }
        publisher.noteProperties(request);
        Runnable onAccepted = creates ? () -> printNote("creating namespace " + target.namespace()) : () -> {};
        if (at != null) {
            Rollout scheduled = publisher.start(request);
            onAccepted.run();
            return new CommandResult(
                    scheduled.status(),
                    RolloutReport.heading(scheduled) + "; cancel it with: latchkey rollout abort "
                            + scheduled.arguments());
        }
        return publisher.awaitDelivery(
                request, publisher.submit(request, rollouts.detaches(), onAccepted), this::print);
    }

    /** Returns whether the target is a folder, in which files become keys under their own names. */
    private boolean isFolder() {
        return key.endsWith("/") || KeyName.parsePrefix(key).key().isEmpty();
    }

    private KeyChange singleKey(KeyName name) throws InterruptedException {
        Long expected = condition.expected();
        Path file = files.isEmpty() ? null : files.get(0);
        byte[] bytes = bytes(file);
        if (value != null && !check.isGiven() && isFileName(name, value)) {
            throw new CliException(
                    ExitCode.USAGE,
                    "'" + value + "' is the name of a file, but " + name + " must be a document; nothing was changed."
                            + " To publish the file, run: latchkey put " + KeyName.shellQuote(name.toString())
                            + " --file " + KeyName.shellQuote(value)
                            + ". To publish the name, add --force");
        }
        return new KeyChange(name.key(), bytes, expected);
    }

    /** The server detects an omitted --file only if the key already has properties. */
    private boolean isFileName(KeyName name, String text) throws InterruptedException {
        return PropertyPreview.isNamedLikeDocument(name.key())
                && new File(text).isFile()
                && PropertyParser.supports(new PropertyPreview(client(), name).format(name.key()));
    }

    private List<KeyChange> filesAsKeys(KeyName folder) {
        if (!isFolder()) {
            throw usageError("with several files, " + key + " must be a namespace or end with a slash");
        } else if (condition.expected() != null) {
            throw usageError("--if-version applies only to a single key");
        }
        List<KeyChange> changes = new ArrayList<>();
        for (Path file : files) {
            Path name = file.getFileName();
            if (name == null || name.toString().equals("-")) {
                throw new CliException(ExitCode.USAGE, "cannot derive a key name from " + file);
            }
            changes.add(new KeyChange(folder.key() + name, bytes(file), null));
        }
        return changes;
    }

    /** Suggests how to write what was probably meant: an empty value, or KEY=VALUE as one word. */
    private String usageHint() {
        String[] pair = key.split("=", 2);
        return pair.length == 2
                ? "To set " + pair[0] + ", run: latchkey put " + pair[0] + " " + pair[1]
                : "To publish an empty value, run: latchkey put " + key + " ''";
    }

    private byte[] bytes(@Nullable Path file) {
        byte[] read = PlannedChange.read(value, file, context().stdin());
        boolean fromFile = file != null && !file.toString().equals("-");
        if (value == null && read.length == 0 && !fromFile) {
            // This happens in a job with an unset variable, or after a failed command in a pipeline.
            throw new CliException(
                    ExitCode.USAGE, "no value given and standard input is empty; nothing was changed. " + usageHint());
        }
        if (value == null) {
            String source = fromFile ? String.valueOf(file) : "standard input";
            check.rejectUnintendedContent(Map.of(source, read));
            if (SyntaxValidator.fault(ValueFormat.TEXT, read) != null) {
                printNote(
                        source + " is not UTF-8 text. Unless it is binary data, save it as UTF-8 and publish it again");
            }
        }
        return read;
    }
}
