package io.latchkey.server.http.support;

import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.security.account.LoginActivityTracker;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.RequestOrigin;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.security.authz.User;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates a request by token, name and password, admin key, session cookie or client certificate. Confined to the
 * event loop.
 */
public final class HttpAuthenticator {
    /** The session cookie of a browser sign-in. */
    public static final String COOKIE = "latchkey-session";

    /** The header that marks a page's background requests, which do not reset the session's idle timeout. */
    private static final String UNATTENDED = "Latchkey-Unattended";

    private static final String BEARER = "Bearer ";
    private static final String BASIC = "Basic ";

    private final HttpLoopContext loop;
    private final UnaryOperator<DataTree> newest;
    private final boolean loopback;
    private final LoginActivityTracker use;

    public HttpAuthenticator(HttpLoopContext loop) {
        this(loop, UnaryOperator.identity());
    }

    /** @param newest see {@link io.latchkey.server.security.account.JournaledAccess#newest} */
    HttpAuthenticator(HttpLoopContext loop, UnaryOperator<DataTree> newest) {
        this.loop = loop;
        this.newest = newest;
        this.loopback = PeerAddress.isLoopback(loop.config().address());
        this.use =
                new LoginActivityTracker(loop.view(), loop.config().lifetimes().signInIdleMs());
    }

    /** Returns the policy in this event loop's current tree. */
    AccessPolicy policy() {
        return loop.policy(newest.apply(loop.latest()));
    }

    /** Returns whether authentication is disabled, which it never is on an address that other hosts can reach. */
    boolean isOpen() {
        return loopback && policy().isOpen();
    }

    /** Authenticates a request. Fails with {@link ProblemException} if its credentials are invalid. */
    Future<Authentication> authenticate(HttpServerRequest request) {
        String sent = request.getHeader("Authorization");
        if (isOpen()) {
            return Future.succeededFuture(Authentication.of(Identity.ANYBODY));
        } else if (startsWith(sent, BEARER)) {
            return token(sent.substring(BEARER.length()).strip(), request);
        } else if (startsWith(sent, BASIC)) {
            return password(sent.substring(BASIC.length()).strip(), request);
        }
        Cookie cookie = request.getCookie(COOKIE);
        if (cookie == null) {
            return Future.succeededFuture(certificate(request.connection()));
        }
        boolean attended = !"true".equals(request.getHeader(UNATTENDED));
        return session(cookie.getValue()).map(session -> {
            if (session == null) {
                return certificate(request.connection());
            } else if (attended) {
                use.recordUse(session);
            }
            return session;
        });
    }

    private static boolean startsWith(@Nullable String header, String scheme) {
        return header != null && header.regionMatches(true, 0, scheme, 0, scheme.length());
    }

    private Future<Authentication> token(String text, HttpServerRequest request) {
        AdminKey key = loop.config().adminKey();
        if (key != null && key.matches(text)) {
            return Future.succeededFuture(Authentication.of(Identity.ADMIN_KEY));
        }
        TokenFormat token = TokenFormat.parse(text);
        if (token == null) {
            return rejection(
                    "the credential is neither an access token nor the admin key; use the complete token printed by"
                            + " 'latchkey tokens create'");
        }
        Authentication here = policy().authenticate(token, loop.wallClockMs());
        // This server may lag behind the one that created the token.
        return here != null
                ? Future.succeededFuture(recordUse(here))
                : synced().compose(tree -> {
                    String address = loop.config().proxies().clientAddress(request);
                    Authentication there = loop.passwords()
                            .tokenRejections()
                            .authenticate(loop.policy(tree), token, address, loop.wallClockMs());
                    return there != null
                            ? Future.succeededFuture(recordUse(there))
                            : rejection("access token " + token.id()
                                    + " is unknown, revoked or expired, or its secret was replaced; use the current"
                                    + " secret, or get one with 'latchkey tokens rotate' or 'latchkey tokens create'");
                });
    }

    /** Records the use of the token, and returns the argument. */
    public Authentication recordUse(Authentication authentication) {
        loop.passwords().tokens().recordUse(authentication, loop.wallClockMs());
        return authentication;
    }

    private Future<DataTree> synced() {
        return loop.withTimeout(loop.view().sync());
    }

    private Future<Authentication> password(String encoded, HttpServerRequest request) {
        String text;
        try {
            text = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return rejection("the Authorization: Basic header is not valid Base64");
        }
        int colon = text.indexOf(':');
        return colon < 0
                ? rejection("the Authorization: Basic header must contain user:password")
                : password(
                        text.substring(0, colon),
                        text.substring(colon + 1),
                        loop.config().proxies().clientAddress(request));
    }

    /** Authenticates a user by password. */
    public Future<Authentication> password(String name, String password, String address) {
        PasswordChecker.SignInAttempt by =
                new PasswordChecker.SignInAttempt(name, address, RequestAttribution.HTTP, loop.wallClockMs());
        // This server may lag behind the one that created the user or changed the password.
        return loop.passwords()
                .check(by, password, policy(), () -> synced().map(loop::policy))
                .compose(result -> switch (result.outcome()) {
                    case RIGHT ->
                        Future.succeededFuture(
                                result.user() == null
                                        ? Authentication.of(Identity.NOBODY)
                                        : Authentication.password(result.user()));
                    case WRONG -> rejection("invalid user name or password, or an administrator has disabled the user");
                    case TOO_MANY ->
                        Future.failedFuture(ProblemException.tooManyAttempts(
                                "too many failed sign-in attempts from your IP address; retry in a minute"));
                    case BUSY ->
                        Future.failedFuture(
                                ProblemException.overloaded("too many concurrent sign-in attempts; retry shortly"));
                });
    }

    private Future<@Nullable Authentication> session(String secret) {
        DataTree tree = newest.apply(loop.latest());
        Authentication session = AccessStore.authenticateSession(tree, secret, loop.policy(tree));
        // The session may have just started or ended on another server.
        return session != null
                ? Future.succeededFuture(session)
                : synced().map(synced -> AccessStore.authenticateSession(synced, secret, loop.policy(synced)));
    }

    /**
     * Authenticates a connection by its client certificate, for protocols whose requests have no HTTP credentials.
     */
    public AuthenticatedCaller authenticate(HttpConnection connection, String channel) {
        return new AuthenticatedCaller(
                isOpen() ? Authentication.of(Identity.ANYBODY) : certificate(connection),
                policy(),
                new RequestOrigin(String.valueOf(connection.remoteAddress().hostAddress()), channel, ""),
                loop.view()::tree,
                loop.config().skipAcl());
    }

    /**
     * Returns the user named by the client certificate, or the unauthenticated identity if there is no certificate or
     * no such user.
     */
    private Authentication certificate(HttpConnection connection) {
        ServerTls tls = loop.config().tls();
        User user = tls == null ? null : policy().firstLocalUser(tls.namesOf(connection.sslSession()));
        return user == null ? Authentication.of(Identity.NOBODY) : Authentication.certificate(user);
    }

    private static <T> Future<T> rejection(String reason) {
        return Future.failedFuture(ProblemException.unauthenticated(reason));
    }
}
