package io.latchkey.server.http.support;

import io.latchkey.server.common.QuietLog;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.security.authz.AccessRights;
import io.latchkey.server.security.authz.AccessRights.Decision;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.Origin;
import io.latchkey.server.security.authz.Proof;
import io.latchkey.server.security.authz.Target;
import io.latchkey.server.security.authz.Verb;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets a request pass if its sender may do what it asks for. On one event loop. */
public final class AccessCheck {
    private static final String VISITOR = "visitor";
    /** What shows values of one namespace. Other operations show them beside much else, and note it themselves. */
    private static final Set<String> VALUES = Stream.of(
                    "keys/{key}",
                    "value",
                    "values",
                    "history/{key}",
                    "history",
                    "changes",
                    "events",
                    "releases/{release}",
                    "gray/{number}",
                    "drafts/{key}")
            .map("/api/v1/namespaces/{namespace}/"::concat)
            .collect(Collectors.toUnmodifiableSet());

    private static final String SCHEME = "Bearer ";
    private static final String CHALLENGE = SCHEME + "realm=\"latchkey\"";
    private static final String ADMIN_CHALLENGE = SCHEME + "realm=\"latchkey-admin\"";
    private static final String WHAT_TO_DO = "send it as Authorization: Bearer KEY, or give --admin-key-file";

    private final QuietLog log = new QuietLog(AccessCheck.class);

    private final HttpLoop loop;
    private final Credentials credentials;

    public AccessCheck(HttpLoop loop) {
        this.loop = loop;
        this.credentials = new Credentials(loop);
    }

    /** Whether there are no users, so that nobody signs in. */
    public boolean isOpen() {
        return credentials.rights().isOpen();
    }

    /** The visitor who has sent that request. */
    static Visitor visitor(RoutingContext context) {
        return context.get(VISITOR);
    }

    /** Lets a request pass or answers it, before its body is read. */
    public void check(RoutingContext context, Endpoint endpoint) {
        if (credentials.rights().isOpen()) {
            AdminKey key = endpoint.administrative() ? loop.config().adminKey() : null;
            Problem problem = key == null ? null : problem(key, context.request());
            if (problem == null) {
                enter(context, endpoint, Proof.of(key == null ? Identity.ANYBODY : Identity.ADMIN_KEY));
            } else {
                context.response().putHeader("WWW-Authenticate", ADMIN_CHALLENGE);
                Responses.fail(context, problem);
            }
            return;
        }
        Future<Proof> who = credentials.of(context.request());
        if (endpoint.need().verb() == Verb.ADMINISTER) {
            // this server may lag behind, and must not let in a user who was removed elsewhere
            who = who.compose(identity -> loop.timed(loop.view().sync()).map(identity));
        }
        if (who.isComplete()) {
            decide(context, endpoint, who);
            return;
        }
        context.request().pause();
        Future<Proof> found = who;
        who.onComplete(done -> {
            context.request().resume();
            decide(context, endpoint, found);
        });
    }

    private void decide(RoutingContext context, Endpoint endpoint, Future<Proof> who) {
        boolean anybody = endpoint.need().kind() == Need.Kind.NOTHING;
        try {
            if (who.succeeded() && !anybody) {
                require(context, endpoint, who.result());
            } else if (who.failed() && !anybody) {
                refuse(context, Problem.of(who.cause(), false));
                return;
            }
        } catch (RuntimeException e) {
            refuse(context, Problem.of(e, false));
            return;
        }
        enter(context, endpoint, who.succeeded() ? who.result() : Proof.of(Identity.NOBODY));
    }

    private void enter(RoutingContext context, Endpoint endpoint, Proof proof) {
        put(context, endpoint, proof);
        context.next();
    }

    private Visitor put(RoutingContext context, Endpoint endpoint, Proof proof) {
        String program = context.request().getHeader("User-Agent");
        Origin origin = new Origin(
                loop.config().proxies().sender(context.request()),
                Origin.wayByHttp(endpoint.template(), proof),
                program == null ? "" : program);
        Visitor visitor = new Visitor(proof, credentials.rights(), origin);
        context.put(VISITOR, visitor);
        return visitor;
    }

    private void require(RoutingContext context, Endpoint endpoint, Proof proof) {
        Identity who = proof.who();
        AccessRights rights = credentials.rights();
        if (who.kind() == Identity.Kind.NOBODY || !rights.isValid(who, loop.wallClockMs())) {
            throw Problem.signIn("authentication required: use an access token, 'latchkey login' or the sign-in page");
        }
        Need need = endpoint.need();
        if (need.kind() == Need.Kind.SIGNED_IN) {
            return;
        }
        Visitor visitor = put(context, endpoint, proof);
        Target target = need.target().apply(new ApiRequest(context, endpoint));
        Decision decision = visitor.decide(need.verb(), target);
        boolean some = need.kind() == Need.Kind.SOME && rights.reaches(who, need.verb(), target);
        boolean allowed = decision.allowed() || some;
        if (need.verb() == Verb.READ && (!allowed || VALUES.contains(endpoint.template()))) {
            loop.noteRead(loop.latest(), target, allowed, visitor);
        }
        if (!allowed) {
            throw Problem.notAllowed(decision.because());
        }
    }

    private void refuse(RoutingContext context, Problem problem) {
        if (problem.status() == 401) {
            context.response().putHeader("WWW-Authenticate", CHALLENGE);
        }
        AdminKey key = loop.config().adminKey();
        boolean mayNeedIt = problem.status() == 401 && key != null && isNobodyOfThisMachine(context.request());
        Responses.fail(context, key != null && mayNeedIt ? problem.naming(key) : problem);
    }

    /**
     * Whether the request comes from this machine and has no credentials. Its sender may be able to read the
     * admin key there.
     */
    private static boolean isNobodyOfThisMachine(HttpServerRequest request) {
        String address = request.remoteAddress().hostAddress();
        return address != null
                && PeerAddress.loopback(address)
                && request.getHeader("Authorization") == null
                && request.getHeader("Forwarded") == null
                && request.getHeader("X-Forwarded-For") == null;
    }

    /** Why whoever has sent this request is no administrator; null if he is one. */
    private @Nullable Problem problem(AdminKey key, HttpServerRequest request) {
        String credentials = request.getHeader("Authorization");
        if (credentials == null || !credentials.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return Problem.adminKeyRequired(
                    "this operation requires the admin key" + where(key) + ": " + WHAT_TO_DO, key);
        }
        if (key.is(credentials.substring(SCHEME.length()).strip())) {
            return null;
        }
        log.warn(
                "wrong key",
                "invalid admin key from " + loop.config().proxies().sender(request) + " for " + request.method() + " "
                        + request.path());
        return Problem.adminKeyRequired("invalid admin key" + where(key) + ": " + WHAT_TO_DO, key);
    }

    private static String where(AdminKey key) {
        return key.file() == null ? "" : " (stored in " + key.file() + " on the server)";
    }
}
