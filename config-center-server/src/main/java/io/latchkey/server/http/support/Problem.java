package io.latchkey.server.http.support;

import io.latchkey.server.config.ConfigRefusal;
import io.latchkey.server.config.Finding;
import io.latchkey.server.lock.ForcedReleases;
import io.latchkey.server.replica.NotServing;
import io.latchkey.server.replica.Overloaded;
import io.latchkey.server.replica.ReadOnly;
import io.latchkey.server.security.account.AccessRefusal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.handler.HttpException;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A refusal, as RFC 9457 has it: to throw, or to fail a future with. */
public final class Problem extends RuntimeException {
    public static final String CONTENT_TYPE = "application/problem+json";

    private static final String TYPE_PREFIX = "urn:latchkey:problem:";
    private static final long serialVersionUID = 1;
    private static final Logger log = LoggerFactory.getLogger(Problem.class);

    private final int status;
    private final String type;
    private final String title;
    private final transient Map<String, Object> more;

    /**
     * @param status of HTTP
     * @param type a name for programs, which never changes
     * @param title what kind of refusal, for people
     * @param detail what is wrong this time and what to do
     * @param more members beside these
     */
    private Problem(int status, String type, String title, String detail, Map<String, Object> more) {
        super(detail, null, false, false);
        this.status = status;
        this.type = type;
        this.title = title;
        this.more = more;
    }

    /**
     * What clients are told of a failure.
     *
     * @param writing whether something may have been changed
     */
    public static Problem of(Throwable failure, boolean writing) {
        if (failure instanceof Problem refusal) {
            return refusal;
        } else if (failure instanceof ConfigRefusal refusal) {
            return of(refusal);
        } else if (failure instanceof AccessRefusal refusal) {
            String detail = String.valueOf(refusal.getMessage());
            return refusal.isMissing() ? notFound(detail) : conflict(detail);
        } else if (failure instanceof ForcedReleases.NoSuchEntry gone) {
            return notFound(String.valueOf(gone.getMessage()));
        } else if (failure instanceof NotServing notServing) {
            return notServing.outcomeUnknown() && writing ? outcomeUnknown() : notServing();
        } else if (failure instanceof ReadOnly) {
            return of(
                    503,
                    "read-only",
                    "Server is read-only",
                    "the disk is nearly full; nothing was changed. Free disk space, or use another server");
        } else if (failure instanceof Overloaded) {
            return overloaded(failure.getMessage() + "; nothing was changed, so retry later");
        } else if (failure instanceof TimeoutException) {
            return writing
                    ? outcomeUnknown()
                    : of(
                            504,
                            "no-answer",
                            "Request timed out",
                            "the cluster did not confirm the request in time; retry");
        } else if (failure instanceof HttpException http && http.getStatusCode() < 500) {
            return ofStatus(http.getStatusCode());
        }
        log.error("failed to handle a request", failure);
        return of(500, "internal", "Internal server error", "see the server log for details");
    }

    private static Problem of(ConfigRefusal refusal) {
        String detail = refusal.detail();
        return switch (refusal.why()) {
            case NO_NAMESPACE, NO_KEY, NO_SUCH_VERSION -> notFound(detail);
            case NAMESPACE_NOT_EMPTY, VERSION_HAS_NO_VALUE, PARENT_IS_EPHEMERAL, NOT_ACCEPTED -> conflict(detail);
            case CONDITION_FAILED -> preconditionFailed(detail, refusal.presentVersion());
            case NAMESPACE_EXISTS -> of(412, "exists-already", "Already exists", detail);
            case TOO_CONTENDED -> overloaded(detail);
            case TOO_LARGE -> tooLarge(detail);
            case CHANGED_SINCE -> {
                JsonArray keys = Json.array(
                        refusal.conflicts(),
                        conflict -> new JsonObject().put("key", conflict.key()).put("version", conflict.version()));
                yield new Problem(409, "changed-since", "Concurrent modification", detail, Map.of("keys", keys));
            }
            case HISTORY_GONE -> of(410, "history-gone", "History no longer available", detail);
            case REVIEW_NEEDED -> of(409, "review-needed", "Review required", detail);
            case MALFORMED -> {
                JsonArray findings = Json.array(refusal.findings(), Finding::json);
                yield new Problem(
                        422,
                        "malformed",
                        "Value does not match its declared format",
                        detail,
                        Map.of("findings", findings));
            }
        };
    }

    /** The problem for an error that vertx-web itself has found. */
    public static Problem ofStatus(int status) {
        return status == 404
                ? notFound("unknown API path; see /openapi.yaml")
                : badRequest("malformed URL or header; names must be percent-encoded UTF-8");
    }

    public int status() {
        return status;
    }

    public String detail() {
        return String.valueOf(getMessage());
    }

