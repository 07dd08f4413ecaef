package io.latchkey.compat.nacos;

import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.Credentials;
import io.latchkey.server.http.support.HttpLoop;
import io.latchkey.server.http.support.Problem;
import io.latchkey.server.http.support.Visitor;
import io.latchkey.server.security.account.AccessRefusal;
import io.latchkey.server.security.account.AccessWriter;
import io.latchkey.server.security.authz.AccessRights;
import io.latchkey.server.security.authz.AccessTree;
import io.latchkey.server.security.authz.Proof;
import io.latchkey.server.security.authz.Provenance;
import io.latchkey.server.security.authz.SignInSession;
import io.latchkey.server.security.authz.TokenText;
import io.latchkey.server.security.authz.User;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Who sends a request of Nacos' clients: by the text that the sign-in has given, or by name and password. */
final class NacosSignIn {
    /** After this time a client signs in again. */
    static final long TOKEN_SECONDS = TimeUnit.HOURS.toSeconds(5);

    /** Longer, since clients are late. */
    private static final long SESSION_MS = TimeUnit.HOURS.toMillis(6);

    private final HttpLoop loop;
    private final Credentials credentials;
    private final AccessTree access = new AccessTree();
    private final AccessWriter writer;

    NacosSignIn(HttpLoop loop) {
        this.loop = loop;
        this.credentials = new Credentials(loop);
        this.writer = new AccessWriter(loop.view());
    }

    /** Who sends a request by HTTP. Fails as {@link #visitor(Visitor, String, DataTree)}. */
    Future<Visitor> visitor(ApiRequest request, DataTree tree) {
        return visitor(
                request.visitor(),
                NacosRoom.parameter(request, "accessToken"),
                request.query("username"),
                request.query("password"),
                tree);
    }

    /**
     * Fails with 403 if nobody has signed in, at which the client signs in again.
     *
     * @param visitor as the connection shows it
     * @param token   that the sign-in has given; empty for none
     */
    Future<Visitor> visitor(Visitor visitor, String token, DataTree tree) {
        return visitor(visitor, token, null, null, tree);
    }

    private Future<Visitor> visitor(
            Visitor visitor, String token, @Nullable String name, @Nullable String password, DataTree tree) {
        AccessRights rights = access.of(tree);
        if (rights.isOpen() || visitor.isSignedIn()) {
            return Future.succeededFuture(visitor);
        }
        Future<@Nullable Proof> proof;
        if (!token.isEmpty()) {
            TokenText text = TokenText.parse(token);
            proof = Future.succeededFuture(
                    text == null ? AccessTree.session(tree, token, rights) : rights.proof(text, loop.wallClockMs()));
        } else if (name != null && password != null) {
            proof = credentials.password(name, password, visitor.address()).map(known -> known);
        } else {
            proof = Future.succeededFuture(null);
        }
        return proof.map(known -> {
            if (known == null) {
                throw Problem.notAllowed(
                        "authentication required: use a user name and password, or an access token as the password");
            }
            return visitor.with(credentials.used(known), rights);
        });
    }

    /**
     * What the client sends from now on.
     *
     * @param password of the user; or the text of a token, which then stands for itself
     */
    Future<String> signIn(String name, String password, Provenance by) {
        loop.serving();
        AccessRights rights = access.of(loop.latest());
        TokenText token = TokenText.parse(password);
        if (rights.isOpen()) {
            return Future.succeededFuture("open");
        } else if (token != null) {
            return Future.succeededFuture(token.text());
        }
        String secret = TokenText.secret(loop.passwords().random());
        return credentials
                .password(name, password, by.address())
                .compose(proof -> writer.perform(by.by(name), change -> {
                    change.require(proof);
                    User user = change.rights().user(name);
                    if (user == null) {
                        throw AccessRefusal.conflict("the user has been removed");
                    }
                    SignInSession session = SignInSession.of(user, loop.wallClockMs() + SESSION_MS);
                    change.put(
                            secret,
                            new SignInSession(session.user(), session.passwordMark(), session.untilMs(), false));
                }))
                .map(tree -> secret);
    }
}
