package io.latchkey.cli.config.draft;

import io.latchkey.cli.config.delivery.AwaitedChange;
import io.latchkey.cli.config.delivery.DeliveryWait;
import io.latchkey.cli.config.delivery.ListGrayCommand;
import io.latchkey.cli.config.gray.AudienceOptions;
import io.latchkey.cli.config.gray.GrayCommand;
import io.latchkey.cli.config.publish.AuthorOptions;
import io.latchkey.cli.config.publish.Publisher;
import io.latchkey.cli.config.publish.ReleaseOptions;
import io.latchkey.cli.config.publish.RolloutCommand;
import io.latchkey.cli.config.publish.RolloutPlan;
import io.latchkey.cli.config.publish.RolloutPlanOptions;
import io.latchkey.cli.config.publish.VersionOption;
import io.latchkey.cli.config.value.ForceOption;
import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.config.value.PlannedChange;
import io.latchkey.cli.config.value.PropertyPreview;
import io.latchkey.cli.config.value.ValueFormatter;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ApiCommand;
import io.latchkey.cli.support.CommandGroup;
import io.latchkey.cli.support.CommandResult;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.NoContent;
import io.latchkey.cli.support.Table;
import io.latchkey.server.api.config.ReleaseOutcome;
import io.latchkey.server.api.config.ReleaseRequest;
import io.latchkey.server.api.draft.ApprovalRequest;
import io.latchkey.server.api.draft.ApprovalResult;
import io.latchkey.server.api.draft.DraftDetail;
import io.latchkey.server.api.draft.DraftInfo;
import io.latchkey.server.api.draft.DraftList;
import io.latchkey.server.api.draft.ReviewedDraft;
import io.latchkey.server.api.gray.GrayDetail;
import io.latchkey.server.api.gray.GrayStatus;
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
        name = "drafts",
        description = {
            "Propose, review and publish drafts.",
            "Instances do not receive a draft until it is published. If the namespace requires reviews, a user"
                    + " other than the author must approve it first."
        },
        subcommands = {
            DraftsCommand.SaveDraft.class,
            DraftsCommand.ListDrafts.class,
            DraftsCommand.DiffDrafts.class,
            DraftsCommand.ApproveDrafts.class,
            DraftsCommand.PublishDrafts.class,
            DraftsCommand.DiscardDrafts.class
        },
        footer = {
            "  latchkey drafts save orders/pool.max 40 -m 'larger pool'",
            "  latchkey drafts list orders",
            "  latchkey drafts diff orders",
            "  latchkey drafts approve orders pool.max=1   approve version 1 of the draft",
            "  latchkey drafts publish orders -m 'Black Friday'"
        })
public final class DraftsCommand extends CommandGroup {
    private static DraftDetail read(ApiClient client, KeyName name) throws InterruptedException {
        return client.get(name.apiPath("drafts"), DraftDetail.class);
    }

    @Command(
            name = "save",
            description =
                    "Save a draft value or a draft deletion.%nReplacing or adding a draft clears the approvals of its review request.",
            footer = {
                "  latchkey drafts save orders/pool.max 40 -m 'larger pool'",
                "  latchkey drafts save orders/app.yaml -f app.yaml",
                "  latchkey drafts save orders/old --delete",
                "  latchkey drafts save orders/new 40 --with old           review both drafts as one request",
                "  latchkey drafts save orders/pool.max 50 --if-version 1  only if the draft is at version 1",
                "  latchkey drafts save orders/pool.max 50 --percent 10    publish it as a gray release",
                "  latchkey drafts save orders/pool.max 50 --steps 1,all   publish it as a rollout",
                "  latchkey drafts save orders/pool.max 50 --at 8h         publish it at a time"
            })
    static final class SaveDraft extends ApiCommand {
        @Mixin
        private final PlannedChange value = new PlannedChange();

        @Mixin
        private final VersionOption condition = new VersionOption();

        @Mixin
        private final AuthorOptions signature = new AuthorOptions();

        @Mixin
        private final AudienceOptions first = new AudienceOptions();

