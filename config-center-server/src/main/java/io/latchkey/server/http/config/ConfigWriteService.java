package io.latchkey.server.http.config;

import io.latchkey.server.config.CheckLevel;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWrite;
import io.latchkey.server.config.ConfigWriter;
import io.latchkey.server.config.DraftWrite;
import io.latchkey.server.config.FormatSettings;
import io.latchkey.server.config.KeyWrite;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.TraceContext;
import io.latchkey.server.config.ValidatedWrite;
import io.latchkey.server.config.ValidationIssue;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Applies the configuration changes of HTTP requests on behalf of their callers. */
public record ConfigWriteService(HttpLoopContext loop) {
    private static final String CHECK = "Latchkey-Check";
    /** Bodies up to this length are validated on the event loop. */
    private static final int SHORT_BYTES = 2_000;

    /** Applies a change and responds, taking the author and comment from the headers. */
    void applyAndRespond(
            ApiRequest request, ConfigWrite write, Function<ConfigWriter.AppliedChange, ApiResponse> answer) {
        applyAndRespond(request, write, request.note(0), answer);
    }

    /** Applies a change and responds, taking the author, comment and review bypass from the body. */
    void applyAndRespond(
            ApiRequest request,
            JsonObject body,
            ConfigWrite write,
            Function<ConfigWriter.AppliedChange, ApiResponse> answer) {
        Note note = ReleaseBody.note(request, body);
        applyAndRespond(request, ReleaseRoutes.withReviewBypass(request, body, write, note), note, answer);
    }

    public void applyAndRespond(
            ApiRequest request,
            ConfigWrite write,
            Note note,
            Function<ConfigWriter.AppliedChange, ApiResponse> answer) {
        request.respond(perform(request, write, note, answer));
    }

    /** @param answer builds the result from the applied change, on the event loop */
    <T> Future<T> perform(
            ApiRequest request, ConfigWrite write, Note note, Function<ConfigWriter.AppliedChange, T> answer) {
        loop.requireServing();
        String trace = TraceContext.read(request.header(TraceContext.HEADER));
        Caller caller = TraceContext.with(request.caller().caller(), trace);
        Future<ConfigWriter.AppliedChange> done =
                loop.withTimeout(new ConfigWriter(loop.view()).perform(write, note, caller));
        // A rejection also exposes the state of the tree.
        return done.onComplete(
                        ignored -> loop.reads().beforeExpose(loop.view().tree().zxid()))
                .map(answer);
    }

    /**
     * Validates and publishes new values. Rollbacks skip validation, because any value that was live may be restored.
     */
    public Future<ApiResponse> publish(
            ApiRequest request,
            ConfigWrite write,
            Note note,
            Function<ConfigWriter.AppliedChange, ApiResponse> answer) {
        return withValidation(
                request,
                new ValidatedWrite(write, request.namespace(), requestedLevel(request), mayTakeLong(request, write)),
                note,
                answer);
    }

    /** Plans and validates the change without applying it. */
    Future<ApiResponse> dryRun(ApiRequest request, ConfigWrite write, JsonObject answer) {
        loop.requireServing();
        ValidatedWrite checked = new ValidatedWrite(write, request.namespace(), requestedLevel(request), true);
        ConfigTree center = new ConfigTree(loop.view().tree());
        return checked.planInBackground(request.context().vertx(), center).map(plan -> {
            boolean isApproved = plan.mark() != null && plan.mark().reviewed();
            boolean needed = !plan.requests().isEmpty()
                    && !isApproved
                    && NamespaceSettings.reviewingNamespace(center.tree(), request.namespace()) != null;
            return warning(ApiResponse.ok(needed ? answer.put("reviewNeeded", true) : answer), checked.findings());
        });
    }

    /**
     * Saves a draft. Drafts may be unfinished, so validation issues are reported in the response rather than rejected.
     */
    Future<ApiResponse> saveDraft(
            ApiRequest request,
            DraftWrite.Save write,
            Note note,
            Function<ConfigWriter.AppliedChange, ApiResponse> answer) {
        return withValidation(
                request,
                new ValidatedWrite(write, request.namespace(), CheckLevel.WARN, mayTakeLong(request, write)),
                note,
                answer);
    }

    private Future<ApiResponse> withValidation(
            ApiRequest request,
            ValidatedWrite write,
            Note note,
            Function<ConfigWriter.AppliedChange, ApiResponse> answer) {
        return perform(request, write, note, done -> warning(answer.apply(done), write.findings()));
    }

    private boolean mayTakeLong(ApiRequest request, ConfigWrite write) {
        DataTree tree = loop.view().tree();
        if (FormatSettings.hasSchemas(tree, request.namespace())) {
            return true;
        }
        return request.context().body().length() > SHORT_BYTES
                && !(write instanceof KeyWrite edit && FormatSettings.acceptsAnyFormat(tree, edit.key()));
    }

    /** Returns the validation level that the request specifies. */
    private static @Nullable CheckLevel requestedLevel(ApiRequest request) {
        String word = request.header(CHECK);
        CheckLevel level = word == null ? null : CheckLevel.fromName(word);
        if (word != null && (level == null || level == CheckLevel.EVERYWHERE)) {
            throw ProblemException.badRequest(CHECK + " must be 'refuse' or 'warn', but is '" + word + "'");
        }
        return level;
    }

    private static ApiResponse warning(ApiResponse reply, List<ValidationIssue> findings) {
        if (findings.isEmpty() || reply.body() == null) {
            return reply;
        }
        JsonArray warnings = ApiJson.array(findings, finding -> finding.json());
        return new ApiResponse(reply.status(), reply.headers(), new JsonObject(reply.body()).put("warnings", warnings));
    }
}
