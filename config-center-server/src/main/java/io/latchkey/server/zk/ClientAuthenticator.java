package io.latchkey.server.zk;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authn.SaslDigest;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.security.authz.User;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Id;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Finds out as which user or token a client of the client port signs in. Loop only. */
final class ClientAuthenticator {
    /**
     * The scheme by which our own client sends a token, or a name and a password. It is told whether that was right.
     */
    static final String SCHEME = "latchkey";

    /** Of ids that were proved by SASL, in ACLs. */
    static final String SASL = "sasl";

    private static final String DIGEST = "digest";

    private final ZkLoop loop;
    private final String address;

    ClientAuthenticator(ZkLoop loop, String address) {
        this.loop = loop;
        this.address = address;
    }

    /** Whether the credentials may belong to a user or a token. Otherwise they are only a name that nobody checks. */
    boolean concerns(ClientRequest.Auth auth) {
        return auth.scheme().equals(SCHEME)
                || (auth.scheme().equals(DIGEST) && !loop.rights().isOpen() && loop.server.signIn.passwords() != null);
    }

    /**
     * Null if no user or token has these credentials. Fails if this can't be found out now; then the client has to try
     * again.
     */
    Future<@Nullable Authentication> identify(ClientRequest.Auth auth) {
        String text = new String(auth.credentials(), StandardCharsets.UTF_8);
        int colon = text.indexOf(':');
        return colon < 0 ? token(text) : password(text.substring(0, colon), text.substring(colon + 1));
    }

    /** A random text for this sign-in only. */
    String nonce() {
        PasswordChecker checker = loop.server.signIn.passwords();
        return TokenFormat.secret(checker == null ? new SecureRandom() : checker.random());
    }

    /** The user or token; {@code sasl:NAME} for who has signed in by SASL and is no user; empty for nobody. */
    static String nameOf(Caller caller) {
        Identity who = ClientPortAuthorizer.identity(caller);
        Id bySasl = bySasl(caller);
        return !who.equals(Identity.NOBODY) ? who.toString() : bySasl == null ? "" : SASL + ":" + bySasl.id();
    }

    /** Whether {@link #nameOf} has a name; each request may ask. */
    static boolean hasSignedIn(Caller caller) {
        return !ClientPortAuthorizer.identity(caller).equals(Identity.NOBODY) || bySasl(caller) != null;
    }

    /** The same client, after it has signed in by SASL under this name. */
    static Caller named(Caller caller, String name) {
        List<Id> ids = new ArrayList<>(caller.ids());
        ids.add(new Id(SASL, name));
        return new Caller(ids, caller.trusted());
    }

    private static @Nullable Id bySasl(Caller caller) {
        for (Id id : caller.ids()) {
            if (id.scheme().equals(SASL)) {
                return id;
            }
        }
        return null;
    }

    /** Whether anybody can sign in by SASL. */
    boolean hasSasl() {
        return !loop.rights().isOpen() || !loop.server.signIn.sasl().isEmpty();
    }

    /** Null if nobody of this name signs in by SASL. A user who is disabled doesn't come in by another list either. */
    private @Nullable String saslSecret(AccessPolicy rights, String name) {
        User user = rights.user(name);
        if (user != null && user.disabled()) {
            return null;
        }
        String own = user == null ? null : user.saslSecret();
        return own != null ? own : loop.server.signIn.sasl().secret(name);
    }

    /**
     * Checks a client's response by SASL. Wrong ones are slowed down as wrong passwords are.
     *
     * @return null if it is wrong. Fails if this can't be found out now; then the client has to try again.
     */
    Future<@Nullable BySasl> identify(SaslDigest begun, byte[] response) {
        String name = SaslDigest.user(response);
        AtomicReference<SaslDigest.@Nullable Signed> signed = new AtomicReference<>();
        PasswordChecker.Comparison comparison = rights -> {
            signed.set(begun.check(response, user -> saslSecret(rights, user)));
            return Future.succeededFuture(signed.get() != null);
        };
        PasswordChecker checker = loop.server.signIn.passwords();
        return checker == null
                ? Future.succeededFuture()
                : checker.judge(attempt(name), loop.rights(), this::newest, comparison)
                        .map(result -> {
                            User user = user(result);
                            SaslDigest.Signed proved = signed.get();
                            return proved == null
                                    ? null
                                    : new BySasl(
                                            proved,
                                            user == null || user.saslSecret() == null
                                                    ? null
                                                    : Authentication.password(user));
                        });
    }

    /** @param proof of a user; null for somebody who is no user, and has no roles */
    record BySasl(SaslDigest.Signed signed, @Nullable Authentication proof) {}

    private Future<@Nullable Authentication> token(String text) {
        TokenFormat token = TokenFormat.parse(text.strip());
        if (token == null) {
            return Future.succeededFuture();
        }
        Authentication here = loop.rights().proof(token, WallClock.nowMs());
        // this server may lag behind the one that has made the token
        return here != null
                ? Future.succeededFuture(here)
                : loop.view().sync().map(tree -> loop.rights().proof(token, WallClock.nowMs()));
    }

    private Future<@Nullable Authentication> password(String name, String password) {
        PasswordChecker checker = loop.server.signIn.passwords();
        return checker == null
                ? Future.succeededFuture()
                : checker.check(attempt(name), password, loop.rights(), this::newest)
                        .map(result -> {
                            User user = user(result);
                            return user == null ? null : Authentication.password(user);
                        });
    }

    private PasswordChecker.Attempt attempt(String name) {
        return new PasswordChecker.Attempt(name, address, RequestAttribution.CLIENT_PORT, WallClock.nowMs());
    }

    private Future<AccessPolicy> newest() {
        return loop.view().sync().map(tree -> loop.rights());
    }

    /** Null if the password is wrong, or if it is that of nobody here. */
    private static @Nullable User user(PasswordChecker.Result result) {
        return switch (result.outcome()) {
            case RIGHT, WRONG -> result.user();
            case TOO_MANY, BUSY -> throw new IllegalStateException("too many concurrent authentication attempts");
        };
    }
}