        @Mixin
        private final RolloutPlanOptions plan = new RolloutPlanOptions();

        @Option(
                names = "--with",
                paramLabel = "KEY",
                description = "Add the draft to the review request of this key's draft in the same namespace.")
        private @Nullable String companion;

        @Override
        protected CommandResult execute() throws InterruptedException {
            KeyName name = value.key();
            byte[] bytes = value.read(context().stdin());
            Map<String, String> headers = signature.attribution().headers(condition.expected());
            headers.put("Content-Type", "application/octet-stream");
            String path = name.apiPath("drafts") + query(name, bytes == null);
            EarlierDrafts earlier = EarlierDrafts.read(client(), name);
            DraftInfo answer =
                    client().sendBytes("PUT", path, headers, bytes == null ? new byte[0] : bytes, DraftInfo.class);
            ForceOption.printWarnings(answer.warnings(), this::printNote);
            earlier.lossesBy(answer).forEach(this::printNote);
            String needs = ListDrafts.requiredApprovals(answer.review());
            return new CommandResult(
                    answer,
                    name + " draft " + answer.version() + (needs.isEmpty() ? "" : "; it " + needs)
                            + "; publish it with: latchkey drafts publish " + name.namespace() + " "
                            + earlier.requestKeys(answer));
        }

        private String query(KeyName name, boolean deletion) throws InterruptedException {
            String audience = first.areGiven() ? Json.tree(first.audience()).toString() : "";
            String query =
                    (deletion ? "&deletion" : "") + (audience.isEmpty() ? "" : "&first=" + KeyName.encode(audience));
            if (plan.areGiven() && first.areGiven()) {
                throw usageError("a draft cannot have both gray release rules and --steps or --at");
            } else if (plan.areGiven()) {
                query += "&plan="
                        + KeyName.encode(
                                Json.tree(plan.applyTo(RolloutPlan.EMPTY).message(true))
                                        .toString());
            }
            if (companion != null) {
                query += "&request="
                        + KeyName.encode(read(client(), new KeyName(name.namespace(), companion))
                                .draft()
                                .review()
                                .request());
            }
            return query.replaceFirst("&", "?");
        }
    }

    @Command(name = "list", description = "List the drafts of a namespace.", footer = "  latchkey drafts list orders")
    static final class ListDrafts extends ApiCommand {
        @Parameters(paramLabel = "NAMESPACE", description = "Namespace name.")
        private String namespace = "";

        @Override
        protected CommandResult execute() throws InterruptedException {
            DraftList answer =
                    client().get(KeyName.parsePrefix(namespace).namespaceApiPath() + "/drafts", DraftList.class);
            Table table =
                    new Table("KEY", "DRAFT", "KIND", "TIME", "AUTHOR", "COMMENT", "GRAY RULE", "STATE", "REQUEST");
            for (DraftList.Entry entry : answer.drafts()) {
                DraftInfo draft = entry.draft();
                table.row(
                        draft.key(),
                        Integer.toString(draft.version()),
                        draft.kind(),
                        Table.optionalTime(draft.timeMs()),
                        draft.author(),
                        draft.comment(),
                        draft.first() == null
                                ? (draft.plan() == null
                                        ? ""
                                        : RolloutPlan.of(draft.plan()).describe())
                                : ListGrayCommand.audience(draft.first().audience()),
                        state(draft),
                        draft.review().request());
            }
            return new CommandResult(answer, table);
        }

        private static String state(DraftInfo draft) {
            DraftInfo.Review review = draft.review();
            if (draft.outdated()) {
                return "outdated";
            } else if ("missed".equals(draft.schedule())) {
                return "start time missed";
            } else if (review.declined() != null) {
                return "declined by " + review.declined().by() + ": "
                        + review.declined().comment();
            }
            return review.approvedBy() == null
                    ? requiredApprovals(review)
                    : "approved by " + review.approvedBy() + (draft.schedule() == null ? "" : ", not scheduled yet");
        }

