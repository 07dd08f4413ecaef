package io.latchkey.cli.config.publish;

import io.latchkey.cli.config.delivery.AwaitedChange;
import io.latchkey.cli.config.delivery.DeliveryWait;
import io.latchkey.cli.config.value.ForceOption;
import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.config.value.PlannedChange;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.rollout.RetryRequest;
import io.latchkey.server.api.rollout.RolloutAction;
import io.latchkey.server.api.rollout.RolloutList;
import io.latchkey.server.api.rollout.RolloutPreview;
import io.latchkey.server.api.rollout.RolloutPromotion;
import io.latchkey.server.api.rollout.RolloutStatus;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rollout",
        description = "Publish a change in steps, with automatic rollback.",
        subcommands = {
            RolloutCommand.Start.class,
            RolloutCommand.Status.class,
            RolloutCommand.ListRollouts.class,
            RolloutCommand.Pause.class,
            RolloutCommand.Resume.class,
            RolloutCommand.Repeat.class,
            RolloutCommand.Promote.class,
            RolloutCommand.Retry.class,
            RolloutCommand.Abort.class
        },
        footer = {
            "  latchkey rollout start orders/pool.max 50 --steps 1,25%%,all --hold 5m",
            "  latchkey rollout status orders",
            "  latchkey rollout abort orders     revert to the published values"
        })
public final class RolloutCommand extends CommandGroup {
    private static final String OUTCOME_CODES = "Exit codes: 0 completed or in progress, 9 ended without completing,"
            + " 10 paused, 1 failure, 2 usage error, 3 not found, 4 conflict, 5 no server reachable.";

    /** Describes each active rollout and scheduled release, such as {@code rollout 3 (running)}. */
    static List<String> active(ApiClient client, KeyName namespace) throws InterruptedException {
        return Rollout.active(client, namespace).stream()
                .map(rollout ->
                        "rollout " + rollout.number() + " (" + rollout.summary().state() + ")")
                .toList();
    }

    /** Aborts the rollouts and scheduled releases of a restored namespace. A dry run only lists them. */
    public static void abortAfterRestore(ApiClient client, KeyName namespace, PlanExecutor run, Consumer<String> notes)
            throws InterruptedException {
        if (run.dryRun()) {
            active(client, namespace).forEach(rollout -> notes.accept("WARNING: the restore would end " + rollout));
            return;
        }
        Attribution by = run.attribution().withComment("the namespace was restored from a backup");
        try {
            for (Rollout rollout : Rollout.active(client, namespace)) {
                rollout.control(client, "abort", by, null);
                notes.accept("WARNING: " + rollout.name()
                        + " is aborted and will not be published; see: latchkey rollout status "
                        + rollout.arguments());
            }
        } catch (CliException e) {
            throw new CliException(
                    e.exitCode(),
                    e.getMessage() + ". The values were restored, but a rollout or scheduled release may still change"
                            + " them; run the command again");
        }
    }

    /** Identifies a rollout. */
    private static final class Target {
        @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Namespace name.")
        private String namespace = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "NUMBER",
                description =
                        "Rollout number. Default: the one in progress, otherwise the latest. Required for a scheduled change.")
        private @Nullable Integer number;

        /** A change that is still scheduled must not hide the outcome of the rollout that the user is watching. */
        Rollout toShow(ApiClient client) throws InterruptedException {
            if (number != null) {
                return Rollout.get(client, KeyName.parsePrefix(namespace), number);
            }
            List<Rollout> all = list(client);
            return all.stream()
                    .filter(Rollout::isInProgress)
                    .findFirst()
                    .or(() -> all.stream().filter(each -> !each.isActive()).findFirst())
                    .orElseGet(() -> Collections.min(
                            all,
                            Comparator.comparing(
                                    each -> Objects.requireNonNull(each.plan().at()))))
                    .reload(client);
        }

        /**
         * The rollout that the user is watching may just have ended, so a scheduled change is never the default. It can
         * even have started since, if it was waiting for that rollout.
         *
         * @param advances whether the action can deliver the values to further instances
         */
        String pathToChange(ApiClient client, boolean advances) throws InterruptedException {
            if (number != null) {
                return KeyName.parsePrefix(namespace).namespaceApiPath() + "/rollouts/" + number;
            }
            List<Rollout> all = list(client);
            Rollout chosen = all.stream()
                    .filter(Rollout::isInProgress)
                    .findFirst()
                    .or(() -> all.stream().filter(Rollout::isActive).findFirst())
                    .orElse(all.getFirst());
            if (chosen.isActive() && chosen.plan().at() != null && (advances || !chosen.hasStarted())) {
                throw new CliException(
                        ExitCode.USAGE,
                        chosen.name() + " is a scheduled change, so NUMBER must be specified; nothing was changed."
                                + " See: latchkey rollout list " + KeyName.shellQuote(namespace));
            }
            return chosen.apiPath();
        }

