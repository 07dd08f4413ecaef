package io.latchkey.server.http.support;

import io.latchkey.server.api.problem.Problem;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.security.account.CredentialBindings;
import io.latchkey.server.security.account.JournaledAccess;
import io.latchkey.server.security.authz.AccessDecision;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Invalidation;
import io.latchkey.server.security.authz.Permission;
import io.latchkey.server.security.authz.RequestOrigin;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.tls.ServerTls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Authenticates and authorizes requests, and binds them to their credential. Confined to one event loop. */
public final class AuthorizationHandler {
    private static final String VISITOR = "visitor";
    private static final String LOOP = "loop";
    private static final long CREDENTIAL_CHECK_MS = 1_000;

    private static final String SCHEME = "Bearer ";
    static final String CHALLENGE = SCHEME + "realm=\"latchkey\"";
    private static final String ADMIN_CHALLENGE = SCHEME + "realm=\"latchkey-admin\"";
    private static final String ADVICE = "send it as Authorization: Bearer KEY, or give --admin-key-file";

    private final RateLimitedLogger log = new RateLimitedLogger(AuthorizationHandler.class);

    private final HttpLoopContext loop;
    private final CompatAdapter adapter;
    private final JournaledAccess journal;
    private final HttpAuthenticator credentials;
    private final CredentialBindings bindings;

    public AuthorizationHandler(Vertx vertx, HttpLoopContext loop, CompatAdapter adapter) {
        this.adapter = adapter;
        this.loop = loop;
        this.journal = new JournaledAccess(loop.view(), loop.engine());
        this.credentials = new HttpAuthenticator(loop, journal::newest);
        this.bindings = CredentialBindings.attach(
                vertx, loop.view(), journal::newest, loop.passwords().tokens(), loop::wallClockMs);
    }

    /** Returns whether authentication is disabled, because there are no users and the port is on loopback. */
    public boolean isOpen() {
        return credentials.isOpen();
    }

    /** Returns the caller of the request. */
    static AuthenticatedCaller caller(RoutingContext context) {
        return context.get(VISITOR);
    }

    static void setPolicy(RoutingContext context, AccessPolicy policy) {
        context.put(VISITOR, caller(context).with(policy));
    }

    static HttpLoopContext loop(RoutingContext context) {
        return context.get(LOOP);
    }

    /** Counts a response with status 403. Omits the admin UI, where the user sees the denial. */
    static void countDenial(RoutingContext context) {
        AuthenticatedCaller caller = context.get(VISITOR);
        if (caller != null && caller.authentication().credentialType() != Authentication.CredentialType.SESSION) {
            loop(context).passwords().permissionDenials().increment();
        }
    }

    /**
     * Passes the request on or rejects it, before its body is read. The decision reflects every access change that this
     * server has acknowledged, on any event loop. A write and its authorization reflect everything that any server has
     * acknowledged. A loop that has never served, or that lags and has no leader, serves only diagnostics.
     */
    public void check(RoutingContext context, Endpoint endpoint) {
        Future<?> caughtUp = loop.withTimeout(loop.reads().tree());
        if (!loop.view().hasServed() && dependsOnPolicy(context.request(), endpoint)) {
            authorizeAfter(loop.withTimeout(journal.load()), context, endpoint);
        } else if (loop.view().hasServed() && endpoint.requiresSync()) {
            authorizeAfterSync(context, endpoint);
        } else if (caughtUp.succeeded() || (caughtUp.failed() && isDiagnostic(context.request(), endpoint))) {
            authorize(context, endpoint);
        } else {
            authorizeAfter(caughtUp, context, endpoint);
        }
    }

    private void authorizeAfterSync(RoutingContext context, Endpoint endpoint) {
        try {
            RequestLimiter.expectPause(context);
        } catch (ProblemException overloaded) {
            Responses.fail(context, overloaded);
            return;
        }
        authorizeAfter(syncBeforeWrite(), context, endpoint);
    }

    /** The write has not been submitted, so the client may safely repeat it on another server. */
    private Future<?> syncBeforeWrite() {
        return loop.withTimeout(loop.view().sync())
                .recover(failure -> Future.failedFuture(
                        failure instanceof TimeoutException
                                ? ProblemException.notServing(
                                        "the leader did not respond in time; nothing was changed. Retry, or use another server")
                                : failure));
    }

    /** Health probes and the admin key must work even if the journal is slow or unreadable. */
    private boolean dependsOnPolicy(HttpServerRequest request, Endpoint endpoint) {
        if (!isAdministrativeRead(endpoint) && !isDiagnostic(request, endpoint)) {
            return false; // It is rejected anyway.
        }
        boolean probe = endpoint.essential() && endpoint.permission().kind() == RequiredPermission.Coverage.NOTHING;
        return request.getHeader("Authorization") == null ? !probe : !hasAdminKey(request);
    }

