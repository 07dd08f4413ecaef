package io.latchkey.server.http.locks;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.locks.ClearLocksRequest;
import io.latchkey.server.api.locks.ClearLocksResponse;
import io.latchkey.server.audit.AuditEventRecorder;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.lock.LockPrefixCleanup;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Submission.Note;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The endpoint that ends the minimum holds under a prefix. */
public record LockCleanupRoutes(HttpLoopContext loop) {
    private static final Logger log = LoggerFactory.getLogger(LockCleanupRoutes.class);
    private static final int PREFIX_MAX = 600;

    /** Keeps a request well within the timeouts of clients. */
    private static final int BATCHES_MAX = 30;

    public List<Endpoint> endpoints() {
        return List.of(Endpoint.of(
                        HttpMethod.POST,
                        "/api/v1/locks/clear",
                        RequiredPermission.checkedByHandler(Action.ADMINISTER),
                        this::clear)
                .forAdministrators());
    }

    private void clear(ApiRequest request) {
        ClearLocksRequest body = request.body(ClearLocksRequest.class);
        String prefix = body.prefix().replaceFirst("/$", "");
        String reason = ForcedReleaseRoutes.reason(body.reason());
        String pattern = "/locks/" + prefix;
        if (prefix.length() > PREFIX_MAX || ZPath.problem(pattern) != null) {
            throw ProblemException.badRequest(
                    "\"prefix\" must be a scope or a lock name, such as mail/message, with an optional final *");
        }
        boolean partial = prefix.endsWith("*");
        String path = partial ? ZPath.parent(pattern) : pattern;
        request.require(Action.ADMINISTER, Resource.path(path));
        loop.requireServing();
        DataTree tree = loop.latest();
        LockPrefixCleanup cleanup = new LockPrefixCleanup(
                path,
                partial ? pattern.substring(path.length() + 1, pattern.length() - 1) : "",
                body.withData(),
                tree.zxid(),
                loop.wallClockMs());
        request.respond(new Run(loop, request, cleanup, prefix, reason).next(tree));
    }

    /** The batches of one request. The first that succeeds includes the audit record. */
    private static final class Run {
        private final HttpLoopContext loop;
        private final ApiRequest request;
        private final LockPrefixCleanup cleanup;
        private final String prefix;
        private final String reason;
        private int batches;
        private int minHolds;
        private int znodes;

        Run(HttpLoopContext loop, ApiRequest request, LockPrefixCleanup cleanup, String prefix, String reason) {
            this.loop = loop;
            this.request = request;
            this.cleanup = cleanup;
            this.prefix = prefix;
            this.reason = reason;
        }

        Future<ApiResponse> next(DataTree tree) {
            return request.context()
                    .vertx()
                    .executeBlocking(() -> cleanup.next(tree), false)
                    .compose(batch -> {
                        boolean more = !batch.deletions().isEmpty();
                        if (more && batches++ < BATCHES_MAX) {
                            return submit(batch).compose(this::next);
                        } else if (more && znodes == 0) {
                            throw ProblemException.conflict(
                                    "the locks under '" + prefix
                                            + "' change too often; nothing was changed. Stop their application, or use a longer prefix");
                        }
                        return Future.succeededFuture(ApiResponse.ok(new ClearLocksResponse(minHolds, znodes, more)));
                    });
        }

        private Future<DataTree> submit(LockPrefixCleanup.Batch batch) {
            List<Request> ops = new ArrayList<>(batch.deletions());
            Request audit = znodes > 0 ? null : auditRecord();
            if (audit != null) {
                ops.add(audit);
            }
            return loop.submit(new Submission(
                            0,
                            0,
                            request.caller().caller(),
                            new Note(request.note(0).author(), reason, 0),
                            new Request.Multi(ops)))
                    .map(committed -> {
                        ErrorCode error = committed.result().error();
                        if (error == ErrorCode.OK) {
                            if (znodes == 0) {
                                log.warn(
                                        "clearing the locks under {}, by {}: {}",
                                        Json.encode(prefix),
                                        request.caller().identity(),
                                        Json.encode(reason));
                            }
                            minHolds += batch.minHolds();
                            znodes += batch.deletions().size();
                        } else if (error != ErrorCode.NO_NODE && error != ErrorCode.NOT_EMPTY) {
                            throw ProblemException.conflict(
                                    "the cleanup was rejected with " + error + " after " + znodes + " znodes");
                        }
                        return committed.tree();
                    });
        }

        /** The leader records the minimum holds, but not deleted data. */
        private @Nullable Request auditRecord() {
            return AuditEventRecorder.lockCleanup(
                    loop.latest(),
                    request.caller().attribution(),
                    cleanup.path(),
                    "cleared " + prefix + (cleanup.withData() ? " with its data: " : ": ") + reason);
        }
    }
}
