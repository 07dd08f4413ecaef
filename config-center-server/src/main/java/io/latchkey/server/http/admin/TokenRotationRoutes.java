package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.DerivedToken;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.account.TokenLifetimePolicy;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.security.authz.TokenLineage;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Endpoints that give an access token a new secret, and that invalidate its previous secrets. */
public record TokenRotationRoutes(HttpLoopContext loop) {
    private static final String TOKEN = TokenRoutes.TOKENS + "/{token}";
    private static final String OVERLAP = "overlapMs";
    private static final long DEFAULT_OVERLAP_MS = TimeUnit.DAYS.toMillis(1);
    private static final Set<String> FIELDS = Set.of(OVERLAP, RequestedLifetime.FIELD, RequestedLifetime.NEVER);

    public List<Endpoint> endpoints() {
        RequiredPermission permission = RequiredPermission.checkedByHandler(Action.ADMINISTER);
        return List.of(
                Endpoint.of(POST, TOKEN + "/rotate", permission, this::rotate),
                Endpoint.of(DELETE, TOKEN + "/overlap", permission, this::endOverlap));
    }

    private void rotate(ApiRequest request) {
        JsonObject body = BodyFields.of(request, FIELDS);
        long overlapMs = overlapMs(body);
        loop.requireServing();
        AuthenticatedCaller caller = request.caller();
        TokenLifetimePolicy lives = loop.config().tokenLives();
        TokenFormat text = TokenFormat.generate(
                request.pathParam("token"), loop.passwords().random());
        request.respond(loop.changeAccess(request, change -> {
                    Token token = change.requireToken(text.id());
                    requireRotatable(caller, change.policy(), token);
                    DerivedToken derived = derivedKind(token);
                    if (derived != null) {
                        derived.requireAvailable(false);
                    }
                    long nowMs = loop.wallClockMs();
                    long expiresMs = RequestedLifetime.fromRequest(
                                    body, lives, !token.user().isEmpty())
                            .rotatedUntilMs(token, lives, limitMs(caller, change.policy(), token), nowMs);
                    String hash = derived == null ? TokenFormat.hash(text.text()) : derived.kind();
                    change.putRotated(token.rotate(hash, expiresMs, overlapMs, nowMs));
                })
                .map(tree -> rotated(caller, loop.policy(tree), text)));
    }

    private ApiResponse rotated(AuthenticatedCaller caller, AccessPolicy policy, TokenFormat text) {
        Token token = Objects.requireNonNull(policy.token(text.id()));
        DerivedToken derived = derivedKind(token);
        return ApiResponse.ok(TokenRoutes.json(token, loop.config().tokenLives().effectiveExpiryMs(token, policy))
                .put("limited", token.expiresMs() == limitMs(caller, policy, token))
                .put("token", derived == null ? text.text() : derived.secret(token.id(), token.rotatedMs())));
    }

    private static long overlapMs(JsonObject body) {
        Object value = body.getValue(OVERLAP, DEFAULT_OVERLAP_MS);
        if (value instanceof Number ms && ms.doubleValue() >= 0 && ms.doubleValue() <= RequestedLifetime.MAX_MS) {
            return ms.longValue();
        }
        throw ProblemException.badRequest(
                "\"" + OVERLAP + "\" must be a number from 0 to " + RequestedLifetime.MAX_MS + ", but is " + value);
    }

    private @Nullable DerivedToken derivedKind(Token token) {
        return loop.config().compat().tokenKinds().stream()
                .filter(kind -> kind.kind().equals(token.hash()))
                .findFirst()
                .orElse(null);
    }

    /** The caller receives the secret, and so must be allowed to create such a token. */
    private static void requireRotatable(AuthenticatedCaller caller, AccessPolicy policy, Token token) {
        Token presented = caller.authentication().token(policy);
        if (presented != null
                && new TokenLineage(policy).withDescendants(List.of(token)).contains(presented)) {
            throw ProblemException.notAllowed("permission denied: an access token cannot rotate itself or a token"
                    + " that it ends with; authenticate as its creator or an administrator");
        }
        requireManager(caller, token);
        if (!token.user().isEmpty() && !caller.identity().equals(Identity.user(token.user()))) {
            throw ProblemException.notAllowed(
                    "permission denied: a personal access token can be rotated only by its user; revoke it instead");
        }
        PrivilegeEscalationGuard.requireGrantable(caller, policy, token.roles());
    }

    private static void requireManager(AuthenticatedCaller caller, Token token) {
        if (!token.madeBy().equals(caller.identity().id()) && !TokenRoutes.isAdministrator(caller)) {
            throw ProblemException.notAllowed("permission denied: only the creator of token " + token.id()
                    + " or an administrator can rotate it or end its overlap");
        }
    }

    /** The caller's own token also limits the expiry. Otherwise two tokens could extend each other indefinitely. */
    private static long limitMs(AuthenticatedCaller caller, AccessPolicy policy, Token token) {
        String own = TokenRoutes.source(caller, !token.user().isEmpty());
        return Math.min(
                RequestedLifetime.limitMs(policy, token.source(), caller.authentication()),
                RequestedLifetime.limitMs(policy, own, caller.authentication()));
    }

    private void endOverlap(ApiRequest request) {
        String id = request.pathParam("token");
        request.respond(loop.changeAccess(request, change -> {
                    Token token = change.requireToken(id);
                    requireManager(request.caller(), token);
                    change.endOverlap(token, token.overlapUntilMs());
                })
                .map(tree -> ApiResponse.noContent()));
    }
}