    private static boolean isAdministrativeRead(Endpoint endpoint) {
        return endpoint.administrative() && !endpoint.writes();
    }

    private void authorizeAfter(Future<?> ready, RoutingContext context, Endpoint endpoint) {
        context.request().pause();
        ready.andThen(done -> context.request().resume())
                .map(tree -> {
                    authorize(context, endpoint);
                    return tree;
                })
                .onFailure(failure -> reject(context, ProblemException.of(failure, false)));
    }

    private void authorize(RoutingContext context, Endpoint endpoint) {
        // The policy may be long outdated. If it has users, a backup request can learn that it needs the admin key.
        if (!loop.view().hasServed()
                && !isDiagnostic(context.request(), endpoint)
                && (credentials.policy().isOpen() || !isAdministrativeRead(endpoint))) {
            Responses.fail(context, ProblemException.notServing());
            return;
        } else if (credentials.isOpen()) {
            AdminKey key = endpoint.administrative() || AclOverride.isRequested(context.request())
                    ? loop.config().adminKey()
                    : null;
            ProblemException problem = key == null ? null : adminKeyProblem(key, context.request());
            if (problem == null) {
                enter(context, endpoint, Authentication.of(key == null ? Identity.ANYBODY : Identity.ADMIN_KEY));
            } else {
                context.response().putHeader("WWW-Authenticate", ADMIN_CHALLENGE);
                Responses.fail(context, problem);
            }
            return;
        }
        Future<Authentication> authentication = credentials.authenticate(context.request());
        boolean administers =
                endpoint.permission().verb() == Action.ADMINISTER || AclOverride.isRequested(context.request());
        if (administers && !endpoint.requiresSync()) {
            // This server may lag, and must not accept a user that was deleted on another server.
            authentication = authentication.compose(
                    identity -> loop.withTimeout(loop.view().sync()).map(identity));
        }
        if (authentication.isComplete()) {
            decide(context, endpoint, authentication);
            return;
        }
        context.request().pause();
        Future<Authentication> found = authentication;
        authentication.onComplete(done -> {
            context.request().resume();
            decide(context, endpoint, found);
        });
    }

    /**
     * Returns whether a request is handled before the access policy is known. An administrative request without
     * credentials is, because its rejection specifies the admin key file.
     */
    private boolean isDiagnostic(HttpServerRequest request, Endpoint endpoint) {
        if (hasAdminKey(request)) {
            return true;
        } else if (loop.config().adminKey() != null && endpoint.administrative()) {
            return request.getHeader("Authorization") == null;
        }
        return endpoint.permission().kind() == RequiredPermission.Coverage.NOTHING
                || (endpoint.permission().isOnCluster() && !endpoint.writes());
    }

    private boolean hasAdminKey(HttpServerRequest request) {
        AdminKey key = loop.config().adminKey();
        String sent = request.getHeader("Authorization");
        return key != null
                && sent != null
                && sent.regionMatches(true, 0, SCHEME, 0, SCHEME.length())
                && key.matches(sent.substring(SCHEME.length()).strip());
    }

    private void decide(RoutingContext context, Endpoint endpoint, Future<Authentication> authentication) {
        try {
            boolean isPublic = endpoint.permission().kind() == RequiredPermission.Coverage.NOTHING
                    || endpoint.permission().waived().test(new ApiRequest(context, endpoint));
            if (authentication.succeeded() && !isPublic) {
                require(context, endpoint, authentication.result());
            } else if (authentication.failed() && !isPublic) {
                reject(context, ProblemException.of(authentication.cause(), false));
                return;
            }
        } catch (RuntimeException e) {
            reject(context, ProblemException.of(e, false));
            return;
        }
        enter(
                context,
                endpoint,
                authentication.succeeded() ? authentication.result() : Authentication.of(Identity.NOBODY));
    }

    private void enter(RoutingContext context, Endpoint endpoint, Authentication authentication) {
        RequestLimiter.identify(context, put(context, endpoint, authentication));
        new RequestCredential(
                        context, endpoint, bindings, loop.config().limits().responseTimeoutMs())
                .bind(authentication);
        AdminKey key = loop.config().adminKey();
        ServerTls tls = loop.config().tls();
        if (key != null && authentication.identity().equals(Identity.ADMIN_KEY)) {
            String presented = context.request()
                    .getHeader("Authorization")
                    .substring(SCHEME.length())
                    .strip();
            endWhen(context, () -> !key.matches(presented), Invalidation.ADMIN_KEY_REPLACED);
        } else if (tls != null && authentication.isCertificate()) {
            SSLSession session = context.request().connection().sslSession();
            endWhen(context, () -> tls.revocationReason(session) != null, Invalidation.CERTIFICATE_REVOKED);
        }
        if (AclOverride.isRequested(context.request())) {
            proceedWithoutAcls(context);
        } else {
            proceed(context);
        }
    }

