package io.latchkey.server.http.support;

import io.latchkey.protocol.LostKeys;
import io.latchkey.server.api.InvalidMessageException;
import io.latchkey.server.api.locks.LockPlace;
import io.latchkey.server.api.problem.Problem;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.delivery.Withheld;
import io.latchkey.server.lock.ForcedReleases;
import io.latchkey.server.replica.NotServingException;
import io.latchkey.server.replica.OverloadedException;
import io.latchkey.server.replica.ReadOnlyException;
import io.latchkey.server.security.account.AccessChangeException;
import io.latchkey.server.security.authz.Invalidation;
import io.latchkey.server.security.authz.Permission;
import io.vertx.ext.web.handler.HttpException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An RFC 9457 problem, to be thrown or to fail a future. */
public final class ProblemException extends RuntimeException {
    public static final String CONTENT_TYPE = "application/problem+json";

    private static final long serialVersionUID = 1;
    private static final Logger log = LoggerFactory.getLogger(ProblemException.class);

    private final transient Problem problem;

    private ProblemException(Problem problem) {
        super(problem.detail(), null, false, false);
        this.problem = problem;
    }

    /**
     * Converts a failure to the problem reported to clients.
     *
     * @param writing whether the request may have changed something
     */
    public static ProblemException of(Throwable failure, boolean writing) {
        return switch (failure) {
            case ProblemException rejection -> rejection;
            case InvalidMessageException invalid ->
                badRequest(String.valueOf(failure.getMessage())).withReason(invalid.reason());
            case ConfigWriteException rejection -> of(rejection);
            case AccessChangeException rejection
            when rejection.isMissing() -> notFound(String.valueOf(failure.getMessage()));
            case ForcedReleases.NoSuchEntryException _ -> notFound(String.valueOf(failure.getMessage()));
            case AccessChangeException _, ForcedReleases.NotWaitingException _ ->
                conflict(String.valueOf(failure.getMessage()));
            case NotServingException notServing ->
                notServing.outcomeUnknown() && writing ? outcomeUnknown() : notServing();
            case ReadOnlyException _ ->
                of(
                        503,
                        "read-only",
                        "Server is read-only",
                        "the disk is nearly full; nothing was changed. Free disk space, or use another server");
            case OverloadedException _ -> overloaded(failure.getMessage() + "; nothing was changed, so retry later");
            case ExpansionBudget.ExceededException _ -> overloaded(String.valueOf(failure.getMessage()));
            case TimeoutException _ when writing -> outcomeUnknown();
            case TimeoutException _ ->
                of(504, "no-answer", "Request timed out", "the cluster did not confirm the request in time; retry");
            case HttpException http when http.getStatusCode() < 500 -> ofStatus(http.getStatusCode());
            case null, default -> {
                log.error("failed to handle a request", failure);
                yield of(500, "internal", "Internal server error", "see the server log for details");
            }
        };
    }

    private static ProblemException of(ConfigWriteException rejection) {
        String detail = rejection.detail();
        return switch (rejection.reason()) {
            case NOT_ALLOWED -> notAllowed(detail);
            case NO_NAMESPACE, NO_KEY, NO_SUCH_VERSION -> notFound(detail);
            case NAMESPACE_NOT_EMPTY, VERSION_HAS_NO_VALUE, PARENT_IS_EPHEMERAL, NOT_ACCEPTED -> conflict(detail);
            case CONDITION_FAILED -> preconditionFailed(detail, rejection.currentVersion());
            case NAMESPACE_EXISTS -> of(412, "exists-already", "Already exists", detail);
            case TOO_CONTENDED -> overloaded(detail);
            case TOO_LARGE -> tooLarge(detail);
            case CHANGED_SINCE ->
                of(409, "changed-since", "Concurrent modification", detail)
                        .with(new Problem.ChangedKeys(ApiJson.list(
                                rejection.conflicts(),
                                conflict -> new Problem.ChangedKey(conflict.key(), conflict.version()))));
            case HISTORY_GONE -> of(410, "history-gone", "History no longer available", detail);
            case REVIEW_NEEDED -> of(409, "review-needed", "Review required", detail);
            case ROLLOUT_NEEDED -> of(409, "rollout-required", "Rollout required", detail);
            case CANARY_REFUSED -> of(409, "canary-refused", "Rejected by a canary", detail);
            case MALFORMED ->
                of(422, "malformed", "Value does not match its declared format", detail)
                        .with(new Problem.InvalidValues(ConfigMessages.findings(rejection.findings())));
        };
    }

