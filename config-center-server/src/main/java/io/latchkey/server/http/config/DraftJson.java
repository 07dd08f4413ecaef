package io.latchkey.server.http.config;

import io.latchkey.server.api.MessageReader;
import io.latchkey.server.api.config.EncodedValue;
import io.latchkey.server.api.config.Finding;
import io.latchkey.server.api.draft.DraftDetail;
import io.latchkey.server.api.draft.DraftInfo;
import io.latchkey.server.api.draft.FirstAudience;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftApprovals;
import io.latchkey.server.config.draft.DraftReview;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.draft.ReviewRequest;
import io.latchkey.server.config.format.ValidationIssue;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigMessages;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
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
    private record RequestState(
            DraftInfo.Review review, @Nullable List<String> actions) {}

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
    DraftInfo receipt(Draft draft, List<ValidationIssue> warnings) {
        return describe(draft, null, ConfigMessages.findings(warnings));
    }

    DraftInfo summary(Draft draft) {
        List<String> shared = state(draft).actions();
        return describe(draft, shared == null ? writerActions(List.of(draft), false) : shared, List.of());
    }

    DraftDetail detail(Draft draft, ConfigReader reader) {
        return new DraftDetail(
                summary(draft), EncodedValue.of(reader.published(draft.key())), EncodedValue.of(reader.value(draft)));
    }

    private DraftInfo describe(Draft draft, @Nullable List<String> actions, List<Finding> warnings) {
        JsonObject audience = draft.audience();
        return new DraftInfo(
                draft.key().namespace(),
                draft.key().key(),
                draft.version(),
                draft.isDeletion() ? "DELETE" : "PUT",
                draft.author(),
                draft.comment(),
                draft.timeMs(),
                draft.base(),
                config.liveVersion(draft.key()),
                isOutdated(draft),
                state(draft).review(),
                draft.startTime() == null ? null : isMissed(draft) ? "missed" : "not-scheduled",
                DraftPlans.describe(draft.plan()),
                audience == null ? null : MessageReader.response(audience.getMap(), FirstAudience.class),
                actions,
                warnings);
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
        DraftReview.Declined declined = request.declined();
        DraftInfo.Review review = new DraftInfo.Review(
                request.id(),
                request.drafts().size(),
                request.revision(),
                request.authors().stream().map(Draft.Author::name).distinct().toList(),
                status.byProgram(),
                reviewed ? status.missing() : 0,
                status.missing() == 0 ? String.join(", ", status.approvers()) : null,
                declined == null ? null : new DraftInfo.Declined(declined.person(), declined.reason()));
        return new RequestState(
                review,
                reviewed
                        ? Stream.concat(
                                        reviewerActions(request, status).stream(),
                                        writerActions(request.drafts(), status.missing() > 0).stream())
                                .toList()
                        : null);
    }

    private List<String> reviewerActions(ReviewRequest request, DraftApprovals.Status status) {
        if (caller.identity().kind() != Identity.IdentityType.USER
                || DraftRoutes.isProgram(caller)
                || !approvals().mayReview(DraftRoutes.person(caller), request)
                || request.authors().stream().map(Draft.Author::person).anyMatch(this::isCaller)) {
            return List.of();
        }
        if (status.missing() > 0
                && areCurrent(request.drafts())
                && status.approvers().stream().noneMatch(this::isCaller)) {
            return List.of("approve", "decline");
        }
        return List.of("decline");
    }

    /** @param unit the drafts that can only be published together */
    private List<String> writerActions(List<Draft> unit, boolean waiting) {
        String namespace = unit.get(0).key().namespace();
        if (!unit.stream()
                .allMatch(draft -> caller.isAllowed(
                        Action.WRITE, Resource.key(namespace, draft.key().key())))) {
            return List.of();
        }
        boolean current = areCurrent(unit);
        if (current && !waiting) {
            return List.of("publish", "discard");
        } else if (current && caller.isAllowed(Action.ADMINISTER, Resource.namespace(namespace))) {
            return List.of("override", "discard");
        }
        return List.of("discard");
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
