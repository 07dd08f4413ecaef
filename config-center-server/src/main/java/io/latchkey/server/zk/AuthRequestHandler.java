package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.security.authn.SaslDigest;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.User;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Id;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handles the requests by which a client signs in, and knows who it is. One for each connection, on its loop. */
final class AuthRequestHandler {
    private static final String WHAT = "the credentials";
    private static final int ID_BYTES = 100;
    private static final int FREE_ID_BYTES = 1 << 10;

    private final ZkConnection connection;
    private final ZkLoop loop;
    private final ReplyStream replies;
    private final RequestSequencer order;
    private final @Nullable ClientCertificate certificate;
    private volatile Caller caller; // other threads read it for figures
    /** From the last sign-in; null if the client has not signed in. */
    private @Nullable Authentication proof;
    /** Sent to the client that has begun to sign in by SASL. */
    private @Nullable SaslDigest challenge;

    private long chargedBytes;

    /** @param certificate of the client; null if it has shown none */
    AuthRequestHandler(
            ZkConnection connection,
            ZkLoop loop,
            ReplyStream replies,
            RequestSequencer order,
            @Nullable ClientCertificate certificate) {
        this.connection = connection;
        this.loop = loop;
        this.replies = replies;
        this.order = order;
        this.certificate = certificate;
        this.caller = Authenticator.stranger(
                connection.address, certificate == null ? null : certificate.subject(), loop.server.config);
    }

    /** The client has a session now, so its certificate counts. */
    void begin() {
        User user = certificate == null ? null : loop.rights().named(certificate.users());
        if (user != null) {
            caller = signedIn(caller, Authentication.certificate(user));
        }
    }

    /** Any thread. */
    Caller caller() {
        return caller;
    }

    /** By which the client has signed in; null if it has not. */
    @Nullable
    Authentication proof() {
        return proof;
    }

    /** Why the client's sign-in no longer counts; null if it still counts, or if the client has not signed in. */
    @Nullable
    String whyInvalid(AccessPolicy rights) {
        return proof == null ? null : proof.whyInvalid(loop.view().tree(), rights);
    }

    /** Whether the client has to sign in before it may ask that. */
    boolean mustComeBefore(ClientRequest request) {
        return loop.server.signIn.required()
                && !(request instanceof ClientRequest.Ping || request instanceof ClientRequest.CloseSession)
                && !ClientAuthenticator.hasSignedIn(caller);
    }

    private ClientAuthenticator signingIn() {
        return new ClientAuthenticator(loop, connection.address);
    }

    /** A new sign-in replaces the one before. */
    private Caller signedIn(Caller named, Authentication by) {
        proof = by;
        loop.used(by);
        return ClientPortAuthorizer.signedIn(named, by.who());
    }

    // ---- by an auth request

    void take(int xid, ClientRequest.Auth auth) {
        ClientAuthenticator signingIn = signingIn();
        boolean counts = signingIn.concerns(auth);
        String superUser =
                counts || loop.server.signIn.required() ? Authenticator.superUser(auth, loop.server.config) : null;
        if (superUser != null) { // the server's settings know this password, so no user needs to have that name
            Caller proved = proved(auth);
            answer(xid, auth, proved == null ? null : ClientPortAuthorizer.signedIn(proved, Identity.user(superUser)));
        } else if (counts) {
            order.check(WHAT, signingIn.identify(auth), who -> answer(xid, auth, signedIn(auth, who)));
        } else {
            answer(xid, auth, proved(auth));
        }
    }

    private @Nullable Caller proved(ClientRequest.Auth auth) {
        return Authenticator.prove(caller, auth, connection.address, loop.server.config);
    }

    /**
     * The caller after signing in; null if the client must be turned away. ZooKeeper's clients are not told that a
     * digest was wrong: they only notice what they may not do.
     */
    private @Nullable Caller signedIn(ClientRequest.Auth auth, @Nullable Authentication who) {
        boolean own = auth.scheme().equals(ClientAuthenticator.SCHEME);
        if (who == null && (own ? !loop.rights().isOpen() : loop.server.signIn.required())) {
            return null;
        }
        Caller named = own ? caller : proved(auth);
        return named == null || who == null ? named : signedIn(named, who);
    }

    /** Charges the IDs that a client adds beyond the usual few. Returns false if they do not fit. */
    private boolean tryCharge(Caller now) {
        long bytes = now.ids().stream()
                .mapToLong(id -> ID_BYTES + 2L * id.id().length())
                .sum();
        long more = bytes - FREE_ID_BYTES - chargedBytes;
        if (more > 0 && !loop.memory.ledger.watches.tryCharge(more)) {
            return false;
        }
        chargedBytes += Math.max(0, more);
        return true;
    }

    void release() {
        loop.memory.ledger.watches.release(chargedBytes);
        chargedBytes = 0;
    }

    private void answer(int xid, ClientRequest.Auth auth, @Nullable Caller proved) {
        Caller now = proved != null && tryCharge(proved) ? proved : null;
        ErrorCode err = now == null ? ErrorCode.AUTH_FAILED : ErrorCode.OK;
        replies.answer(xid, 0, err);
        if (now == null) {
            connection.closeAfterReplies("authentication with scheme " + auth.scheme() + " failed");
        } else {
            caller = now;
            loop.signedIn();
        }
    }

