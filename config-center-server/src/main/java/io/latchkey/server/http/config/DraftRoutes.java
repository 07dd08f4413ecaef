package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.server.api.MessageReader;
import io.latchkey.server.api.config.PublicationPlan;
import io.latchkey.server.api.config.Signature;
import io.latchkey.server.api.draft.ApprovalRequest;
import io.latchkey.server.api.draft.ApprovalResult;
import io.latchkey.server.api.draft.DeclineRequest;
import io.latchkey.server.api.draft.DeclineResult;
import io.latchkey.server.api.draft.DraftDetail;
import io.latchkey.server.api.draft.DraftList;
import io.latchkey.server.api.draft.DraftsRequest;
import io.latchkey.server.api.draft.Editors;
import io.latchkey.server.api.draft.FirstAudience;
import io.latchkey.server.api.draft.ReviewedDraft;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftApprovals;
import io.latchkey.server.config.draft.DraftReview;
import io.latchkey.server.config.draft.DraftSave;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.draft.DraftVersion;
import io.latchkey.server.config.draft.DraftWrite;
import io.latchkey.server.config.draft.ReviewRequest;
import io.latchkey.server.config.draft.ReviewWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigMessages;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.EntityTag;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.Future;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Endpoints for drafts, which are proposed changes to live values. {@link ReleaseRoutes} publishes them. */
public record DraftRoutes(HttpLoopContext loop, DraftPlans plans) {
    private static final String DRAFTS = ConfigRoutes.NAMESPACE + "/drafts";
    private static final String DRAFT = DRAFTS + "/{key}";
    private static final String DELETION = "deletion";
    private static final String BASE = "base";
    private static final String FIRST = "first";
    private static final String PLAN = "plan";
    private static final String REQUEST = "request";
    private static final String REQUEST_REVISION = "requestRevision";
    private static final int ANY = -1;
    private static final String EDITORS = ConfigRoutes.NAMESPACE + "/editors/{key}";
    private static final String WINDOW = "window";

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(DRAFTS, RequiredPermission.someKeys(), this::list, REQUEST),
                Endpoint.of(POST, DRAFTS, RequiredPermission.someKeys(Action.WRITE), this::saveAll)
                        .withBody(RequestBodyType.VALUES),
                Endpoint.read(DRAFT, RequiredPermission.key(Action.READ), this::get),
                Endpoint.of(
                                PUT,
                                DRAFT,
                                RequiredPermission.key(Action.WRITE),
                                this::save,
                                DELETION,
                                BASE,
                                FIRST,
                                PLAN,
                                REQUEST)
                        .withBody(RequestBodyType.VALUE),
                Endpoint.of(DELETE, DRAFT, RequiredPermission.key(Action.WRITE), this::discard, REQUEST_REVISION),
                Endpoint.of(
                        POST,
                        ConfigRoutes.NAMESPACE + "/approvals",
                        RequiredPermission.someKeys(Action.WRITE),
                        this::approve),
                Endpoint.of(
                        POST,
                        ConfigRoutes.NAMESPACE + "/declines",
                        RequiredPermission.someKeys(Action.WRITE),
                        this::decline),
                Endpoint.of(PUT, EDITORS, RequiredPermission.key(Action.WRITE), this::openEditor, WINDOW),
                Endpoint.of(DELETE, EDITORS, RequiredPermission.key(Action.WRITE), this::closeEditor, WINDOW));
    }

    /** The drafts of one request include their values. */
    private void list(ApiRequest request) {
        String namespace = request.namespace();
        String wanted = request.query(REQUEST);
        loop.readInBackground(request, tree -> {
            ConfigTree config = new ConfigTree(tree);
            if (!config.hasNamespace(namespace)
                    && new DraftStore(tree, namespace).all().isEmpty()) {
                throw ConfigRoutes.namespaceNotFound(namespace);
            }
            DraftJson json = json(config, request);
            ConfigReader reader = loop.reader(tree, request.caller());
            List<DraftList.Entry> drafts = ApiJson.list(
                    json.readable(namespace)
                            .filter(draft -> wanted == null || draft.request().equals(wanted)),
                    draft -> wanted == null
                            ? new DraftList.Entry(json.summary(draft), null, null)
                            : DraftList.Entry.of(json.detail(draft, reader)));
            return ApiResponse.ok(new DraftList(drafts, List.of()));
        });
    }

    /** Returns the draft with both the proposed and the live value, for comparison. */
    private void get(ApiRequest request) {
        ConfigKey key = request.key();
        loop.readInBackground(request, tree -> {
            ConfigTree config = new ConfigTree(tree);
            Draft draft = new DraftStore(tree, key.namespace()).get(key);
            if (draft == null) {
                throw ProblemException.notFound("no draft found for key '" + key.key() + "'");
            }
            DraftDetail detail = json(config, request).detail(draft, loop.reader(tree, request.caller()));
            return new ApiResponse(200, Map.of("ETag", EntityTag.of(draft.version())), detail);
        });
    }

    private void save(ApiRequest request) {
        ConfigKey key = request.key();
        boolean deletion = request.wantsRawValue(DELETION) && request.query(DELETION) != null;
        DraftSave.Item item = item(
                request,
                new KeyWrite(key, deletion ? null : request.value(), WriteCondition.NONE),
                request.query(BASE, ANY, 0, Integer.MAX_VALUE),
                request.note(0),
                initialAudience(
                        key.namespace(),
                        jsonParameter(request, FIRST, FirstAudience.class),
                        jsonParameter(request, PLAN, PublicationPlan.class)),
                expectedVersion(request));
        DraftWrite write = new DraftSave(key.namespace(), List.of(item), request.query(REQUEST));
        applyAndRespond(request, write, done -> {
            Draft saved = new DraftStore(done.after().tree(), key.namespace()).get(key);
            if (saved == null) {
                throw new IllegalStateException("the draft for " + key + " was not saved");
            }
            return new ApiResponse(
                    new DraftStore(done.before().tree(), key.namespace()).get(key) == null ? 201 : 200,
                    Map.of("ETag", EntityTag.of(saved.version())),
                    json(done.after(), request).receipt(saved, done.warnings()));
        });
    }

    private DraftJson json(ConfigTree config, ApiRequest request) {
        return new DraftJson(config, request.caller(), loop.wallClockMs());
    }

    private void applyAndRespond(
            ApiRequest request, DraftWrite write, Function<ConfigWriter.AppliedChange, ApiResponse> response) {
        request.respond(apply(request, ConfigWriteService.provenance(request, Signature.NONE), write, response));
    }

    /** Builds the response off the event loop, because the state of a request depends on all drafts and users. */
    private Future<ApiResponse> apply(
            ApiRequest request,
            Provenance by,
            DraftWrite write,
            Function<ConfigWriter.AppliedChange, ApiResponse> response) {
        return new ConfigWriteService(loop)
                .perform(request, by, write)
                .compose(done -> loop.expand(request, () -> response.apply(done))
                        // Status 503 would claim that nothing was changed.
                        .recover(failure -> Future.failedFuture(
                                failure instanceof ExpansionBudget.ExceededException
                                        ? ProblemException.outcomeUnknown()
                                        : failure)));
    }

    private static Draft.Author author(ApiRequest request, Note note) {
        return new Draft.Author(note.author().isBlank() ? "anonymous" : note.author(), person(request.caller()));
    }

    private static DraftSave.Item item(
            ApiRequest request, KeyWrite edit, int base, Note note, String audience, int expected) {
        Draft.Author author = author(request, note);
        return new DraftSave.Item(
                new Draft(
                        edit.key(),
                        edit.value(),
                        base,
                        author.name(),
                        author.person(),
                        note.comment(),
                        audience,
                        0,
                        0,
                        0,
                        Draft.Membership.NONE,
                        DraftReview.NONE),
                expected);
    }

    /** Parses the body off the event loop, because it may be large. */
    private void saveAll(ApiRequest request) {
        String namespace = request.namespace();
        loop.requireServing();
        request.respond(request.context()
                .vertx()
                .executeBlocking(
                        () -> {
                            DraftsRequest body = request.body(DraftsRequest.class);
                            return new ParsedBody(body, ReleaseBody.edits(namespace, body.changes()));
                        },
                        false)
                .compose(parsed -> saveAll(request, parsed.body(), parsed.edits())));
    }

    private record ParsedBody(DraftsRequest body, List<KeyWrite> edits) {}

    private Future<ApiResponse> saveAll(ApiRequest request, DraftsRequest body, List<KeyWrite> edits) {
        String namespace = request.namespace();
        Provenance by = ConfigWriteService.provenance(request, new Signature(body.author(), body.comment(), false));
        String audience = initialAudience(namespace, body.first(), body.plan());
        List<DraftSave.Item> items = edits.stream()
                .map(edit -> item(
                        request,
                        edit,
                        version(edit.condition()),
                        by.note(),
                        audience,
                        body.versions().getOrDefault(edit.key().key(), 0)))
                .toList();
        return apply(request, by, new DraftSave(namespace, items, null), done -> {
            DraftStore drafts = new DraftStore(done.after().tree(), namespace);
            DraftJson json = json(done.after(), request);
            List<DraftList.Entry> saved = ApiJson.list(
                    edits,
                    edit -> new DraftList.Entry(
                            json.receipt(Objects.requireNonNull(drafts.get(edit.key())), List.of()), null, null));
            return new ApiResponse(201, Map.of(), new DraftList(saved, ConfigMessages.findings(done.warnings())));
        });
    }

    /** Returns the draft's initial audience, in stored form. */
    private String initialAudience(String namespace, @Nullable FirstAudience first, @Nullable PublicationPlan plan) {
        if (plan != null && first != null) {
            throw ProblemException.badRequest("\"first\" and \"plan\" are mutually exclusive");
        } else if (plan != null) {
            return Draft.storedPlan(plans.validate(namespace, plan));
        }
        return first == null
                ? ""
                : GrayRoutes.targeting(first.audience())
                        .storedJson()
                        .put("priority", Objects.requireNonNullElse(first.priority(), 0))
                        .encode();
    }

    private static <T extends Record> @Nullable T jsonParameter(ApiRequest request, String name, Class<T> type) {
        String text = request.query(name);
        try {
            return text == null ? null : MessageReader.request(new JsonObject(text).getMap(), type);
        } catch (DecodeException e) {
            throw ProblemException.badRequest("query parameter " + name + " must be a JSON object");
        }
    }

    static String person(AuthenticatedCaller caller) {
        return caller.policy().accountablePerson(caller.identity());
    }

    /** Returns whether the caller's credential may be shared rather than belong to one person. */
    static boolean isProgram(AuthenticatedCaller caller) {
        Identity identity = caller.identity();
        return identity.kind() == Identity.IdentityType.TOKEN
                || (identity.kind() == Identity.IdentityType.USER
                        && !caller.policy().isHuman(identity.name()));
    }

    /** Returns the expected draft version from the headers. */
    private static int expectedVersion(ApiRequest request) {
        return version(request.condition());
    }

    private static int version(WriteCondition condition) {
        return switch (condition.kind()) {
            case NONE, PRESENT -> ANY;
            case ABSENT -> 0;
            case VERSION -> {
                if (condition.versions().size() != 1) {
                    throw ProblemException.badRequest(
                            "If-Match must contain exactly one draft version, for example \"2\"");
                }
                yield condition.versions().iterator().next();
            }
        };
    }

    private void discard(ApiRequest request) {
        DraftWrite write = new DraftWrite.Discard(
                request.key(),
                expectedVersion(request),
                request.query(REQUEST_REVISION),
                author(request, request.note(0)));
        new ConfigWriteService(loop).applyAndRespond(request, write, done -> ApiResponse.noContent());
    }

    private static void requirePerson(AuthenticatedCaller caller, String verb) {
        if (isProgram(caller)) {
            throw ProblemException.conflict(
                    caller.identity().kind() == Identity.IdentityType.TOKEN
                            ? "an application token cannot " + verb
                                    + " drafts; sign in as a user, or use a personal access token"
                            : "user '" + caller.identity()
                                    + "' has no password, so it is a service account and cannot " + verb
                                    + " drafts; if it belongs to a person,"
                                    + " ask an administrator to set a password");
        } else if (caller.identity().kind() != Identity.IdentityType.USER) {
            throw ProblemException.notAllowed("reviewing a draft requires a signed-in user");
        }
    }

    private static List<DraftVersion> reviewed(String namespace, List<ReviewedDraft> drafts) {
        if (drafts.isEmpty()) {
            throw ProblemException.badRequest(
                    "\"drafts\" must list the reviewed drafts, for example {\"drafts\": [{\"key\": \"pool.max\","
                            + " \"version\": 1}]}");
        }
        return drafts.stream()
                .map(draft -> new DraftVersion(ReleaseBody.key(namespace, draft.key()), draft.version()))
                .toList();
    }

    private void decline(ApiRequest request) {
        requirePerson(request.caller(), "decline");
        DeclineRequest body = request.body(DeclineRequest.class);
        String objection = ReleaseBody.note(request, new Signature(null, body.comment(), false))
                .comment();
        if (objection.isBlank()) {
            throw ProblemException.badRequest("declining a draft requires a reason in \"comment\"");
        }
        List<DraftVersion> seen = reviewed(request.namespace(), body.drafts());
        DraftWrite write = new ReviewWrite(request.namespace(), seen, person(request.caller()), objection);
        applyAndRespond(request, write, done -> ApiResponse.ok(new DeclineResult(seen.size())));
    }

    private void approve(ApiRequest request) {
        String namespace = request.namespace();
        AuthenticatedCaller caller = request.caller();
        requirePerson(caller, "approve");
        List<DraftVersion> seen =
                reviewed(namespace, request.body(ApprovalRequest.class).drafts());
        applyAndRespond(request, new ReviewWrite(namespace, seen, person(caller), null), done -> {
            DraftStore drafts = new DraftStore(done.after().tree(), namespace);
            List<ReviewRequest> requests = drafts.requestsOf(seen.stream()
                    .map(one -> drafts.get(one.key()))
                    .filter(Objects::nonNull)
                    .toList());
            KeyedMessage missing = new DraftApprovals(drafts.tree(), caller.policy()).describeMissing(requests);
            String publishBefore = requests.stream()
                    .map(each -> each.drafts().get(0).startTime())
                    .filter(Objects::nonNull)
                    .min(Comparator.naturalOrder())
                    .map(Instant::toString)
                    .orElse(null);
            return ApiResponse.ok(new ApprovalResult(
                    seen.size(),
                    publishBefore,
                    missing.isEmpty() ? null : missing.render(key -> caller.canReadKey(namespace, key))));
        });
    }

    /** Registers the caller as editing a key and returns the other editors. Nothing is persisted. */
    private void openEditor(ApiRequest request) {
        long window = window(request);
        String key = edited(request);
        loop.cluster().editors().open(window, key, request.note(0).author());
        request.respond(ApiResponse.ok(new Editors(loop.cluster().editors().otherEditors(window, key))));
    }

    private void closeEditor(ApiRequest request) {
        loop.cluster().editors().close(window(request), edited(request));
        request.respond(ApiResponse.noContent());
    }

    private static String edited(ApiRequest request) {
        return request.namespace() + "/" + request.key().key();
    }

    private static long window(ApiRequest request) {
        String text = request.query(WINDOW);
        if (text == null || !text.matches("[0-9a-f]{16}")) {
            throw ProblemException.badRequest(
                    WINDOW + " must be 16 hexadecimal digits that identify the editor window");
        }
        return Long.parseUnsignedLong(text, 16);
    }
}