        /** Describes the approvals that a draft needs because a program wrote it. Empty for other drafts. */
        static String requiredApprovals(DraftInfo.Review review) {
            return review.approvalsMissing() == 0 || !review.byProgram()
                    ? ""
                    : "needs " + (review.approvalsMissing() > 1 ? "two approvals" : "one more approval")
                            + " because a service account saved it";
        }
    }

    @Command(
            name = "diff",
            description = "Compare drafts with the published values, and show the draft versions to approve.",
            footer = {"  latchkey drafts diff orders            all drafts", "  latchkey drafts diff orders pool.max"})
    static final class DiffDrafts extends ApiCommand {
        @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Namespace name.")
        private String namespace = "";

        @Parameters(index = "1..*", paramLabel = "KEY", description = "Keys to compare. Default: all drafts.")
        private List<String> keys = List.of();

        @Override
        protected CommandResult execute() throws InterruptedException {
            KeyName name = KeyName.parsePrefix(namespace);
            List<DraftDetail> drafts = new ArrayList<>();
            for (DraftList.Entry entry : client().get(name.namespaceApiPath() + "/drafts", DraftList.class)
                    .drafts()) {
                String key = entry.draft().key();
                if (keys.isEmpty() || keys.contains(key)) {
                    drafts.add(read(client(), new KeyName(name.namespace(), key)));
                }
            }
            PropertyPreview properties = new PropertyPreview(
                    client(),
                    name,
                    drafts.stream()
                            .map(each -> new KeyChange(
                                    each.draft().key(), each.after().bytes(), null))
                            .toList());
            List<String> lines = new ArrayList<>();
            for (DraftDetail each : drafts) {
                lines.addAll(difference(each));
                lines.addAll(properties.lines(
                        each.draft().key(), each.before().bytes(), each.after().bytes()));
            }
            return new CommandResult(Map.of("drafts", drafts), lines);
        }

        private static List<String> difference(DraftDetail detail) {
            DraftInfo draft = detail.draft();
            String label = draft.key() + " draft " + draft.version();
            List<String> lines = new ArrayList<>(ValueFormatter.diff(
                    draft.key() + " version " + draft.live(), detail.before(), label, detail.after()));
            // The reviewer needs the draft version, which the diff of a deletion or an empty diff does not show.
            if (draft.kind().equals("DELETE")) {
                lines.add(label + " deletes the key");
            } else if (lines.isEmpty()) {
                lines.add(label + " changes no lines");
            }
            // An approval covers the audience and the plan, so the reviewer must see them.
            if (draft.first() != null) {
                lines.add("gray rule: " + ListGrayCommand.audience(draft.first().audience()));
            }
            if (draft.plan() != null) {
                lines.add("plan: " + RolloutPlan.of(draft.plan()).describe());
            }
            if (draft.review().requestDrafts() > 1) {
                lines.add("one of " + draft.review().requestDrafts() + " drafts in review request "
                        + draft.review().request());
            }
            return lines;
        }
    }

    @Command(
            name = "approve",
            description =
                    "Approve specific versions of other users' drafts.%nThe approval counts once you have approved every draft of a review request.",
            footer = {"  latchkey drafts diff orders", "  latchkey drafts approve orders pool.max=1 app.yaml=3"})
    static final class ApproveDrafts extends ApiCommand {
        @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Namespace name.")
        private String namespace = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "KEY=N",
                description = "A key and the draft version that you reviewed, as 'drafts diff' shows it.")
        private List<String> seen = List.of();