    /** Returns the problem for an error that vertx-web detected. */
    public static ProblemException ofStatus(int status) {
        return status == 404
                ? notFound("unknown API path; see /openapi.yaml").withReason("unknown-path")
                : badRequest("malformed URL or header; names must be percent-encoded UTF-8");
    }

    /** Distinguishes the causes of one type, which released clients must keep receiving. */
    ProblemException withReason(@Nullable String reason) {
        return new ProblemException(
                new Problem(problem.type(), problem.title(), status(), detail(), reason, problem.extension()));
    }

    private ProblemException with(Problem.Extension extension) {
        return new ProblemException(
                new Problem(problem.type(), problem.title(), status(), detail(), problem.reason(), extension));
    }

    public Problem problem() {
        return problem;
    }

    public int status() {
        return problem.status();
    }

    public String detail() {
        return problem.detail();
    }

    public static ProblemException badRequest(String detail) {
        return of(400, "bad-request", "Bad request", detail);
    }

    /** Runs a parser that reports invalid input with IllegalArgumentException. */
    public static <T> T parseOrReject(Supplier<T> parsing) {
        try {
            return parsing.get();
        } catch (IllegalArgumentException e) {
            throw badRequest(String.valueOf(e.getMessage()));
        }
    }

    /** Checks a field of a request whose bounds depend on settings. */
    public static void requireRange(String field, long value, long min, long max) {
        if (value < min || value > max) {
            throw badRequest("\"" + field + "\" must be a number from " + min + " to " + max);
        }
    }

    /** The client used {@code http://} instead of {@code https://}, or vice versa. */
    public static ProblemException wrongScheme(String detail) {
        return of(400, "other-scheme", "TLS mismatch", detail);
    }

    public static ProblemException badName(String detail) {
        return of(400, "bad-name", "Invalid name", detail);
    }

    static ProblemException adminKeyRequired(String detail, AdminKey key) {
        return of(401, "admin-key-required", "Admin key required", detail).withAdminKeyHint(key);
    }

    /** Returns a copy that includes the location of the admin key on the server's host. */
    ProblemException withAdminKeyHint(AdminKey key) {
        return key.file() == null
                ? this
                : with(new Problem.AdminKeyFile(key.file().toString()));
    }

    /** The request has no valid credentials. */
    public static ProblemException unauthenticated(String detail) {
        return of(401, "sign-in-required", "Authentication required", detail);
    }

    /** The credential became invalid during the request. */
    static ProblemException invalidated(Invalidation reason) {
        return unauthenticated(reason.message()).withReason(reason.code());
    }

    /** The caller is authenticated but lacks the permission. */
    public static ProblemException notAllowed(String detail) {
        return of(403, "not-allowed", "Permission denied", detail);
    }

    static ProblemException lacksPermission(Permission permission, String detail) {
        return notAllowed(detail).with(new Problem.MissingPermission(permission.toString()));
    }

    /** An authenticated user supplied a wrong old password. */
    public static ProblemException wrongPassword(String detail) {
        return of(403, "wrong-password", "Incorrect password", detail);
    }

    static ProblemException tooManyAttempts(String detail) {
        return of(429, "too-many-guesses", "Too many failed sign-in attempts", detail);
    }

    public static ProblemException forbidden(String detail) {
        return of(403, "forbidden", "Origin or host not allowed", detail);
    }

    public static ProblemException notFound(String detail) {
        return of(404, "not-found", "Not found", detail);
    }

    public static ProblemException methodNotAllowed(String allowed) {
        return of(
                405,
                "method-not-allowed",
                "Method not allowed",
                "this path supports only " + allowed + "; see /openapi.yaml");
    }