    private static void proceed(RoutingContext context) {
        if (!context.response().ended()) {
            context.next();
        }
    }

    private void proceedWithoutAcls(RoutingContext context) {
        context.request().pause();
        AclOverride.grant(loop, caller(context), context.request())
                .andThen(_ -> context.request().resume())
                .onSuccess(_ -> {
                    context.put(VISITOR, caller(context).skippingAcls());
                    proceed(context);
                })
                .onFailure(failure -> reject(context, ProblemException.of(failure, false)));
    }

    /** The admin key and the CRLs are not in the tree, so {@link CredentialBindings} cannot observe their changes. */
    private static void endWhen(RoutingContext context, BooleanSupplier invalid, Invalidation reason) {
        long timer = context.vertx().setPeriodic(CREDENTIAL_CHECK_MS, tick -> {
            if (invalid.getAsBoolean()) {
                RequestCredential.of(context).revoke(reason);
            }
        });
        RequestLimiter.onComplete(context, () -> context.vertx().cancelTimer(timer));
    }

    private AuthenticatedCaller put(RoutingContext context, Endpoint endpoint, Authentication authentication) {
        String program = context.request().getHeader("User-Agent");
        RequestOrigin origin = new RequestOrigin(
                loop.config().proxies().clientAddress(context.request()),
                Objects.requireNonNullElse(
                        adapter.channel(endpoint.template()),
                        RequestOrigin.httpChannel(endpoint.template(), authentication)),
                program == null ? "" : program);
        AuthenticatedCaller caller = new AuthenticatedCaller(
                authentication,
                credentials.policy(),
                origin,
                loop.view()::tree,
                loop.config().skipAcl());
        context.put(VISITOR, caller);
        context.put(LOOP, loop);
        return caller;
    }

    private void require(RoutingContext context, Endpoint endpoint, Authentication authentication) {
        Identity identity = authentication.identity();
        AccessPolicy policy = credentials.policy();
        if (identity.kind() == Identity.IdentityType.NOBODY || !policy.isValid(identity, loop.wallClockMs())) {
            throw ProblemException.unauthenticated(
                            "authentication required: use an access token, 'latchkey login' or the sign-in page")
                    .withReason(Problem.NO_CREDENTIALS);
        }
        RequiredPermission need = endpoint.permission();
        if (need.kind() == RequiredPermission.Coverage.SIGNED_IN) {
            AttemptedWrite.set(context, endpoint, Resource.ENSEMBLE);
            return;
        }
        AuthenticatedCaller caller = put(context, endpoint, authentication);
        Resource target = need.target().apply(new ApiRequest(context, endpoint));
        AttemptedWrite.set(context, endpoint, target);
        AccessDecision decision = caller.decide(need.verb(), target);
        boolean some =
                need.kind() == RequiredPermission.Coverage.SOME && policy.allowsAnyUnder(identity, need.verb(), target);
        boolean allowed = decision.allowed() || some;
        if (need.verb() == Action.READ && !allowed) {
            loop.reader(loop.latest(), caller).recordDenial(target);
        }
        if (!allowed) {
            throw ProblemException.lacksPermission(new Permission(need.verb(), target), decision.reason());
        }
    }

    private void reject(RoutingContext context, ProblemException problem) {
        if (problem.status() == 401) {
            context.response().putHeader("WWW-Authenticate", CHALLENGE);
        }
        AdminKey key = loop.config().adminKey();
        boolean mayNeedIt = problem.status() == 401 && key != null && isLocalAnonymous(context.request());
        Responses.fail(context, key != null && mayNeedIt ? problem.withAdminKeyHint(key) : problem);
    }

    /**
     * Returns whether the request is local and has no credentials. Its sender may be able to read the admin key file.
     */
    private static boolean isLocalAnonymous(HttpServerRequest request) {
        String address = request.remoteAddress().hostAddress();
        return address != null
                && PeerAddress.isLoopback(address)
                && request.getHeader("Authorization") == null
                && request.getHeader("Forwarded") == null
                && request.getHeader("X-Forwarded-For") == null;
    }

    /** Returns why the caller is not an administrator, or null if it is one. */
    private @Nullable ProblemException adminKeyProblem(AdminKey key, HttpServerRequest request) {
        String credentials = request.getHeader("Authorization");
        if (credentials == null || !credentials.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return ProblemException.adminKeyRequired(
                    "this operation requires the admin key" + where(key) + ": " + ADVICE, key);
        }
        if (key.matches(credentials.substring(SCHEME.length()).strip())) {
            return null;
        }
        log.warn(
                "wrong key",
                "invalid admin key from " + loop.config().proxies().clientAddress(request) + " for " + request.method()
                        + " " + request.path());
        return ProblemException.adminKeyRequired("invalid admin key" + where(key) + ": " + ADVICE, key);
    }

    private static String where(AdminKey key) {
        return key.file() == null ? "" : " (stored in " + key.file() + " on the server)";
    }
}
