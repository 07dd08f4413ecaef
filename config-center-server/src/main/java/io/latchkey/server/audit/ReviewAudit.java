package io.latchkey.server.audit;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftReview;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.release.ReleaseMetadata;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Builds the audit records of one transaction's reviews, and of its changes to requests in a namespace that requires review. */
final class ReviewAudit {
    /** The reason is repeated for each key, and all records must fit in the transaction. */
    private static final int REASONS_MAX = 10;

    private final DataTree before;
    private final DataTree after;
    private final RequestAttribution by;
    private final boolean publishes;
    private final List<JsonObject> reviews = new ArrayList<>();
    private final Map<Edit, List<String>> edits = new LinkedHashMap<>();
    private final Map<String, Set<String>> cleared = new HashMap<>();

    private record Edit(String namespace, String request, String action) {}

    ReviewAudit(DataTree before, DataTree after, Caller caller) {
        this.before = before;
        this.after = after;
        this.by = RequestAttribution.of(caller);
        this.publishes = ReleaseMetadata.of(caller).reviewed();
    }

    /** @param path a changed znode under {@link DraftStore#ROOT} */
    void add(String path, String action) {
        if (publishes) {
            return; // The release, gray release or rollout has its own record.
        }
        DataTree tree = action.equals("delete") ? before : after;
        Draft draft = DraftStore.at(tree, path);
        Draft reviewed = DraftStore.at(tree, ZPath.parent(path));
        if (draft != null && !DraftStore.recordsDiscard(before, after, path)) {
            edits.computeIfAbsent(new Edit(draft.key().namespace(), draft.request(), action), edit -> new ArrayList<>())
                    .add(draft.key().key());
        } else if (reviewed != null && action.equals("delete")) {
            // After a merge, the draft is in another request.
            Draft current = Objects.requireNonNullElse(DraftStore.at(after, ZPath.parent(path)), reviewed);
            cleared.computeIfAbsent(current.request(), request -> new TreeSet<>())
                    .addAll(reviewed.review().approvers());
        } else if (reviewed != null) {
            addReview(reviewed, Resource.path(path));
        }
    }

    private void addReview(Draft draft, Resource key) {
        DraftReview.Declined declined = draft.review().declined();
        boolean partial = draft.review().partial().contains(by.principal());
        String request = "review request " + draft.request();
        reviews.add(
                declined == null || partial
                        ? AuditRecord.buildFields(
                                by, "approve", "approval " + key, "done", (partial ? "part of " : "") + request)
                        : AuditRecord.buildFields(
                                by,
                                "decline",
                                "decline " + key,
                                "done",
                                request + (reviews.size() < REASONS_MAX ? ": " + declined.reason() : "")));
    }

    List<JsonObject> records() {
        List<JsonObject> records = new ArrayList<>(reviews);
        edits.forEach((edit, keys) -> {
            if (new DraftStore(before, edit.namespace()).requiresReview()) {
                String target = "review request " + edit.request() + " of config:" + edit.namespace();
                String action = edit.action().equals("delete") ? "discard" : "draft";
                for (List<String> part : AuditRecord.partitionKeys(keys)) {
                    records.add(AuditRecord.withKeys(
                            AuditRecord.buildFields(by, action, target, "done", detail(edit, part)), part));
                }
            }
        });
        return records;
    }

    private String detail(Edit edit, List<String> keys) {
        String verb = switch (edit.action()) {
            case "make" -> "added ";
            case "delete" -> "discarded ";
            default -> "edited ";
        };
        Set<String> approvers = cleared.getOrDefault(edit.request(), Set.of());
        return verb
                + keys.get(0)
                + (keys.size() > 1 ? " and " + (keys.size() - 1) + " more" : "")
                + (approvers.isEmpty() ? "" : "; cleared the approval of " + String.join(" and ", approvers));
    }
}
