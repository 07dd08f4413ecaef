package io.latchkey.server.http.config;

import io.latchkey.server.api.config.Signature;
import io.latchkey.server.change.ConfigChange;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.config.Approval;
import io.latchkey.server.config.TraceContext;
import io.latchkey.server.config.format.CheckLevel;
import io.latchkey.server.config.format.ValidationIssue;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.delivery.CanaryCheckedWrite;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.EndedRolloutReport;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Turns HTTP requests into configuration changes on behalf of their callers. */
public record ConfigWriteService(HttpLoopContext loop) {
    private static final String CHECK = "Latchkey-Check";

    /** Applies a change and responds, taking the author and comment from the headers. */
    void applyAndRespond(
            ApiRequest request, ConfigWrite write, Function<ConfigWriter.AppliedChange, ApiResponse> answer) {
        applyAndRespond(request, Signature.NONE, write, answer);
    }

    /** Applies a change and responds, taking the author, comment and review bypass from the body. */
    public void applyAndRespond(
            ApiRequest request,
            Signature signature,
            ConfigWrite write,
            Function<ConfigWriter.AppliedChange, ApiResponse> answer) {
        request.respond(apply(request, provenance(request, signature), write, answer));
    }

    /**
     * Applies a promotion and responds. Without an override, it fails if a canary has rejected the values.
     *
     * @param promoted matches the gray release that the write publishes
     */
    public void promoteAndRespond(
            ApiRequest request,
            Signature signature,
            ConfigWrite write,
            Predicate<GrayRelease> promoted,
            Function<ConfigWriter.AppliedChange, ApiResponse> answer) {
        Provenance by = provenance(request, signature);
        ConfigWrite checked =
                new CanaryCheckedWrite(write, promoted, loop.dependencies().deliveries());
        request.respond(
                by.approval().isOverridden()
                        ? apply(request, by, write, answer)
                        : loop.syncDeliveryStatus().compose(synced -> apply(request, by, checked, answer)));
    }

    /** @param answer builds the response from the applied change and its warnings, on the event loop */
    Future<ApiResponse> apply(
            ApiRequest request,
            Provenance by,
            ConfigWrite write,
            Function<ConfigWriter.AppliedChange, ApiResponse> answer) {
        return perform(request, by, write).compose(done -> withEndedRollouts(request, done, answer.apply(done)));
    }

    Future<ApiResponse> withEndedRollouts(ApiRequest request, ConfigWriter.AppliedChange done, ApiResponse response) {
        return new EndedRolloutReport(
                        loop, request, done.before().tree(), done.after().tree())
                .addTo(response, List.of(request.namespace()));
    }

    public Future<ConfigWriter.AppliedChange> perform(ApiRequest request, Provenance by, ConfigWrite write) {
        loop.requireServing();
        // A rejection also exposes the state of the tree.
        return loop.withTimeout(loop.renderRejection(
                        loop.writer().perform(change(request, by, write)), request.caller(), write))
                .andThen(ignored -> request.refreshPermissions())
                .map(done -> new ConfigWriter.AppliedChange(
                        done.before(), done.after(), visible(request, write, done.warnings())))
                .onComplete(
                        ignored -> loop.reads().beforeExpose(loop.view().tree().zxid()));
    }

    /** Checks the change without applying it. The result has only the warnings that the caller may see. */
    public Future<ConfigWriter.Preview> preview(ApiRequest request, Provenance by, ConfigWrite write) {
        loop.requireServing();
        return loop.renderRejection(loop.writer().preview(change(request, by, write)), request.caller(), write)
                .map(preview -> new ConfigWriter.Preview(
                        preview.reviewNeeded(), preview.rolloutNeeded(), visible(request, write, preview.warnings())));
    }

    private List<ValidationIssue> visible(ApiRequest request, ConfigWrite write, List<ValidationIssue> warnings) {
        return warnings.isEmpty()
                ? warnings
                : loop.diagnostics(request.caller(), write).filter(warnings);
    }

    private static ConfigChange change(ApiRequest request, Provenance by, ConfigWrite write) {
        String trace = TraceContext.read(request.header(TraceContext.HEADER));
        return new ConfigChange(
                write,
                by,
                request.caller().authority(),
                TraceContext.with(request.caller().caller(), trace));
    }

    /** Returns the provenance of a request, with the author, comment and review bypass in its body. */
    public static Provenance provenance(ApiRequest request, Signature signature) {
        return provenance(request, signature, ReleaseBody.note(request, signature));
    }

    static Provenance provenance(ApiRequest request, Signature signature, Note note) {
        Provenance by = provenance(request, note);
        if (!signature.override()) {
            return by;
        } else if (by.comment().isBlank()) {
            request.require(Action.ADMINISTER, Resource.namespace(request.namespace())); // A reason would not help.
            throw ProblemException.badRequest("an override requires a reason in \"comment\" (CLI: -m)");
        }
        return by.with(Approval.override(by.actor().principal()));
    }

    static Provenance provenance(ApiRequest request, Note note) {
        return new Provenance(note, request.caller().attribution(), Approval.NONE, requestedLevel(request));
    }

    /** Returns the validation level that the request specifies, or null. */
    public static @Nullable CheckLevel requestedLevel(ApiRequest request) {
        String word = request.header(CHECK);
        CheckLevel level = word == null ? null : CheckLevel.fromName(word);
        if (word != null && (level == null || level == CheckLevel.EVERYWHERE)) {
            throw ProblemException.badRequest(CHECK + " must be 'refuse' or 'warn', but is '" + word + "'");
        }
        return level;
    }
}
