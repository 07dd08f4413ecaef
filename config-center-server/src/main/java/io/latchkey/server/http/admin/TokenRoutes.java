package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AttemptedWrite;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.DerivedToken;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.account.AccessChangeException;
import io.latchkey.server.security.account.TokenLifetimePolicy;
import io.latchkey.server.security.account.UnusedTokenFinder;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.security.authz.TokenLineage;
import io.latchkey.server.security.authz.User;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Access token endpoints. Users create their own tokens; administrators list and revoke all tokens. */
public record TokenRoutes(HttpLoopContext loop) {
    private static final String TOKENS = "/api/v1/access/tokens";
    private static final String UNUSED_DAYS = "unusedDays";
    private static final String ORPHANED = "orphaned";
    private static final String WITH_TOKENS = "withTokens";
    /** The response field, and the deprecated alias of the query parameter {@link #ORPHANED}. */
    private static final String MAKER_GONE = "makerGone";

    private static final Set<String> FIELDS =
            Set.of("name", "roles", RequestedLifetime.FIELD, RequestedLifetime.NEVER, "personal");

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(
                        GET,
                        TOKENS,
                        RequiredPermission.SIGNED_IN,
                        this::list,
                        RequestedLifetime.NEVER,
                        UNUSED_DAYS,
                        ORPHANED,
                        MAKER_GONE),
                Endpoint.of(POST, TOKENS, RequiredPermission.checkedByHandler(Action.ADMINISTER), this::create),
                Endpoint.of(
                        DELETE,
                        TOKENS + "/{token}",
                        RequiredPermission.checkedByHandler(Action.ADMINISTER),
                        this::revoke,
                        WITH_TOKENS));
    }

    private static boolean isAdministrator(AuthenticatedCaller caller) {
        return caller.isAllowed(Action.ADMINISTER, Resource.ENSEMBLE);
    }

    /** Lists tokens. If the query has filters, returns only the tokens that match at least one. */
    private void list(ApiRequest request) {
        AuthenticatedCaller caller = request.caller();
        boolean neverExpires = request.isTrue(RequestedLifetime.NEVER);
        boolean orphaned = request.isTrue(ORPHANED) || request.isTrue(MAKER_GONE);
        int unusedDays = request.query(UNUSED_DAYS, 0, 1, TokenLifetimePolicy.DAYS_MAX);
        boolean all = !neverExpires && !orphaned && unusedDays == 0;
        loop.read(request, tree -> {
            AccessPolicy policy = loop.policy(tree);
            UnusedTokenFinder census = new UnusedTokenFinder(tree, policy, loop.wallClockMs());
            TokenLineage lineage = new TokenLineage(policy);
            JsonArray tokens = new JsonArray();
            policy.tokens().stream()
                    .filter(token -> isAdministrator(caller)
                            || token.madeBy().equals(caller.identity().toString()))
                    .map(token -> new ListedToken(
                            token, loop.config().tokenLives().effectiveExpiryMs(token, policy), census.of(token)))
                    .filter(found -> all
                            || (!found.token().ended()
                                    && ((neverExpires && found.endMs() == 0)
                                            || (orphaned && found.state().makerGone())
                                            || (unusedDays > 0 && found.state().unusedDays() >= unusedDays))))
                    .forEach(found -> tokens.add(json(found.token(), found.endMs())
                            .put("lastUsedMs", found.state().lastUsedMs())
                            .put(UNUSED_DAYS, found.state().unusedDays())
                            .put(
                                    "createdTokens",
                                    new JsonArray(lineage.createdDuring(found.token()).stream()
                                            .map(Token::id)
                                            .toList()))
                            .put(MAKER_GONE, found.state().makerGone())));
            return ApiResponse.ok(new JsonObject().put("tokens", tokens));
        });
    }

    private record ListedToken(Token token, long endMs, UnusedTokenFinder.TokenUsage state) {}

    private static JsonObject json(Token token, long endMs) {
        return new JsonObject()
                .put("id", token.id())
                .put("name", token.name())
                .put("user", token.user().isEmpty() ? null : token.user())
                .put("roles", new JsonArray(token.roles()))
                .put("madeBy", token.madeBy())
                .put("endsWith", token.source().isEmpty() ? null : token.source())
                .put("madeMs", token.madeMs())
                .put("expiresMs", endMs == 0 ? null : endMs)
                .put("expired", token.ended());
    }

    /** Creates a token. Its secret appears only in this response and cannot be retrieved later. */
    private void create(ApiRequest request) {
        List<DerivedToken> kinds = loop.config().compat().tokenKinds();
        Set<String> fields = new HashSet<>(FIELDS);
        kinds.forEach(kind -> fields.add(kind.kind()));
        JsonObject body = request.json(fields);
        String name = BodyFields.text(body, "name");
        if (!User.isValidName(name)) {
            throw ProblemException.badName("invalid token name '" + name + "': " + User.NAME_RULE);
        }
        AuthenticatedCaller caller = request.caller();
        boolean personal = BodyFields.isTrue(body, "personal");
        if (personal && caller.identity().kind() != Identity.IdentityType.USER) {
            throw ProblemException.conflict("a personal access token can be created only by a signed-in user");
        }
        DerivedToken derived = kinds.stream()
                .filter(kind -> BodyFields.isTrue(body, kind.kind()))
                .findFirst()
                .orElse(null);
        if (derived != null) {
            derived.requireAvailable(personal);
        }
        List<String> roles = personal ? List.of() : BodyFields.texts(body, "roles");
        TokenLifetimePolicy lives = loop.config().tokenLives();
        RequestedLifetime life = RequestedLifetime.fromRequest(body, lives, personal);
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
                    change.put(new Token(
                            text.id(),
                            name,
                            personal ? caller.identity().name() : "",
                            derived == null ? TokenFormat.hash(text.text()) : derived.kind(),
                            roles,
                            caller.identity().toString(),
                            source,
                            nowMs,
                            life.untilMs(change.policy(), lives, source, nowMs),
                            false));
                })
                .map(tree -> {
                    AccessPolicy policy = loop.policy(tree);
                    Token created = Objects.requireNonNull(policy.token(text.id()));
                    return new ApiResponse(
                            201,
                            Map.of(),
                            json(created, lives.effectiveExpiryMs(created, policy))
                                    .put("limited", RequestedLifetime.isLimited(policy, created))
                                    .put("token", derived == null ? text.text() : derived.secret(text.id())));
                }));
    }

    /**
     * Returns the parent token, with which the new one ends. A user's application tokens survive logout, even if they
     * were created with a personal token.
     */
    private static String source(AuthenticatedCaller caller, boolean personal) {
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

    /**
     * The requested lifetime of a new token. A token cannot outlive its parent. A user's application tokens are not
     * limited by the login used to create them.
     *
     * @param ms 0 if unspecified, or {@link #ENDLESS} for a non-expiring token
     */
    private record RequestedLifetime(long ms) {
        static final String FIELD = "expiresInMs";
        static final String NEVER = "neverExpires";

        private static final long ENDLESS = Long.MAX_VALUE;
        private static final long MAX_MS = TimeUnit.DAYS.toMillis(TokenLifetimePolicy.DAYS_MAX);
        /** A lifetime that exceeds the limit by at most this much is clamped, to allow for request latency. */
        private static final long CLAMP_TOLERANCE_MS = TimeUnit.MINUTES.toMillis(1);

        /**
         * The life that a request asks for.
         *
         * @param personal whether the token is for its creator; an excessive lifetime is then shortened, because the CLI requests the
         *     same lifetime from every server
         * @throws ProblemException if this server does not allow such a lifetime
         */
        static RequestedLifetime fromRequest(JsonObject body, TokenLifetimePolicy lives, boolean personal) {
            long ms = body.getValue(FIELD, 0) instanceof Number life ? life.longValue() : -1;
            boolean never = BodyFields.isTrue(body, NEVER);
            if (ms < 0 || ms > MAX_MS) {
                throw ProblemException.badRequest("\"" + FIELD + "\" must be a duration of at most " + MAX_MS
                        + " ms; omit it to use the default lifetime");
            } else if (never && ms != 0) {
                throw ProblemException.badRequest("\"" + FIELD + "\" and \"" + NEVER + "\" are mutually exclusive");
            }
            long wishedMs = never ? ENDLESS : ms;
            if (personal || wishedMs <= lives.maxLifetimeMs()) {
                return new RequestedLifetime(Math.min(wishedMs, lives.maxLifetimeMs()));
            }
            throw ProblemException.conflict("the token lifetime must not exceed " + lives.daysMax()
                    + " days (http.tokenDaysMax); request a shorter lifetime, or omit it to use the default");
        }

        /**
         * When the new token expires, since 1970; 0 if it does not.
         *
         * @param source id of the token with which the new one ends; empty if there is none
         * @throws ProblemException if that is too long
         */
        long untilMs(AccessPolicy policy, TokenLifetimePolicy lives, String source, long nowMs) {
            Token own = expiringParent(policy, source);
            long wishedEndMs = ms == ENDLESS ? ENDLESS : nowMs + (ms == 0 ? lives.defaultLifetimeMs() : ms);
            if (own == null || wishedEndMs <= own.expiresMs()) {
                return ms == ENDLESS ? 0 : wishedEndMs;
            } else if (ms != 0 && ms != ENDLESS && wishedEndMs > own.expiresMs() + CLAMP_TOLERANCE_MS) {
                throw ProblemException.outlivesCreator(Math.max(1, own.expiresMs() - nowMs));
            }
            return own.expiresMs();
        }

        /** Returns whether the token's lifetime was capped by its parent's expiry. */
        static boolean isLimited(AccessPolicy policy, Token created) {
            Token own = expiringParent(policy, created.source());
            return own != null && own.expiresMs() == created.expiresMs();
        }

        /** Returns the parent token, or null if it does not expire. */
        private static @Nullable Token expiringParent(AccessPolicy policy, String source) {
            Token own = policy.token(source);
            return own == null || own.expiresMs() == 0 ? null : own;
        }
    }
}