        private List<Rollout> list(ApiClient client) throws InterruptedException {
            List<Rollout> all = Rollout.list(client, KeyName.parsePrefix(namespace));
            if (all.isEmpty()) {
                throw new CliException(ExitCode.NOT_FOUND, "namespace '" + namespace + "' has no rollouts");
            }
            return all;
        }
    }

    /** Follows a rollout that another request has created, and waits for it as {@link DeliveryWait#after} does. */
    public static CommandResult awaitRollout(
            ApiClient client,
            KeyName namespace,
            int number,
            DeliveryWait delivery,
            PrintWriter out,
            Consumer<CommandResult> print)
            throws InterruptedException {
        Consumer<String> notes = note -> print.accept(CommandResult.NONE.withNote(note));
        Rollout rollout = Rollout.get(client, namespace, number);
        CommandResult outcome = new RolloutFollower(
                        client, new FollowOptions(delivery), new Attribution("", "", false), out, notes)
                .report(rollout, true);
        // The command has already printed its JSON.
        return delivery.after(
                new CommandResult(null, outcome.lines()).with(outcome.exitCode()), print, client, changesOf(outcome));
    }

    private static List<AwaitedChange> changesOf(CommandResult outcome) {
        Rollout rollout = Rollout.of(outcome);
        return List.of(AwaitedChange.ofReleases(
                KeyName.parsePrefix(rollout.namespace()), rollout.keys(), List.of(rollout.release())));
    }

    /** A command that can print a rollout's progress until it pauses or ends. */
    private abstract static class Following extends ApiCommand {
        @Mixin
        final FollowOptions following = new FollowOptions();

        final RolloutFollower follower(Attribution by) {
            return new RolloutFollower(client(), following, by, humanOutput(), this::printNote);
        }

        final CommandResult awaitDelivery(CommandResult outcome) throws InterruptedException {
            if (following.delivery().timeout() != null
                    && outcome.exitCode() == ExitCode.OK
                    && Rollout.of(outcome).isActive()) {
                return outcome.withNote("the change is scheduled, so it is not in effect yet")
                        .with(ExitCode.ROLLOUT_PAUSED);
            }
            return following.delivery().after(outcome, this::print, client(), changesOf(outcome));
        }
    }

    @Command(
            name = "start",
            description = {
                "Start a rollout and print its progress until it ends or pauses.",
                "The servers run the rollout, so it continues if this command exits. The default is the namespace's plan, then the steps 1,25%%,all."
            },
            footer = {
                "  latchkey rollout start orders/pool.max 50 --steps 1,25%%,all --hold 5m -m 'larger pool'",
                "  latchkey rollout start orders/pool.max 50 --set pool.min=10    several keys",
                "  latchkey rollout start orders/app.yaml -f app.yaml --at 2h     start in two hours",
                "  latchkey rollout start orders/pool.max 50 --steps 1,gate,all --check ./error-rate.sh",
                "",
                OUTCOME_CODES
            })
    static final class Start extends Following {
        @Mixin
        private final PlannedChange value = new PlannedChange();

        @Option(
                names = "--set",
                paramLabel = "KEY=VALUE",
                description = "Another key of the namespace, without the namespace. Repeatable.")
        private Map<String, String> more = new LinkedHashMap<>();

        @Mixin
        private final RolloutPlanOptions plan = new RolloutPlanOptions();

        @Mixin
        private final ReleaseOptions signature = new ReleaseOptions();

        @Mixin
        private final ForceOption check = new ForceOption();

        @Option(names = "--detach", description = "Exit once the rollout has started. Implied by --at.")
        private boolean detach;

        @Option(
                names = "--dry-run",
                description = "Validate the rollout and show how many instances each step would reach.")
        private boolean dryRun;

        @Override
        protected CommandResult execute() throws InterruptedException {
            KeyName name = value.key();
            rejectRepeatedNamespace(name);
            plan.validate();
            byte[] bytes = value.read(context().stdin());
            if (bytes != null && bytes.length == 0 && value.isFromStandardInput()) {
                throw usageError("no value given and standard input is empty; to roll out an empty value, pass ''");
            }
            List<KeyChange> changes = new ArrayList<>(List.of(new KeyChange(name.key(), bytes, null)));
            more.forEach((key, text) -> changes.add(new KeyChange(key, text.getBytes(StandardCharsets.UTF_8), null)));
            RolloutPlan requested =
                    plan.applyTo(NamespacePlan.read(client(), name).plan());
            following.check().requireGate(requested);
            following.rejectIf(
                    detach || requested.at() != null,
                    "cannot be combined with --detach or --at; use it with 'rollout status --follow'");
            Publisher publisher = new Publisher(
                    client(),
                    signature.attribution(),
                    check,
                    following,
                    signature.values(),
                    humanOutput(),
                    this::printNote);
            ChangeRequest request = new ChangeRequest(name, changes, requested);
            publisher.noteProperties(request);
            return dryRun ? preview(publisher.preview(request, 0)) : awaitDelivery(publisher.submit(request, detach));
        }

        private CommandResult preview(RolloutPreview response) {
            List<String> lines =
                    new ArrayList<>(List.of(RolloutPlan.of(response.plan()).describe()));
            lines.addAll(RolloutReport.preview(response, this::printNote));
            if (response.reviewNeeded()) {
                lines.add("the namespace requires a review; save drafts with this plan and get them approved");
            }
            lines.add("dry run: nothing was changed");
            return new CommandResult(response, lines);
        }

        /** A key prefix may equal the namespace, so this is accepted if the first key has that prefix too. */
        private void rejectRepeatedNamespace(KeyName first) {
            String prefix = first.namespace() + "/";
            for (String key : more.keySet()) {
                if (key.startsWith(prefix) && !first.key().startsWith(prefix)) {
                    throw usageError("--set key '" + key + "' must not include the namespace; use '"
                            + key.substring(prefix.length()) + "'. If the key is really named '" + key + "', pass "
                            + prefix + key + " as the first key");
                }
            }
        }
    }

    @Command(
            name = "status",
            description = "Show the progress or the outcome of a rollout.",
            footer = {
                "  latchkey rollout status orders",
                "  latchkey rollout status orders 3 --follow",
                "",
                OUTCOME_CODES
            })
    static final class Status extends Following {
        @Mixin
        private final Target target = new Target();

        @Option(names = "--follow", description = "Print the progress until the rollout ends or pauses.")
        private boolean follow;

        @Override
        protected CommandResult execute() throws InterruptedException {
            following.rejectIf(!follow, "requires --follow");
            Rollout rollout = target.toShow(client());
            following.check().requireGate(rollout.plan());
            return awaitDelivery(follower(new Attribution("", "", false)).report(rollout, follow));
        }
    }

    @Command(
            name = "list",
            description = "List the rollouts and scheduled releases of a namespace, newest first.",
            footer = "  latchkey rollout list orders")
    static final class ListRollouts extends ApiCommand {
        @Parameters(paramLabel = "NAMESPACE", description = "Namespace name.")
        private String namespace = "";

        @Override
        protected CommandResult execute() throws InterruptedException {
            List<Rollout> all = Rollout.list(client(), KeyName.parsePrefix(namespace));
            Table table = new Table("NUMBER", "STATE", "TIME", "AUTHOR", "KEYS", "PLAN", "OUTCOME");
            for (Rollout each : all) {
                table.row(
                        String.valueOf(each.number()),
                        each.label(),
                        Table.time(each.summary().timeMs()),
                        each.summary().author(),
                        Table.abbreviate(each.keys()),
                        each.plan().describe(),
                        each.summary().outcome() == null ? "" : each.outcome().summary());
            }
            return new CommandResult(
                    new RolloutList(all.stream().map(Rollout::summary).toList()), table);
        }
    }

    private abstract static class Control extends ApiCommand {
        private final String action;

        @Mixin
        private final Target target = new Target();

        @Mixin
        private final AuthorOptions signature = new AuthorOptions();

        Control(String action) {
            this.action = action;
        }

        @Override
        protected final CommandResult execute() throws InterruptedException {
            Attribution by = signature.attribution();
            Rollout rollout = new Rollout(client().send(
                            "POST",
                            target.pathToChange(client(), action.equals("resume")) + "/" + action,
                            new RolloutAction(by.author(), by.comment(), null),
                            RolloutStatus.class));
            String next = rollout.status().mayStillHaveValue().isEmpty()
                    ? ""
                    : "; its instances revert to the published values, see: latchkey rollout status "
                            + rollout.arguments();
            return new CommandResult(rollout.status(), rollout.name() + " " + rollout.label() + next);
        }
    }

    @Command(
            name = "pause",
            description = "Pause a rollout at its current step.%nHarm to its instances still causes a rollback.",
            footer = "  latchkey rollout pause orders -m 'checking latency'")
    static final class Pause extends Control {
        Pause() {
            super("pause");
        }
    }

    @Command(
            name = "resume",
            description = {
                "Resume a paused rollout, pass its gate, or schedule a paused scheduled release again.",
                "After a manual pause, the hold restarts. After harm or missing evidence, the step is repeated without the instances that caused the pause. A rollout that loses an application this way is unverified."
            },
            footer = "  latchkey rollout resume orders")
    static final class Resume extends Control {
        Resume() {
            super("resume");
        }
    }

    @Command(
            name = "repeat",
            description =
                    "Start the paused step of a rollout again.%nUnlike resume, this excuses no instance or application.",
            footer = "  latchkey rollout repeat orders -m 'the crash was unrelated'")
    static final class Repeat extends Control {
        Repeat() {
            super("repeat");
        }
    }

    @Command(
            name = "promote",
            description =
                    "Publish a rollout or a scheduled release to all instances now.%nThis requires --override if a canary has rejected the values, or the namespace requires reviews or rollouts.",
            footer = "  latchkey rollout promote orders -m 'fixes the outage'")
    static final class Promote extends ApiCommand {
        @Mixin
        private final Target target = new Target();

        @Mixin
        private final ReleaseOptions signature = new ReleaseOptions();

        @Mixin
        private final DeliveryWait delivery = new DeliveryWait();

        @Override
        protected CommandResult execute() throws InterruptedException {
            delivery.validate();
            Rollout rollout = new Rollout(client().send(
                            "POST",
                            target.pathToChange(client(), true) + "/promote",
                            new RolloutPromotion(signature.attribution().signature(), null),
                            RolloutStatus.class));
            CommandResult result = new CommandResult(
                    rollout.status(),
                    rollout.name() + " completed" + (rollout.release() != 0 ? " as release " + rollout.release() : ""));
            return delivery.after(result, this::print, client(), changesOf(result));
        }
    }

    @Command(
            name = "retry",
            description = {
                "Start a rolled back, aborted or cancelled rollout again, with the same values and plan.",
                "A namespace retains the values of its latest failed rollout and of 20 cancelled changes, which keep their time if it is in the future."
            },
            footer = {"  latchkey rollout retry orders", "", OUTCOME_CODES})
    static final class Retry extends Following {
        @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Namespace name.")
        private String namespace = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "NUMBER",
                description = "Rollout number. Default: the latest failed one that was not scheduled.")
        private @Nullable Integer number;

        @Mixin
        private final ReleaseOptions signature = new ReleaseOptions();

        @Mixin
        private final ForceOption check = new ForceOption();

        @Option(names = "--detach", description = "Exit once the rollout has started.")
        private boolean detach;

        @Option(names = "--overwrite", description = "Retry a cancelled change although its keys have changed.")
        private boolean overwrite;

        @Override
        protected CommandResult execute() throws InterruptedException {
            following.rejectIf(detach, "cannot be combined with --detach");
            Rollout failed =
                    number != null ? Rollout.get(client(), KeyName.parsePrefix(namespace), number) : latestFailed();
            following.check().requireGate(failed.plan());
            Attribution by = signature.attribution();
            RolloutStatus started = client().send(
                            "POST",
                            failed.apiPath() + "/retry",
                            check.headers(),
                            new RetryRequest(by.signature(), overwrite),
                            RolloutStatus.class);
            ForceOption.printWarnings(started.warnings(), this::printNote);
            return awaitDelivery(follower(by).reportNew(new Rollout(started), !detach));
        }

        private Rollout latestFailed() throws InterruptedException {
            List<Rollout> all = Rollout.list(client(), KeyName.parsePrefix(namespace));
            return all.stream()
                    // Another user's scheduled change must not be published by accident.
                    .filter(each -> each.plan().at() == null)
                    .filter(each -> each.summary().retryable())
                    .findFirst()
                    .orElseThrow(
                            () -> new CliException(
                                    ExitCode.NOT_FOUND,
                                    "namespace '" + namespace
                                            + "' has no failed rollout whose values are retained; for a scheduled change, specify NUMBER"));
        }
    }

    @Command(
            name = "abort",
            description = "Abort a rollout or a scheduled release, and revert to the published values.",
            footer = "  latchkey rollout abort orders -m 'error rate is up'")
    static final class Abort extends Control {
        Abort() {
            super("abort");
        }
    }
}