    public static Problem badRequest(String detail) {
        return of(400, "bad-request", "Bad request", detail);
    }

    /** Somebody uses {@code http://} where {@code https://} is right, or the other way round. */
    public static Problem otherScheme(String detail) {
        return of(400, "other-scheme", "TLS mismatch", detail);
    }

    public static Problem badName(String detail) {
        return of(400, "bad-name", "Invalid name", detail);
    }

    static Problem adminKeyRequired(String detail, AdminKey key) {
        return of(401, "admin-key-required", "Admin key required", detail).naming(key);
    }

    /** The same problem, with the place of the admin key on the server's machine. */
    Problem naming(AdminKey key) {
        return key.file() == null
                ? this
                : new Problem(
                        status,
                        type,
                        title,
                        detail(),
                        Map.of("keyFile", key.file().toString()));
    }

    /** The request has no credentials, or none that count. */
    public static Problem signIn(String detail) {
        return of(401, "sign-in-required", "Authentication required", detail);
    }

    /** The server knows who sent the request, and this identity is not allowed to do it. */
    public static Problem notAllowed(String detail) {
        return of(403, "not-allowed", "Permission denied", detail);
    }

    /** Somebody who has signed in gives a wrong old password. */
    public static Problem wrongPassword(String detail) {
        return of(403, "wrong-password", "Incorrect password", detail);
    }

    static Problem tooManyGuesses(String detail) {
        return of(429, "too-many-guesses", "Too many failed sign-in attempts", detail);
    }

    public static Problem forbidden(String detail) {
        return of(403, "forbidden", "Origin or host not allowed", detail);
    }

    public static Problem notFound(String detail) {
        return of(404, "not-found", "Not found", detail);
    }

    public static Problem methodNotAllowed(String allowed) {
        return of(
                405,
                "method-not-allowed",
                "Method not allowed",
                "this path supports only " + allowed + "; see /openapi.yaml");
    }

    public static Problem conflict(String detail) {
        return of(409, "conflict", "Conflict with the current state", detail);
    }

    /** @param longestMs how long a token can live that this visitor makes */
    public static Problem outlivesMaker(long longestMs) {
        return new Problem(
                409,
                "conflict",
                "Conflict with the current state",
                "a token must not outlive the token that creates it; set \"expiresInMs\" to at most " + longestMs
                        + ", or omit it",
                Map.of("longestMs", longestMs));
    }

    /** @param holder who holds the lock, as lists of locks have him; null if it was given back just now */
    public static Problem held(String detail, @Nullable JsonObject holder, int waiting) {
        Map<String, Object> more =
                holder == null ? Map.of("waiting", waiting) : Map.of("holder", holder, "waiting", waiting);
        return new Problem(409, "held", "Lock is held", detail, more);
    }

    public static Problem wrongToken(String detail) {
        return of(409, "wrong-token", "Fencing token mismatch", detail);
    }

    public static Problem leaseGone() {
        return of(
                410,
                "lease-gone",
                "Lease expired or revoked",
                "the lease has expired, was revoked or never existed, and its locks are released. Create a new lease"
                        + " and acquire the locks again");
    }

    public static Problem membersNotReady(String detail) {
        return of(409, "members-not-ready", "Members not ready", detail);
    }

    public static Problem preconditionFailed(String detail, int presentVersion) {
        return new Problem(412, "version-mismatch", "Version mismatch", detail, Map.of("version", presentVersion));
    }

    public static Problem tooLarge(String detail) {
        return of(413, "too-large", "Request body too large", detail);
    }

    static Problem unsupportedMediaType(String detail) {
        return of(415, "unsupported-media-type", "Unsupported media type", detail);
    }

    static Problem notServing() {
        return of(
                503,
                "not-serving",
                "Server unavailable",
                "the server has no leader or is still synchronizing; nothing was changed, so retry");
    }

    public static Problem overloaded(String detail) {
        return of(503, "overloaded", "Server overloaded", detail);
    }

    static Problem outcomeUnknown() {
        return of(
                504,
                "outcome-unknown",
                "Outcome unknown",
                "the write was accepted but not confirmed in time. It may have been committed or may still be"
                        + " committed; read the current state before retrying");
    }

    /** @param cluster another one, which was asked */
    public static Problem elsewhere(String cluster, int status, String type, String title, String detail) {
        return new Problem(status, type, title, detail, Map.of("cluster", cluster));
    }

    private static Problem of(int status, String type, String title, String detail) {
        return new Problem(status, type, title, detail, Map.of());
    }

    /** Whether trying again later may help. */
    public boolean temporary() {
        return status == 503;
    }

    public JsonObject toJson() {
        JsonObject json = new JsonObject()
                .put("type", TYPE_PREFIX + type)
                .put("title", title)
                .put("status", status)
                .put("detail", detail());
        more.forEach(json::put);
        return json;
    }
}
