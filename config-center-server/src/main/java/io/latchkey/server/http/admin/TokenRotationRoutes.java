package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.api.access.RotationRequest;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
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
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Endpoints that give an access token a new secret, and that invalidate its previous secrets. */
public record TokenRotationRoutes(HttpLoopContext loop) {
    private static final String TOKEN = TokenRoutes.TOKENS + "/{token}";

    private static final long DEFAULT_OVERLAP_MS = TimeUnit.DAYS.toMillis(1);

    public List<Endpoint> endpoints() {
        RequiredPermission permission = RequiredPermission.checkedByHandler(Action.ADMINISTER);
        return List.of(
                Endpoint.of(POST, TOKEN + "/rotate", permission, this::rotate),
                Endpoint.of(DELETE, TOKEN + "/overlap", permission, this::endOverlap));
    }

    private void rotate(ApiRequest request) {
        RotationRequest body = request.smallBody(RotationRequest.class);
        long overlapMs = Objects.requireNonNullElse(body.overlapMs(), DEFAULT_OVERLAP_MS);
        if (overlapMs < 0 || overlapMs > RequestedLifetime.MAX_MS) {
            throw ProblemException.badRequest(
                    "\"overlapMs\" must be a number from 0 to " + RequestedLifetime.MAX_MS + ", but is " + overlapMs);
        }
        loop.requireServing();
        AuthenticatedCaller caller = request.caller();
        TokenLifetimePolicy lives = loop.config().tokenLives();
        TokenFormat text = TokenFormat.generate(
                request.pathParam("token"), loop.passwords().random());
        request.respond(loop.changeAccess(request, change -> {
                    Token token = change.requireToken(text.id());
                    requireRotatable(caller, change.policy(), token);
                    DerivedToken derived = new TokenRoutes(loop).derivedKind(token.hash());
                    if (derived != null) {
                        derived.requireAvailable(false);
                    }
                    long nowMs = loop.wallClockMs();
                    long expiresMs = RequestedLifetime.fromRequest(
                                    body.lifetime(), lives, !token.user().isEmpty())
                            .rotatedUntilMs(token, lives, limitMs(caller, change.policy(), token), nowMs);
                    String hash = derived == null ? TokenFormat.hash(text.text()) : derived.kind();
                    change.putRotated(token.rotate(hash, expiresMs, overlapMs, nowMs));
                })
                .map(tree -> rotated(caller, loop.policy(tree), text)));
    }

    private ApiResponse rotated(AuthenticatedCaller caller, AccessPolicy policy, TokenFormat text) {
        Token token = Objects.requireNonNull(policy.token(text.id()));
        return ApiResponse.ok(new TokenRoutes(loop).issued(token, policy, limitMs(caller, policy, token), text));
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