        @Override
        protected CommandResult execute() throws InterruptedException {
            List<ReviewedDraft> drafts = new ArrayList<>();
            for (String one : seen) {
                int equals = one.lastIndexOf('=');
                if (equals < 1 || !one.substring(equals + 1).matches("\\d{1,9}")) {
                    throw usageError(
                            "'" + one + "' must have the form KEY=N, where N is the draft version that you reviewed");
                }
                int version = Integer.parseInt(one.substring(equals + 1));
                drafts.add(new ReviewedDraft(one.substring(0, equals), version));
            }
            String path = KeyName.parsePrefix(namespace).namespaceApiPath() + "/approvals";
            ApprovalResult answer = client().send("POST", path, new ApprovalRequest(drafts), ApprovalResult.class);
            String publish = answer.publishBefore() == null
                    ? "publish"
                    : "not scheduled yet; schedule before " + answer.publishBefore();
            String next = Objects.requireNonNullElse(
                    answer.missing(), publish + " with: latchkey drafts publish " + namespace);
            return new CommandResult(answer, "approved " + String.join(", ", seen) + "; " + next);
        }
    }

    @Command(
            name = "publish",
            description = {
                "Publish drafts atomically as one release.",
                "Drafts with a gray rule start a gray release instead; 'latchkey gray promote' publishes it to all"
                        + " instances. Drafts saved with --steps or --at start or schedule a rollout, and so do drafts in a namespace with a rollout policy."
            },
            footer = {
                "  latchkey drafts publish orders -m 'Black Friday'  all drafts",
                "  latchkey drafts publish orders pool.max app.yaml"
            })
    static final class PublishDrafts extends ApiCommand {
        @Mixin
        private final ReleaseOptions signature = new ReleaseOptions();

        @Mixin
        private final ForceOption check = new ForceOption();

        @Mixin
        private final DeliveryWait delivery = new DeliveryWait();

        @Parameters(index = "0", paramLabel = "NAMESPACE", description = "Namespace name.")
        private String namespace = "";

        @Option(
                names = "--no-rollout",
                description = "Publish drafts without a plan at once, although the namespace has a plan.")
        private boolean direct;

        @Parameters(
                index = "1..*",
                paramLabel = "KEY",
                description =
                        "Keys to publish. If review is required, list all keys of a request. Default: all drafts.")
        private List<String> keys = List.of();

        @Override
        protected CommandResult execute() throws InterruptedException {
            delivery.validate();
            KeyName name = KeyName.parsePrefix(namespace);
            ReleaseRequest body = new ReleaseRequest(
                    signature.attribution().signature(),
                    null,
                    keys.isEmpty() ? true : keys,
                    direct ? false : null,
                    0,
                    false);
            ReleaseOutcome answer = client().send(
                            "POST", name.namespaceApiPath() + "/releases", check.headers(), body, ReleaseOutcome.class);
            ForceOption.printWarnings(answer.warnings(), this::printNote);
            int gray = answer.deferral().gray();
            int rollout = answer.deferral().rollout();
            if (gray != 0) {
                GrayStatus started = client().get(name.namespaceApiPath() + "/gray/" + gray, GrayDetail.class)
                        .status();
                GrayCommand.warnAboutAudience(started.audience(), started.clients(), this::printNote);
            }
            CommandResult result = new CommandResult(answer, Publisher.outcome(answer));
            if (rollout != 0 && delivery.timeout() != null) {
                print(result);
                return RolloutCommand.awaitRollout(client(), name, rollout, delivery, humanOutput(), this::print);
            }
            AwaitedChange change = gray != 0
                    ? AwaitedChange.ofGray(name, gray)
                    : AwaitedChange.ofReleases(name, List.of(), List.of(answer.number()));
            return delivery.after(result, this::print, client(), List.of(change));
        }
    }

    @Command(
            name = "discard",
            description =
                    "Discard a draft. The published value is not affected.%nThe rest of its review request must be approved again.",
            footer = "  latchkey drafts discard orders/pool.max")
    static final class DiscardDrafts extends ApiCommand {
        @Parameters(paramLabel = "KEY", description = "NAMESPACE/KEY")
        private String key = "";

        @Option(names = "--whole-request", description = "Discard all drafts of the key's review request.")
        private boolean whole;

        @Override
        protected CommandResult execute() throws InterruptedException {
            KeyName name = KeyName.parse(key);
            String query = whole
                    ? "?requestRevision="
                            + read(client(), name).draft().review().requestRevision()
                    : "";
            client().send("DELETE", name.apiPath("drafts") + query, null, NoContent.class);
            return new CommandResult(null, name + " draft discarded" + (whole ? " with its review request" : ""));
        }
    }
}
