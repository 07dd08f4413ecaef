package io.latchkey.server.webhook;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.webhook.WebhookPayload;
import io.latchkey.server.config.Approval;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.effect.PendingChange;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.delivery.GrayEvent;
import io.latchkey.server.delivery.GrayHistoryRule;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.GraySummary;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.WriteRule.Context;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/** Derives the events of one transaction from its changes, so that they do not depend on the client or protocol. */
record EventExtractor(
        PendingStores stores,
        WebhookEventSource others,
        DataTree before,
        DataTree after,
        List<Change> changes,
        Context context) {
    private static final String DRAFTS = ReservedPath.DRAFTS + "/";

    /** The depth of {@code /latchkey/drafts/NS/NAME}. A draft's only child is its approval. */
    private static final int DRAFT_DEPTH = 4;

    /** Returns false if a change to the path cannot cause an event. */
    static boolean isSource(String path) {
        return path.startsWith(ConfigKey.ROOT)
                || path.startsWith(ReservedPath.GRAY_RELEASES)
                || path.startsWith(DRAFTS)
                || path.startsWith(ReservedPath.ROLLOUTS);
    }

    List<WebhookEvent> events() {
        List<WebhookEvent> events = new ArrayList<>();
        ReleaseRule.releases(stores, before, () -> after, changes, context)
                .forEach((namespace, release) -> events.add(release(namespace, release)));
        for (String namespace : new TreeSet<>(GrayReleaseStore.touched(changes))) {
            GrayHistoryRule.events(before, after, namespace, changes, context)
                    .forEach(event -> events.add(gray(namespace, event)));
        }
        events.addAll(reviews());
        events.addAll(others.events(before, after, changes));
        return events;
    }

    private static WebhookEvent release(String namespace, Release release) {
        boolean rollback = release.kind() == Release.ReleaseType.ROLLBACK;
        return new WebhookEvent(
                rollback ? EventType.RELEASE_ROLLED_BACK : EventType.RELEASE_PUBLISHED,
                namespace,
                rollback ? "rolled back in release " + release.number() : "release " + release.number() + " published",
                release.author(),
                release.comment(),
                release.items().stream().map(Release.Item::key).toList(),
                release.items().size(),
                new WebhookPayload.Subject(
                        release.number(),
                        release.kind().name(),
                        release.approval().bypassesReview(),
                        null,
                        null),
                release.approval());
    }

    private WebhookEvent gray(String namespace, GrayEvent event) {
        GraySummary gray = event.gray();
        EventType type = switch (event.action()) {
            case STARTED -> EventType.GRAY_STARTED;
            case CHANGED -> EventType.GRAY_CHANGED;
            case PROMOTED -> EventType.GRAY_PROMOTED;
            case ABORTED -> EventType.GRAY_ABORTED;
        };
        PendingChange record =
                stores.compare(before, after, ReservedPath.GRAY_RELEASES + "/" + namespace + "/" + gray.number());
        Approval approval = record == null ? Approval.NONE : record.provenance().approval();
        return new WebhookEvent(
                type,
                namespace,
                "gray release " + gray.number() + " " + event.action().name().toLowerCase(Locale.ROOT),
                event.author(),
                event.comment().isEmpty() ? gray.comment() : event.comment(),
                gray.keys(),
                gray.keyCount(),
                new WebhookPayload.Subject(null, null, null, gray.number(), null),
                approval);
    }

    private record ReviewAction(EventType type, String namespace) {}

    /** Saving a draft in a namespace that requires review is the request for a review. */
    private List<WebhookEvent> reviews() {
        Map<ReviewAction, List<Draft>> actions = new LinkedHashMap<>();
        for (Change change : changes) {
            boolean written = change instanceof Change.Created || change instanceof Change.DataChanged;
            if (!written
                    || !(change instanceof Change.OfNode node)
                    || !node.path().startsWith(DRAFTS)) {
                continue;
            }
            boolean approval = ZPath.depth(node.path()) > DRAFT_DEPTH;
            Draft draft = DraftStore.at(after, approval ? ZPath.parent(node.path()) : node.path());
            if (draft != null && (approval ? isApprovedByCaller(draft) : requiresReview(draft))) {
                EventType type = approval ? EventType.REVIEW_APPROVED : EventType.REVIEW_REQUESTED;
                actions.computeIfAbsent(new ReviewAction(type, draft.key().namespace()), action -> new ArrayList<>())
                        .add(draft);
            }
        }
        List<WebhookEvent> events = new ArrayList<>();
        actions.forEach((action, drafts) -> events.add(review(action, drafts)));
        return events;
    }

    private boolean requiresReview(Draft draft) {
        return NamespaceSettings.reviewingNamespace(after, draft.key().namespace()) != null;
    }

    /** An approval of only some drafts of a request is not an event. */
    private boolean isApprovedByCaller(Draft draft) {
        return draft.review().approvers().contains(caller());
    }

    private String caller() {
        return RequestAttribution.of(context.caller()).principal();
    }

    private WebhookEvent review(ReviewAction action, List<Draft> drafts) {
        Draft first = drafts.get(0);
        List<Draft.Author> editors = first.membership().editors();
        boolean approval = action.type() == EventType.REVIEW_APPROVED;
        return new WebhookEvent(
                action.type(),
                action.namespace(),
                !approval
                        ? "review requested"
                        : drafts.stream().allMatch(draft -> draft.startTime() == null)
                                ? "drafts approved"
                                : "drafts approved, not scheduled yet",
                approval
                        ? caller()
                        : editors.isEmpty() ? first.author() : editors.getLast().name(),
                first.comment(),
                drafts.stream().map(draft -> draft.key().key()).toList(),
                drafts.size(),
                WebhookPayload.Subject.NONE,
                Approval.NONE);
    }
}
