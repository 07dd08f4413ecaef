package io.latchkey.server.http.config;

import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftApprovals;
import io.latchkey.server.config.draft.DraftReview;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.draft.ReviewRequest;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The API form of drafts, for one caller. It reads all drafts and users, so it must not run on an event loop. Not thread-safe. */
final class DraftJson {
    private final ConfigTree config;
    private final AuthenticatedCaller caller;
    private final long nowMs;
    private final Map<String, RequestState> states = new HashMap<>();
    private @Nullable DraftApprovals approvals;

    /** Only the requests of one namespace are cached, because they hold copies of the values. */
    private String cachedNamespace = "";

    private Map<String, ReviewRequest> requests = Map.of();

    /** @param actions null if the namespace does not require review, so that each draft has its own */
    private record RequestState(JsonObject fields, @Nullable JsonArray actions) {}

    DraftJson(ConfigTree config, AuthenticatedCaller caller, long nowMs) {
        this.config = config;
        this.caller = caller;
        this.nowMs = nowMs;
    }

    Stream<Draft> readable(String namespace) {
        return requests(namespace).values().stream()
                .flatMap(request -> request.drafts().stream())
                .filter(draft -> caller.canReadKey(draft.key()))
                .sorted(Comparator.comparing(draft -> draft.key().key()));
    }

    /** Omits the caller's actions. */
    JsonObject receipt(Draft draft) {
        int now = config.liveVersion(draft.key());
        JsonObject json = new JsonObject()
                .put("namespace", draft.key().namespace())
                .put("key", draft.key().key())
                .put("version", draft.version())
                .put("request", draft.request())
                .put("kind", draft.isDeletion() ? "DELETE" : "PUT")
                .put("author", draft.author())
                .put("comment", draft.comment())
                .put("timeMs", draft.timeMs())
                .put("base", draft.base())
                .put("live", now)
                .put("outdated", now != draft.base())
                .mergeIn(state(draft).fields());
        if (draft.startTime() != null) {
            json.put("schedule", isMissed(draft) ? "missed" : "not-scheduled");
        }
        JsonObject plan = draft.plan();
        if (plan != null) {
            return json.put("plan", plan);
        }
        JsonObject audience = draft.audience();
        return audience == null ? json : json.put("first", audience);
    }

    JsonObject summary(Draft draft) {
        JsonArray shared = state(draft).actions();
        return receipt(draft).put("actions", shared == null ? writerActions(List.of(draft), false) : shared);
    }

    /** Includes the proposed and the published value. */
    JsonObject detail(Draft draft, ConfigReader reader) {
        return summary(draft)
                .put("before", ApiJson.value(reader.published(draft.key())))
                .put("after", ApiJson.value(reader.value(draft)));
    }

    private Map<String, ReviewRequest> requests(String namespace) {
        if (!namespace.equals(cachedNamespace)) {
            cachedNamespace = namespace;
            requests = new DraftStore(config.tree(), namespace).requests();
            states.clear();
        }
        return requests;
    }

    private DraftApprovals approvals() {
        if (approvals == null) {
            approvals = new DraftApprovals(config.tree(), caller.policy());
        }
        return approvals;
    }

    private RequestState state(Draft draft) {
        String namespace = draft.key().namespace();
        ReviewRequest request = Objects.requireNonNull(requests(namespace).get(draft.request()));
        return states.computeIfAbsent(
                request.id(), id -> describe(request, new DraftStore(config.tree(), namespace).requiresReview()));
    }

    private RequestState describe(ReviewRequest request, boolean reviewed) {
        DraftApprovals.Status status = approvals().status(request);
        JsonObject fields = new JsonObject()
                .put("requestDrafts", request.drafts().size())
                .put("requestRevision", request.revision())
                .put(
                        "requestAuthors",
                        new JsonArray(request.authors().stream()
                                .map(Draft.Author::name)
                                .distinct()
                                .toList()))
                .put("byProgram", status.byProgram())
                .put("approvalsMissing", reviewed ? status.missing() : 0)
                .put("approvedBy", status.missing() == 0 ? String.join(", ", status.approvers()) : null);
        DraftReview.Declined declined = request.declined();
        if (declined != null) {
            fields.put("declined", new JsonObject().put("by", declined.person()).put("comment", declined.reason()));
        }
        return new RequestState(
                fields,
                reviewed
                        ? reviewerActions(request, status).addAll(writerActions(request.drafts(), status.missing() > 0))
                        : null);
    }

    private JsonArray reviewerActions(ReviewRequest request, DraftApprovals.Status status) {
        JsonArray actions = new JsonArray();
        if (caller.identity().kind() != Identity.IdentityType.USER
                || DraftRoutes.isProgram(caller)
                || !approvals().mayReview(DraftRoutes.person(caller), request)
                || request.authors().stream().map(Draft.Author::person).anyMatch(this::isCaller)) {
            return actions;
        }
        if (status.missing() > 0
                && areCurrent(request.drafts())
                && status.approvers().stream().noneMatch(this::isCaller)) {
            actions.add("approve");
        }
        return actions.add("decline");
    }

    /** @param unit the drafts that can only be published together */
    private JsonArray writerActions(List<Draft> unit, boolean waiting) {
        JsonArray actions = new JsonArray();
        String namespace = unit.get(0).key().namespace();
        if (!unit.stream()
                .allMatch(draft -> caller.isAllowed(
                        Action.WRITE, Resource.key(namespace, draft.key().key())))) {
            return actions;
        }
        boolean current = areCurrent(unit);
        if (current && !waiting) {
            actions.add("publish");
        } else if (current && caller.isAllowed(Action.ADMINISTER, Resource.namespace(namespace))) {
            actions.add("override");
        }
        return actions.add("discard");
    }

    private boolean areCurrent(List<Draft> drafts) {
        return drafts.stream().allMatch(draft -> !isOutdated(draft) && !isMissed(draft));
    }

    boolean isOutdated(Draft draft) {
        return config.liveVersion(draft.key()) != draft.base();
    }

    private boolean isMissed(Draft draft) {
        Instant start = draft.startTime();
        return start != null && start.toEpochMilli() <= nowMs;
    }

    private boolean isCaller(String person) {
        return approvals().areSame(person, DraftRoutes.person(caller));
    }
}