    public static ProblemException conflict(String detail) {
        return of(409, "conflict", "Conflict with the current state", detail);
    }

    /** @param longestMs the maximum lifetime of a token created by this caller */
    public static ProblemException outlivesCreator(long longestMs) {
        return conflict("a token must not outlive the token that creates it; set \"expiresInMs\" to at most "
                        + longestMs + ", or omit it")
                .with(new Problem.LongestLifetime(longestMs));
    }

    /** @param holder the lock holder as shown in lock lists, or null if the lock was just released */
    public static ProblemException lockHeld(String detail, @Nullable LockPlace holder, int waiting) {
        return of(409, "held", "Lock is held", detail).with(new Problem.Held(holder, waiting));
    }

    public static ProblemException wrongToken(String detail) {
        return of(409, "wrong-token", "Fencing token mismatch", detail);
    }

    public static ProblemException leaseGone() {
        return of(
                410,
                "lease-gone",
                "Lease expired or revoked",
                "the lease has expired, was revoked or never existed, and its locks are released. Create a new lease"
                        + " and acquire the locks again");
    }

    public static ProblemException membersNotReady(String detail) {
        return of(409, "members-not-ready", "Members not ready", detail);
    }

    public static ProblemException preconditionFailed(String detail, int presentVersion) {
        return of(412, "version-mismatch", "Version mismatch", detail).with(new Problem.CurrentVersion(presentVersion));
    }

    public static ProblemException tooLarge(String detail) {
        return of(413, "too-large", "Request body too large", detail);
    }

    static ProblemException unsupportedMediaType(String detail) {
        return of(415, "unsupported-media-type", "Unsupported media type", detail);
    }

    public static ProblemException notServing() {
        return notServing(
                "the server has no leader or is still synchronizing; nothing was changed, so retry. If this persists,"
                        + " 'latchkey status' shows the cause");
    }

    public static ProblemException notServing(String detail) {
        return of(503, "not-serving", "Server unavailable", detail);
    }

    static ProblemException stopping() {
        return of(
                503,
                "not-serving",
                "Server unavailable",
                "the server is shutting down; nothing was changed, so retry on another server");
    }

    /** A subscriber holds keys that it may no longer read, or that the cluster has lost. */
    public static ProblemException withheld(Withheld reason, String namespace) {
        return reason.isDataLost()
                ? of(
                        503,
                        "data-lost",
                        "Data lost",
                        LostKeys.describe(namespace, reason.lostKeys())
                                + ", or restart the client without the missing keys")
                : notAllowed("permission denied: the client may no longer read keys of '" + namespace
                        + "' that it has received; grant 'read config:" + namespace
                        + "' or the previous rule, or restart the client without those keys");
    }

    /** A stored file that a response needs cannot be parsed. */
    public static ProblemException unreadableFile(String detail) {
        return of(500, "malformed", "Value does not match its declared format", detail);
    }

    public static boolean isUnreadableFile(Throwable failure) {
        return failure instanceof ProblemException thrown && thrown.status() == 500 && thrown.problem.is("malformed");
    }

    public static ProblemException overloaded(String detail) {
        return of(503, "overloaded", "Server overloaded", detail);
    }

    public static ProblemException outcomeUnknown() {
        return of(
                504,
                "outcome-unknown",
                "Outcome unknown",
                "the write was accepted but not confirmed in time. It may have been committed or may still be"
                        + " committed; read the current state before retrying");
    }

    /** @param cluster the remote cluster that the request was sent to */
    public static ProblemException fromRemoteCluster(
            String cluster, int status, String type, String title, String detail) {
        return of(status, type, title, detail).with(new Problem.RemoteCluster(cluster));
    }

    /**
     * @param type a stable, machine-readable name
     * @param title a human-readable summary of the type
     * @param detail the specific error and its fix
     */
    private static ProblemException of(int status, String type, String title, String detail) {
        return new ProblemException(new Problem(Problem.TYPE_PREFIX + type, title, status, detail, null, null));
    }

    /** Returns whether a retry may succeed. */
    public boolean isRetryable() {
        return status() == 503;
    }
}
