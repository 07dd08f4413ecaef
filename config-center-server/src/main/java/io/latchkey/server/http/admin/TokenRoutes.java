package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.api.access.TokenInfo;
import io.latchkey.server.api.access.TokenList;
import io.latchkey.server.api.access.TokenRequest;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AttemptedWrite;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.DerivedToken;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.account.AccessChangeException;
import io.latchkey.server.security.account.PreviousSecretUses;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.account.TokenLifetimePolicy;
import io.latchkey.server.security.account.UnusedTokenFinder;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.security.authz.TokenLineage;
import io.latchkey.server.security.authz.User;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Access token endpoints. Users create their own tokens; administrators list and revoke all tokens. */
public record TokenRoutes(HttpLoopContext loop) {
    static final String TOKENS = "/api/v1/access/tokens";
    private static final String UNUSED_DAYS = "unusedDays";
    private static final String ORPHANED = "orphaned";
    private static final String WITH_TOKENS = "withTokens";
    private static final String NEVER_EXPIRES = "neverExpires";

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(
                        GET, TOKENS, RequiredPermission.SIGNED_IN, this::list, NEVER_EXPIRES, UNUSED_DAYS, ORPHANED),
                Endpoint.of(POST, TOKENS, RequiredPermission.checkedByHandler(Action.ADMINISTER), this::create),
                Endpoint.of(
                        DELETE,
                        TOKENS + "/{token}",
                        RequiredPermission.checkedByHandler(Action.ADMINISTER),
                        this::revoke,
                        WITH_TOKENS));
    }

    static boolean isAdministrator(AuthenticatedCaller caller) {
        return caller.isAllowed(Action.ADMINISTER, Resource.ENSEMBLE);
    }

    /** Lists tokens. If the query has filters, returns only the tokens that match at least one. */
    private void list(ApiRequest request) {
        AuthenticatedCaller caller = request.caller();
        boolean neverExpires = request.isTrue(NEVER_EXPIRES);
        boolean orphaned = request.isTrue(ORPHANED);
        int unusedDays = request.query(UNUSED_DAYS, 0, 1, TokenLifetimePolicy.DAYS_MAX);
        boolean all = !neverExpires && !orphaned && unusedDays == 0;
        loop.readInBackground(request, tree -> {
            AccessPolicy policy = AccessStore.read(tree);
            PreviousSecretUses uses = PreviousSecretUses.readFrom(tree);
            Map<String, Long> sessions = SessionBinding.countOnPreviousSecrets(tree, policy);
            UnusedTokenFinder census = new UnusedTokenFinder(tree, policy, loop.wallClockMs());
            TokenLineage lineage = new TokenLineage(policy);
            RotatedTokens rotated = new RotatedTokens(tree, policy, lineage);
            Predicate<Token> visible = token -> isAdministrator(caller)
                    || token.madeBy().equals(caller.identity().toString());
            List<TokenInfo> tokens = policy.tokens().stream()
                    .filter(visible)
                    .map(token -> new ListedToken(
                            token, loop.config().tokenLives().effectiveExpiryMs(token, policy), census.of(token)))
                    .filter(found -> all
                            || (!found.token().ended()
                                    && ((neverExpires && found.endMs() == 0)
                                            || (orphaned && found.state().makerGone())
                                            || (unusedDays > 0 && found.state().unusedDays() >= unusedDays))))
                    .map(found -> describe(
                            found.token(),
                            found.endMs(),
                            overlapUsage(found.token(), uses, sessions),
                            new TokenInfo.Usage(
                                    found.state().lastUsedMs(),
                                    found.state().unusedDays(),
                                    lineage.createdDuring(found.token()).stream()
                                            .map(Token::id)
                                            .toList(),
                                    rotated.during(found.token()).stream()
                                            .filter(visible)
                                            .map(Token::id)
                                            .toList(),
                                    found.state().makerGone()),
                            null))
                    .toList();
            return ApiResponse.ok(new TokenList(tokens));
        });
    }

    private TokenInfo.OverlapUsage overlapUsage(Token token, PreviousSecretUses uses, Map<String, Long> sessions) {
        long count = sessions.getOrDefault(token.id(), 0L);
        long lastUsedMs = uses.lastUsedMs(token);
        return new TokenInfo.OverlapUsage(
                count > 0 || uses.isInUse(token, loop.wallClockMs()), count, lastUsedMs == 0 ? null : lastUsedMs);
    }

    private record ListedToken(Token token, long endMs, UnusedTokenFinder.TokenUsage state) {}

    /** Describes a token that has just received this secret. */
    TokenInfo issued(Token token, AccessPolicy policy, long limitMs, TokenFormat text) {
        DerivedToken derived = derivedKind(token.hash());
        String secret = derived == null ? text.text() : derived.secret(token.id(), token.rotatedMs());
        return describe(
                token,
                loop.config().tokenLives().effectiveExpiryMs(token, policy),
                null,
                null,
                new TokenInfo.Secret(token.expiresMs() == limitMs, secret));
    }

    @Nullable
    DerivedToken derivedKind(String name) {
        return loop.config().compat().tokenKinds().stream()
                .filter(kind -> kind.kind().equals(name))
                .findFirst()
                .orElse(null);
    }

    private static TokenInfo describe(
            Token token,
            long endMs,
            TokenInfo.@Nullable OverlapUsage overlapUsage,
            TokenInfo.@Nullable Usage usage,
            TokenInfo.@Nullable Secret secret) {
        return new TokenInfo(
                token.id(),
                token.name(),
                token.user().isEmpty() ? null : token.user(),
                token.roles(),
                token.madeBy(),
                token.source().isEmpty() ? null : token.source(),
                token.madeMs(),
                endMs == 0 ? null : endMs,
                token.rotatedMs() == 0 ? null : token.rotatedMs(),
                token.previous().isEmpty()
                        ? null
                        : new TokenInfo.Overlap(
                                token.previous().get(0).untilMs(), token.overlapUntilMs(), overlapUsage),
                token.ended(),
                usage,
                secret);
    }

    /** Creates a token. Its secret appears only in this response and cannot be retrieved later. */
    private void create(ApiRequest request) {
        TokenRequest body = request.body(TokenRequest.class);
        String name = body.name();
        if (!User.isValidName(name)) {
            throw ProblemException.badName("invalid token name '" + name + "': " + User.NAME_RULE);
        }
        AuthenticatedCaller caller = request.caller();
        boolean personal = body.personal();
        if (personal && caller.identity().kind() != Identity.IdentityType.USER) {
            throw ProblemException.conflict("a personal access token can be created only by a signed-in user");
        }
        DerivedToken derived = body.apollo() ? derivedKind(DerivedToken.APOLLO) : null;
        if (derived != null) {
            derived.requireAvailable(personal);
        } else if (body.apollo()) {
            throw ProblemException.badRequest("\"apollo\" requires a server that includes the Apollo adapter");
        }
        List<String> roles = personal ? List.of() : body.roles();
        if (roles == null) {
            throw ProblemException.badRequest("\"roles\" is required unless the token is personal");
        }
        TokenLifetimePolicy lives = loop.config().tokenLives();
        RequestedLifetime life = RequestedLifetime.fromRequest(body.lifetime(), lives, personal);
        if (caller.identity().kind() == Identity.IdentityType.ANYBODY) {
            throw ProblemException.conflict(
                    "access tokens require at least one user; run 'latchkey users add NAME --role admin' first");
        }
        loop.requireServing();
        TokenFormat text = TokenFormat.generate(loop.passwords().random());
        String source = source(caller, personal);
        long nowMs = loop.wallClockMs();
        request.respond(loop.changeAccess(request, change -> {
                    PrivilegeEscalationGuard.requireGrantable(caller, change.policy(), roles);
                    long limitMs = RequestedLifetime.limitMs(change.policy(), source, caller.authentication());
                    change.put(new Token(
                            text.id(),
                            name,
                            personal ? caller.identity().name() : "",
                            derived == null ? TokenFormat.hash(text.text()) : derived.kind(),
                            roles,
                            caller.identity().toString(),
                            source,
                            nowMs,
                            life.untilMs(lives.defaultLifetimeMs(), limitMs, nowMs),
                            false));
                })
                .map(tree -> {
                    AccessPolicy policy = loop.policy(tree);
                    Token created = Objects.requireNonNull(policy.token(text.id()));
                    long limitMs = RequestedLifetime.limitMs(policy, source, caller.authentication());
                    return new ApiResponse(201, Map.of(), issued(created, policy, limitMs, text));
                }));
    }

    /**
     * Returns the parent token, with which the new one ends. A user's application tokens survive logout, even if they
     * were created with a personal token.
     */
    static String source(AuthenticatedCaller caller, boolean personal) {
        boolean ends = personal || caller.identity().kind() == Identity.IdentityType.TOKEN;
        return ends && caller.authentication().credentialType() == Authentication.CredentialType.TOKEN
                ? caller.authentication().detail()
                : "";
    }

    private void revoke(ApiRequest request) {
        boolean withTokens = request.isTrue(WITH_TOKENS);
        String id = request.pathParam("token");
        AuthenticatedCaller caller = request.caller();
        request.respond(loop.changeAccess(request, change -> {
                    boolean own = caller.identity().equals(Identity.token(id))
                            || change.policy().tokens().stream()
                                    .anyMatch(token -> token.id().equals(id)
                                            && token.madeBy()
                                                    .equals(caller.identity().toString()));
                    if (!own && !isAdministrator(caller)) {
                        AttemptedWrite.recordDenial(request.context());
                        throw AccessChangeException.conflict(
                                "an access token can be revoked only by its holder, its creator or an administrator");
                    }
                    change.removeToken(id);
                    if (withTokens) {
                        change.removeTokensCreatedDuring(id);
                    }
                })
                .map(tree -> ApiResponse.noContent()));
    }
}
