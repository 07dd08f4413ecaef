package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Content;
import io.latchkey.server.http.support.Credentials;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoop;
import io.latchkey.server.http.support.Json;
import io.latchkey.server.http.support.Need;
import io.latchkey.server.http.support.Problem;
import io.latchkey.server.http.support.Reply;
import io.latchkey.server.http.support.Visitor;
import io.latchkey.server.security.account.AccessRefusal;
import io.latchkey.server.security.account.AccessWriter;
import io.latchkey.server.security.authn.SaslDigest;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.PasswordHash;
import io.latchkey.server.security.authz.Proof;
import io.latchkey.server.security.authz.Role;
import io.latchkey.server.security.authz.SignInSession;
import io.latchkey.server.security.authz.TokenText;
import io.latchkey.server.security.authz.User;
import io.vertx.core.Future;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Signing in and out by a browser, and who has signed in. */
public final class SignInRoutes {
    private static final String ACCESS = "/api/v1/access";
    private static final Set<String> SIGN_IN_FIELDS = Set.of("user", "password");
    private static final Set<String> PASSWORD_FIELDS = Set.of("old", "new");
    /** About a working day; after that people have to sign in again. */
    static final long SESSION_MS = TimeUnit.HOURS.toMillis(12);

    private final HttpLoop loop;
    private final Credentials credentials;

    public SignInRoutes(HttpLoop loop) {
        this.loop = loop;
        this.credentials = new Credentials(loop);
    }

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, ACCESS + "/me", Need.NOTHING, this::me),
                Endpoint.of(POST, ACCESS + "/sign-in", Need.NOTHING, this::signIn),
                Endpoint.of(POST, ACCESS + "/sign-out", Need.NOTHING, this::signOut),
                Endpoint.of(PUT, ACCESS + "/me/password", Need.SIGNED_IN, this::changePassword)
                        .taking(Content.JSON));
    }

    private void me(ApiRequest request) {
        Visitor visitor = request.visitor();
        JsonArray roles = Json.array(visitor.rights().rolesOf(visitor.who()), Role::name);
        boolean known = visitor.isSignedIn();
        request.answer(Reply.ok(new JsonObject()
                .put("signInRequired", !visitor.rights().isOpen())
                .put("provider", loop.dependencies().provider() != null)
                .put("signedIn", known)
                .put("name", known ? visitor.who().toString() : null)
                .put("kind", visitor.who().kind().name())
                .put("roles", roles)));
    }

    private void signIn(ApiRequest request) {
        JsonObject body = request.json(SIGN_IN_FIELDS);
        String name = BodyFields.text(body, "user");
        String password = BodyFields.text(body, "password");
        loop.serving();
        if (loop.rights(loop.latest()).isOpen()) {
            throw Problem.conflict(
                    "authentication is disabled because no user exists; create the first user with 'latchkey users add"
                            + " NAME --role admin'");
        }
        String address = request.visitor().address();
        String secret = TokenText.secret(loop.passwords().random());
        request.answer(credentials
                .password(name, password, address)
                .compose(proof -> new AccessWriter(loop.view())
                        .perform(request.visitor().provenance().by(name), change -> {
                            change.require(proof);
                            User user = change.rights().user(name);
                            if (user == null) {
                                throw AccessRefusal.conflict("the user has been removed");
                            }
                            change.put(secret, SignInSession.of(user, loop.wallClockMs() + SESSION_MS));
                        }))
                .map(tree -> {
                    request.context().response().addCookie(cookie(loop, request, secret, SESSION_MS));
                    return Reply.ok(new JsonObject().put("name", name));
                }));
    }

    /** A cookie that scripts can't read and other sites can't use. If it was got by TLS, it is never sent without. */
    static Cookie cookie(HttpLoop loop, ApiRequest request, String secret, long lifeMs) {
        return Cookie.cookie(Credentials.COOKIE, secret)
                .setPath("/")
                .setHttpOnly(true)
                .setSecure(loop.config().proxies().encrypted(request.context().request()))
                .setSameSite(CookieSameSite.STRICT)
                .setMaxAge(TimeUnit.MILLISECONDS.toSeconds(lifeMs));
    }

    private void signOut(ApiRequest request) {
        Cookie cookie = request.context().request().getCookie(Credentials.COOKIE);
        if (cookie == null) {
            request.answer(Reply.noContent());
            return;
        }
        loop.serving();
        request.answer(new AccessWriter(loop.view())
                .perform(request.visitor().provenance(), change -> change.removeSession(cookie.getValue()))
                .map(tree -> {
                    request.context().response().addCookie(cookie(loop, request, "", 0));
                    return Reply.noContent();
                }));
    }

    /** Tells a wrong old password apart from a session that has ended. */
    private static Future<Proof> wrongOldPassword(Throwable why) {
        boolean wrong = why instanceof Problem refusal && refusal.status() == 401;
        return Future.failedFuture(
                wrong ? Problem.wrongPassword("the current password is incorrect; the password was not changed") : why);
    }

    /** @param old proved by the old password, which somebody may have changed since */
    private record Renewal(Proof old, String hash) {}

    /** Changes the password. All that began with the old one ends, but tokens of applications. */
    private void changePassword(ApiRequest request) {
        Visitor visitor = request.visitor();
        if (visitor.who().kind() != Identity.Kind.USER) {
            throw Problem.conflict("only a signed-in user can change a password");
        }
        JsonObject body = request.json(PASSWORD_FIELDS);
        String old = BodyFields.text(body, "old");
        String fresh = BodyFields.text(body, "new");
        if (!PasswordHash.isPassword(fresh)) {
            throw Problem.badRequest(PasswordHash.PASSWORD);
        }
        loop.serving();
        String name = visitor.who().name();
        request.answer(credentials
                .password(name, old, visitor.address())
                .recover(SignInRoutes::wrongOldPassword)
                .compose(proof -> loop.passwords().make(fresh).map(hash -> new Renewal(proof, hash)))
                .compose(renewal -> new AccessWriter(loop.view()).perform(visitor.provenance(), change -> {
                    change.require(renewal.old());
                    User user = change.rights().user(name);
                    if (user == null) {
                        throw AccessRefusal.conflict("the user has been removed");
                    }
                    String secret = user.saslSecret() == null ? null : SaslDigest.secret(name, fresh);
                    change.put(user.withPassword(renewal.hash(), secret));
                }))
                .map(tree -> Reply.noContent()));
    }
}
