package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.server.api.access.CallerIdentity;
import io.latchkey.server.api.access.PasswordRequest;
import io.latchkey.server.api.access.SignInRequest;
import io.latchkey.server.api.access.SignInResponse;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpAuthenticator;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.account.AccessChangeException;
import io.latchkey.server.security.authn.SaslDigest;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.LoginSession;
import io.latchkey.server.security.authz.PasswordHash;
import io.latchkey.server.security.authz.Role;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.security.authz.User;
import io.vertx.core.Future;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Endpoints for browser sign-in, sign-out and the current identity. */
public final class LoginRoutes {
    private static final String ACCESS = "/api/v1/access";

    /** The session lifetime, about one working day. */
    static final long SESSION_MS = TimeUnit.HOURS.toMillis(12);

    private final HttpLoopContext loop;
    private final HttpAuthenticator credentials;

    public LoginRoutes(HttpLoopContext loop) {
        this.loop = loop;
        this.credentials = new HttpAuthenticator(loop);
    }

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, ACCESS + "/me", RequiredPermission.NOTHING, this::me),
                Endpoint.of(POST, ACCESS + "/sign-in", RequiredPermission.NOTHING, this::signIn),
                Endpoint.of(POST, ACCESS + "/sign-out", RequiredPermission.NOTHING, this::signOut),
                Endpoint.of(PUT, ACCESS + "/me/password", RequiredPermission.SIGNED_IN, this::changePassword)
                        .withBody(RequestBodyType.JSON));
    }

    private void me(ApiRequest request) {
        AuthenticatedCaller caller = request.caller();
        boolean known = caller.isAuthenticated();
        request.respond(ApiResponse.ok(new CallerIdentity(
                !caller.policy().isOpen(),
                loop.dependencies().provider() != null,
                known,
                known ? caller.identity().toString() : null,
                caller.identity().kind().name(),
                ApiJson.list(caller.policy().rolesOf(caller.identity()), Role::name))));
    }

    private void signIn(ApiRequest request) {
        SignInRequest body = request.body(SignInRequest.class);
        String name = body.user();
        loop.requireServing();
        if (loop.policy(loop.latest()).isOpen()) {
            throw ProblemException.conflict(
                    "authentication is disabled because no user exists; create the first user with 'latchkey users add"
                            + " NAME --role admin'");
        }
        String address = request.caller().address();
        String secret = TokenFormat.generateSecret(loop.passwords().random());
        request.respond(credentials
                .password(name, body.password(), address)
                .compose(authentication -> loop.accessWriter()
                        .perform(request.caller().attribution().withIdentity(name), change -> {
                            change.requireValidCredential(authentication);
                            User user = change.policy().user(name);
                            if (user == null) {
                                throw AccessChangeException.conflict("the user has been removed");
                            }
                            change.put(secret, LoginSession.of(user, loop.wallClockMs() + SESSION_MS));
                        }))
                .map(tree -> {
                    request.context().response().addCookie(cookie(loop, request, secret, SESSION_MS));
                    return ApiResponse.ok(new SignInResponse(name));
                }));
    }

    /**
     * Returns a cookie that scripts cannot read and other sites cannot use. If it was set over TLS, it is sent only
     * over TLS.
     */
    static Cookie cookie(HttpLoopContext loop, ApiRequest request, String secret, long lifeMs) {
        return Cookie.cookie(HttpAuthenticator.COOKIE, secret)
                .setPath("/")
                .setHttpOnly(true)
                .setSecure(loop.config().proxies().isSecure(request.context().request()))
                .setSameSite(CookieSameSite.STRICT)
                .setMaxAge(TimeUnit.MILLISECONDS.toSeconds(lifeMs));
    }

    private void signOut(ApiRequest request) {
        Cookie cookie = request.context().request().getCookie(HttpAuthenticator.COOKIE);
        if (cookie == null) {
            request.respond(ApiResponse.noContent());
            return;
        }
        loop.requireServing();
        request.respond(loop.accessWriter()
                .perform(request.caller().attribution(), change -> change.removeSession(cookie.getValue()))
                .map(tree -> {
                    request.context().response().addCookie(cookie(loop, request, "", 0));
                    return ApiResponse.noContent();
                }));
    }

    /** Distinguishes a wrong old password from an expired session. */
    private static Future<Authentication> wrongOldPassword(Throwable reason) {
        boolean wrong = reason instanceof ProblemException rejection && rejection.status() == 401;
        return Future.failedFuture(
                wrong
                        ? ProblemException.wrongPassword(
                                "the current password is incorrect; the password was not changed")
                        : reason);
    }

    /** @param old the authentication with the old password, which may have been changed concurrently */
    private record PasswordChange(Authentication old, String hash) {}

    /** Changes the password and ends everything established with the old one, except application tokens. */
    private void changePassword(ApiRequest request) {
        AuthenticatedCaller caller = request.caller();
        if (caller.identity().kind() != Identity.IdentityType.USER) {
            throw ProblemException.conflict("only a signed-in user can change a password");
        }
        PasswordRequest body = request.body(PasswordRequest.class);
        String fresh = body.fresh();
        if (!PasswordHash.isValidPassword(fresh)) {
            throw ProblemException.badRequest(PasswordHash.PASSWORD_RULE);
        }
        loop.requireServing();
        String name = caller.identity().name();
        request.respond(credentials
                .password(name, body.old(), caller.address())
                .recover(LoginRoutes::wrongOldPassword)
                .compose(authentication ->
                        loop.passwords().hashPassword(fresh).map(hash -> new PasswordChange(authentication, hash)))
                .compose(renewal -> loop.accessWriter().perform(caller.attribution(), change -> {
                    change.requireValidCredential(renewal.old());
                    User user = change.policy().user(name);
                    if (user == null) {
                        throw AccessChangeException.conflict("the user has been removed");
                    }
                    String secret = user.saslSecret() == null ? null : SaslDigest.secret(name, fresh);
                    change.put(user.withPassword(renewal.hash(), secret));
                }))
                .map(tree -> ApiResponse.noContent()));
    }
}
