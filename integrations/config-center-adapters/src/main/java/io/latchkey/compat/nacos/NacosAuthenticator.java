package io.latchkey.compat.nacos;

import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.HttpAuthenticator;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.security.account.AccessChangeException;
import io.latchkey.server.security.account.AccessWriter;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.LoginSession;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.security.authz.User;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Authenticates Nacos clients, by the access token from their login or by name and password. */
final class NacosAuthenticator {
    /** The time after which a client logs in again. */
    static final long TOKEN_SECONDS = TimeUnit.HOURS.toSeconds(5);

    /** Longer, because clients renew late. */
    private static final long SESSION_MS = TimeUnit.HOURS.toMillis(6);

    private final HttpLoopContext loop;
    private final HttpAuthenticator credentials;
    private final AccessStore access = new AccessStore();
    private final AccessWriter writer;

    NacosAuthenticator(HttpLoopContext loop) {
        this.loop = loop;
        this.credentials = new HttpAuthenticator(loop);
        this.writer = loop.accessWriter();
    }

    /** Authenticates an HTTP request. Fails like {@link #authenticate(AuthenticatedCaller, String, DataTree)}. */
    Future<AuthenticatedCaller> authenticate(ApiRequest request, DataTree tree) {
        return authenticate(
                        request.caller(),
                        NacosAdapter.parameter(request, "accessToken"),
                        request.query("username"),
                        request.query("password"),
                        tree)
                .map(caller -> request.authenticatedAs(caller.authentication(), caller.policy()));
    }

    /**
     * Fails with 403 if the client is unauthenticated, which makes it log in again.
     *
     * @param caller the caller as identified by the connection
     * @param token the access token from the login, or empty
     */
    Future<AuthenticatedCaller> authenticate(AuthenticatedCaller caller, String token, DataTree tree) {
        return authenticate(caller, token, null, null, tree);
    }

    private Future<AuthenticatedCaller> authenticate(
            AuthenticatedCaller caller, String token, @Nullable String name, @Nullable String password, DataTree tree) {
        AccessPolicy policy = access.of(tree);
        if (policy.isOpen() || caller.isAuthenticated()) {
            return Future.succeededFuture(caller.with(policy)); // The request may have waited for a leader.
        }
        Future<@Nullable Authentication> authentication;
        if (!token.isEmpty()) {
            TokenFormat text = TokenFormat.parse(token);
            authentication = Future.succeededFuture(
                    text == null
                            ? AccessStore.authenticateSession(tree, token, policy)
                            : loop.passwords()
                                    .tokenRejections()
                                    .authenticate(policy, text, caller.address(), loop.wallClockMs()));
        } else if (name != null && password != null) {
            authentication =
                    credentials.password(name, password, caller.address()).map(known -> known);
        } else {
            authentication = Future.succeededFuture(null);
        }
        return authentication.map(known -> {
            if (known == null) {
                throw ProblemException.notAllowed(
                        "authentication required: use a user name and password, or an access token as the password");
            }
            return caller.with(credentials.recordUse(known), policy);
        });
    }

    /**
     * Returns the access token for the client's later requests.
     *
     * @param password the user's password, or a Latchkey token, which is returned as is
     */
    Future<String> logIn(String name, String password, RequestAttribution by) {
        loop.requireServing();
        AccessPolicy policy = access.of(loop.latest());
        TokenFormat token = TokenFormat.parse(password);
        if (policy.isOpen()) {
            return Future.succeededFuture("open");
        } else if (token != null) {
            return Future.succeededFuture(token.text());
        }
        String secret = TokenFormat.generateSecret(loop.passwords().random());
        return credentials
                .password(name, password, by.address())
                .compose(authentication -> writer.perform(by.withIdentity(name), change -> {
                    change.requireValidCredential(authentication);
                    User user = change.policy().user(name);
                    if (user == null) {
                        throw AccessChangeException.conflict("the user has been removed");
                    }
                    LoginSession session = LoginSession.of(user, loop.wallClockMs() + SESSION_MS);
                    change.put(
                            secret, new LoginSession(session.user(), session.passwordMark(), session.untilMs(), false));
                }))
                .map(tree -> secret);
    }
}