    // ---- by SASL

    /** The first step gets a challenge, the second one answers it. */
    void take(int xid, ClientRequest.Sasl request) {
        ClientAuthenticator signingIn = signingIn();
        byte[] token = request.token();
        SaslDigest before = challenge;
        if (!signingIn.hasSasl()) {
            refuse(
                    xid,
                    "SASL authentication failed: no SASL users are configured; set client.jaasFile or create a user with"
                            + " \"sasl\": true");
        } else if (before == null || token == null || token.length == 0) {
            SaslDigest fresh = new SaslDigest(signingIn.nonce());
            challenge = fresh;
            replies.answer(0, out -> out.sasl(xid, ErrorCode.OK, fresh.challenge()));
        } else {
            challenge = null;
            Future<ClientAuthenticator.@Nullable BySasl> checked = signingIn.identify(before, token);
            order.check(WHAT, checked, who -> answer(xid, who));
        }
    }

    private void answer(int xid, ClientAuthenticator.@Nullable BySasl who) {
        if (who == null) {
            refuse(xid, "SASL authentication failed");
            return;
        }
        Caller named = ClientAuthenticator.named(caller, who.signed().user());
        caller = who.proof() == null ? named : signedIn(named, who.proof()); // who is no user has no roles
        loop.signedIn();
        replies.answer(0, out -> out.sasl(xid, ErrorCode.OK, who.signed().proof()));
    }

    /**
     * With an error and no token: Java's client looks at the token alone, and gives up if there is none; others look at
     * the error alone, and would ask again for ever.
     */
    private void refuse(int xid, String why) {
        replies.answer(0, out -> out.sasl(xid, ErrorCode.AUTH_FAILED, null));
        connection.closeAfterReplies(why);
    }

    /** What a client proves by an auth request: schemes {@code digest} and {@code ip}. */
    private static final class Authenticator {
        /** Longer than any sensible user name and password, and short enough to hash on the event loop. */
        private static final int CREDENTIAL_BYTES_MAX = 16 << 10;

        private static final String IP = "ip";
        private static final String DIGEST = "digest";
        private static final String X509 = "x509";
        /** The id of the super user in its own caller. */
        private static final Id SUPER = new Id("super", "");

        private Authenticator() {}

        /** A connection that has proved only its address and, if it has shown a certificate, the name in it. */
        static Caller stranger(String address, @Nullable String subject, ZkConfig config) {
            Id place = new Id(IP, address);
            return new Caller(
                    subject == null ? List.of(place) : List.of(place, new Id(X509, subject)),
                    config.rules().skipAcl());
        }

        /**
         * @param address of the client; this is its id for the scheme {@code ip}, whatever the client sends
         * @param config says how many ids a caller may prove, and who is the super user
         * @return the caller with one more id, or null if nothing was proved
         */
        static @Nullable Caller prove(Caller caller, ClientRequest.Auth auth, String address, ZkConfig config) {
            Id id = switch (auth.scheme()) {
                case IP -> new Id(IP, address);
                case DIGEST -> digest(auth.credentials());
                default -> null;
            };
            if (id == null) {
                return null;
            }
            if (caller.ids().contains(id)) {
                return caller;
            }
            if (caller.ids().size() >= config.limits().authIdsMax()) {
                return null;
            }
            List<Id> ids = new ArrayList<>(caller.ids());
            boolean isSuper = isSuper(id, config.superDigest());
            if (isSuper) {
                ids.add(SUPER);
            }
            ids.add(id);
            return new Caller(List.copyOf(ids), caller.trusted() || isSuper);
        }

        /** The name of the super user if these are his credentials; null if they are somebody else's. */
        static @Nullable String superUser(ClientRequest.Auth auth, ZkConfig config) {
            Id id = auth.scheme().equals(DIGEST) ? digest(auth.credentials()) : null;
            return id != null && isSuper(id, config.superDigest())
                    ? id.id().substring(0, id.id().indexOf(':'))
                    : null;
        }

        /** Whether this is the super user, to whom no ACL applies. */
        private static boolean isSuper(Id id, @Nullable String superDigest) {
            return superDigest != null
                    && id.scheme().equals(DIGEST)
                    && MessageDigest.isEqual(
                            id.id().getBytes(StandardCharsets.UTF_8), superDigest.getBytes(StandardCharsets.UTF_8));
        }

        /** The id {@code user:base64(sha1(user:password))}, in the form that ACLs of this scheme have. */
        private static @Nullable Id digest(byte[] credentials) {
            if (credentials.length > CREDENTIAL_BYTES_MAX) {
                return null;
            }
            String text = new String(credentials, StandardCharsets.UTF_8);
            int colon = text.indexOf(':');
            String user = colon < 0 ? text : text.substring(0, colon);
            byte[] hash = sha1().digest(text.getBytes(StandardCharsets.UTF_8));
            return new Id(DIGEST, user + ":" + Base64.getEncoder().encodeToString(hash));
        }

        private static MessageDigest sha1() {
            try {
                return MessageDigest.getInstance("SHA-1");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException("SHA-1 is not available", e);
            }
        }
    }
}
