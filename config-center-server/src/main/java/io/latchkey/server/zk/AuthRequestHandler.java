package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.common.ClientShares;
import io.latchkey.server.common.MemoryAccount;
import io.latchkey.server.common.Reservation;
import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authn.SaslDigest;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.Identity;
import io.latchkey.server.security.authz.User;
import io.latchkey.server.zk.authn.ClientAuthenticator;
import io.latchkey.server.zk.authn.ClientCertificate;
import io.latchkey.server.zk.codec.ClientRequest;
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

/**
 * Handles a client's authentication requests and tracks its identity. One instance per connection, confined to its
 * event loop.
 */
final class AuthRequestHandler {
    private static final String WHAT = "the credentials";
    private static final String ENSEMBLE = "ensemble";
    private static final int ID_BYTES = 100;
    private static final int FREE_ID_BYTES = 1 << 10;

    private final ZkConnection connection;
    private final ZkLoop loop;
    private final Reservation idMemory;
    private final ReplyStream replies;
    private final RequestSequencer order;
    private final @Nullable ClientCertificate certificate;
    private volatile Caller caller; // Other threads read it for statistics.
    /** The last authentication, or null if the client is unauthenticated. */
    private @Nullable Authentication authentication;
    /** The challenge sent to a client that has started SASL authentication. */
    private @Nullable SaslDigest challenge;

    /** Null while the session is unbound and the client is unauthenticated. */
    private @Nullable SessionCredentials credentials;

    /** The user whose password was accepted unchecked because no users existed; empty for an access token. */
    private @Nullable String uncheckedUser;

    /** The name in digest credentials that belonged to no user. */
    private @Nullable String unknownUser;

    /** The name under which {@link ZkServer#shares} counts the connection, or null before its first request. */
    private @Nullable String share;

    /** @param certificate the client certificate, or null */
    AuthRequestHandler(
            ZkConnection connection,
            ZkLoop loop,
            ReplyStream replies,
            RequestSequencer order,
            @Nullable ClientCertificate certificate) {
        this.connection = connection;
        this.loop = loop;
        this.idMemory = loop.memory.ledger.watches.reserve(0);
        this.replies = replies;
        this.order = order;
        this.certificate = certificate;
        this.caller = SchemeAuthenticator.unauthenticatedCaller(
                connection.address, certificate == null ? null : certificate.subject(), loop.server.config);
    }

    /** Applies the client certificate once the session is established. */
    void begin(long sessionId, boolean readOnly) {
        if (!readOnly && SessionBinding.exists(loop.view().tree(), loop.policy(), sessionId)) {
            credentials = new SessionCredentials(connection, loop, true);
        }
        User user = certificate == null ? null : loop.policy().firstLocalUser(certificate.users());
        if (user != null) {
            caller = authenticatedCaller(caller, Authentication.certificate(user));
        }
    }

    /** Binds the session to the client certificate's user, after the handshake response. */
    void bindCertificate() {
        if (authentication != null) {
            order.check(WHAT, bind(authentication), bound -> {});
        }
    }

    private Future<Void> bind(@Nullable Authentication verified) {
        if (verified == null) {
            return Future.succeededFuture();
        } else if (!tryChargeTo(loop.policy().label(verified.identity()))) {
            return Future.failedFuture("the client port is nearly full");
        } else if (credentials == null) {
            credentials = new SessionCredentials(connection, loop, false);
        }
        return credentials.add(verified);
    }

    /** Counts an unauthenticated client under its address. Returns false if it must be disconnected. */
    boolean admits(ClientRequest request) {
        return share != null
                || SessionCredentials.mayPrecedeOwner(request)
                || loop.policy().isOpen()
                || tryChargeTo(connection.address);
    }

    /** Returns false if the remaining connections are reserved for other credentials. */
    private boolean tryChargeTo(String name) {
        if (name.equals(share) || !connection.isOpen()) {
            return true;
        }
        ClientShares shares = loop.server.shares;
        if (loop.isNearlyFull() && shares.isCause(name) && !mayKeepLocks()) {
            String unused = shares.reject(name, loop.server.alerts());
            return false;
        }
        releaseShare();
        shares.add(name);
        share = name;
        return true;
    }

    /** A lock holder that moves here from another server may use half of the remaining connections. */
    private boolean mayKeepLocks() {
        MemoryAccount clients = loop.server.memory.clients;
        return SessionBinding.clientEphemeralCount(loop.view().tree(), connection.processor.sessionId()) > 0
                && clients.hasReservedCapacity(clients.limit() / 32);
    }

    private void releaseShare() {
        if (share != null) {
            loop.server.shares.remove(share);
            share = null;
        }
    }

    /** Thread-safe. */
    Caller caller() {
        return caller;
    }

    /** See {@link SessionCredentials#isAwaitingOwner}. */
    boolean isAwaitingOwner() {
        return credentials != null && credentials.isAwaitingOwner();
    }

    /**
     * Makes a client present its credentials again if they identified no user, and now apply or are required. It
     * would otherwise remain anonymous for as long as it is connected.
     */
    void recheck(AccessPolicy policy) {
        boolean due = (uncheckedUser != null && (policy.user(uncheckedUser) != null || policy.deniesAnonymous()))
                || (unknownUser != null && policy.user(unknownUser) != null)
                || (certificate != null && policy.firstLocalUser(certificate.users()) != null);
        if (due && authentication == null && connection.isOpen()) {
            connection.closeAfterReplies("authentication has been enabled");
        }
    }

    /** Called when the connection starts to close. */
    void leave() {
        releaseShare();
        if (credentials != null) {
            credentials.release();
        }
    }

    /** Returns whether the client must authenticate before sending this request. */
    boolean requiresAuthentication(ClientRequest request) {
        return (loop.server.signIn.required() || loop.server.signIn.lacksUser(loop.policy()))
                && !(request instanceof ClientRequest.Ping || request instanceof ClientRequest.CloseSession)
                && !ClientAuthenticator.isAuthenticated(caller);
    }

    private ClientAuthenticator authenticator() {
        return new ClientAuthenticator(loop.server.signIn, loop.view(), loop::policy, connection.address);
    }

    /** A new authentication replaces the previous one. */
    private Caller authenticatedCaller(Caller named, Authentication by) {
        authentication = by;
        loop.recordUse(by);
        return ClientPortAuthorizer.withIdentity(named, by.identity());
    }

    // Auth requests.

    void handle(int xid, ClientRequest.Auth auth) {
        AuthSchemes schemes = loop.server.config.rules().schemes();
        if (auth.scheme().equals(ENSEMBLE)) {
            checkEnsemble(xid, auth, schemes);
        } else if (auth.scheme().equals(SchemeAuthenticator.DIGEST) && !schemes.digestEnabled()) {
            logRejection("the digest scheme is disabled (client.digestEnabled)");
            respond(xid, auth, null);
        } else if (auth.credentials().length > SchemeAuthenticator.CREDENTIAL_BYTES_MAX
                && auth.scheme().equals(SchemeAuthenticator.DIGEST)) {
            logRejection("the credentials exceed the credential size limit of "
                    + SchemeAuthenticator.CREDENTIAL_BYTES_MAX + " bytes");
            respond(xid, auth, null);
        } else {
            authenticate(xid, auth);
        }
    }

    /**
     * Checks that the client has reached the cluster that it expects. As in ZooKeeper, a mismatch closes the connection
     * without a response, so that the client tries its other addresses.
     */
    private void checkEnsemble(int xid, ClientRequest.Auth auth, AuthSchemes schemes) {
        if (schemes.acceptsEnsemble(new String(auth.credentials(), StandardCharsets.UTF_8))) {
            replies.respond(xid, 0, ErrorCode.OK);
        } else {
            logRejection("it expects a cluster name that is not in client.ensembleNames");
            connection.close("the client expects another cluster");
        }
    }

    private void logRejection(String reason) {
        loop.logRejection("auth", "Closing the connection of " + connection.address + ": " + reason);
    }

    private void authenticate(int xid, ClientRequest.Auth auth) {
        ClientAuthenticator signingIn = authenticator();
        boolean counts = signingIn.handles(auth);
        if (auth.scheme().equals(SchemeAuthenticator.DIGEST)) {
            String name = userName(auth);
            unknownUser = loop.policy().user(name) == null ? name : null;
        }
        String superUser = counts || loop.server.signIn.required()
                ? SchemeAuthenticator.superUser(auth, loop.server.config)
                : null;
        if (superUser != null) { // The password is in the server's settings, so no user with that name needs to exist.
            Caller proved = proved(auth);
            respond(
                    xid,
                    auth,
                    proved == null ? null : ClientPortAuthorizer.withIdentity(proved, Identity.user(superUser)));
        } else if (counts) {
            Future<@Nullable Authentication> checked = signingIn
                    .authenticate(auth)
                    .compose(authentication -> bind(authentication).map(bound -> authentication));
            order.check(WHAT, checked, authentication -> respond(xid, auth, authenticatedCaller(auth, authentication)));
        } else {
            respond(xid, auth, proved(auth));
        }
    }

    private @Nullable Caller proved(ClientRequest.Auth auth) {
        Caller proved = SchemeAuthenticator.authenticate(caller, auth, connection.address, loop.server.config);
        int idsMax = loop.server.config.limits().authIdsMax();
        if (proved == null && caller.ids().size() >= idsMax) {
            logRejection("it exceeds the identity limit of " + idsMax + " per connection");
        }
        return proved;
    }

    /**
     * Returns the authenticated caller, or null if the client must be rejected. As in ZooKeeper, a wrong digest is not
     * reported; the client only notices denied requests.
     */
    private @Nullable Caller authenticatedCaller(ClientRequest.Auth auth, @Nullable Authentication authentication) {
        boolean own = auth.scheme().equals(ClientAuthenticator.SCHEME);
        if (authentication == null && (own ? !loop.policy().isOpen() : loop.server.signIn.required())) {
            return null;
        }
        if (own) {
            uncheckedUser = authentication != null ? null : userName(auth);
        }
        Caller named = own ? caller : proved(auth);
        return named == null || authentication == null ? named : authenticatedCaller(named, authentication);
    }

    /** Returns an empty string if the credentials contain no name that a user could have. */
    private static String userName(ClientRequest.Auth auth) {
        String text = new String(auth.credentials(), StandardCharsets.UTF_8);
        int colon = text.indexOf(':');
        return text.substring(0, colon > ID_BYTES ? 0 : Math.max(0, colon));
    }

    /** Charges the IDs that a client adds beyond the usual few. Returns false if they do not fit. */
    private boolean tryCharge(Caller now) {
        long bytes = now.ids().stream()
                .mapToLong(id -> ID_BYTES + 2L * id.id().length())
                .sum();
        if (!idMemory.tryResize(Math.max(idMemory.bytes(), bytes - FREE_ID_BYTES))) {
            logRejection("its identities exceed the memory limit for watches; see 'latchkey memory'");
            return false;
        }
        return true;
    }

    void release() {
        idMemory.close();
    }

    private void respond(int xid, ClientRequest.Auth auth, @Nullable Caller proved) {
        Caller now = proved != null && tryCharge(proved) ? proved : null;
        ErrorCode err = now == null ? ErrorCode.AUTH_FAILED : ErrorCode.OK;
        replies.respond(xid, 0, err);
        if (now == null) {
            connection.closeAfterReplies("authentication with scheme " + auth.scheme() + " failed");
        } else {
            caller = now;
            loop.onAuthenticated();
        }
    }

    // SASL.

    /** Responds to the first step with a challenge, and verifies the response in the second. */
    void handle(int xid, ClientRequest.Sasl request) {
        ClientAuthenticator signingIn = authenticator();
        byte[] token = request.token();
        SaslDigest before = challenge;
        if (!signingIn.hasSasl()) {
            reject(
                    xid,
                    "SASL authentication failed: no SASL users are configured; set client.jaasFile or create a user with"
                            + " \"sasl\": true");
        } else if (before == null || token == null || token.length == 0) {
            SaslDigest fresh = new SaslDigest(signingIn.nonce());
            challenge = fresh;
            replies.respond(0, out -> out.sasl(xid, ErrorCode.OK, fresh.challenge()));
        } else {
            challenge = null;
            Future<ClientAuthenticator.@Nullable SaslResult> checked = signingIn
                    .authenticate(before, token)
                    .compose(result -> bind(result == null ? null : result.authentication())
                            .map(bound -> result));
            order.check(WHAT, checked, result -> respond(xid, result));
        }
    }

    private void respond(int xid, ClientAuthenticator.@Nullable SaslResult result) {
        if (result == null) {
            reject(xid, "SASL authentication failed");
            return;
        }
        Caller named = ClientAuthenticator.withSaslName(caller, result.signed().user());
        caller = result.authentication() == null
                ? named
                : authenticatedCaller(
                        named, result.authentication()); // A SASL account that is not a user has no roles.
        loop.onAuthenticated();
        replies.respond(0, out -> out.sasl(xid, ErrorCode.OK, result.signed().proof()));
    }

    /**
     * Sends an error without a token. The Java client checks only the token and gives up without one; other clients
     * check only the error and would otherwise retry indefinitely.
     */
    private void reject(int xid, String reason) {
        replies.respond(0, out -> out.sasl(xid, ErrorCode.AUTH_FAILED, null));
        connection.closeAfterReplies(reason);
    }

    /** Authenticates auth requests of the {@code digest} and {@code ip} schemes. */
    private static final class SchemeAuthenticator {
        /** Longer than any reasonable name and password, and short enough to hash on the event loop. */
        private static final int CREDENTIAL_BYTES_MAX = 16 << 10;

        private static final String IP = "ip";
        private static final String DIGEST = "digest";
        private static final String X509 = "x509";

        private SchemeAuthenticator() {}

        /** Returns a caller identified only by its address and, if it presented a certificate, its subject. */
        static Caller unauthenticatedCaller(String address, @Nullable String subject, ZkConfig config) {
            Id place = new Id(IP, address);
            return new Caller(
                    subject == null ? List.of(place) : List.of(place, new Id(X509, subject)),
                    config.rules().skipAcl());
        }

        /**
         * @param address the client's address, which is its {@code ip} ID regardless of what it sends
         * @param config supplies the maximum number of IDs and the super user
         * @return the caller with an additional ID, or null if authentication failed
         */
        static @Nullable Caller authenticate(Caller caller, ClientRequest.Auth auth, String address, ZkConfig config) {
            Id id = switch (auth.scheme()) {
                case IP -> new Id(IP, address);
                case DIGEST -> digest(auth.credentials(), config);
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
                ids.add(ClientPortAuthorizer.SUPER);
            }
            ids.add(id);
            return new Caller(List.copyOf(ids), caller.trusted() || isSuper);
        }

        /** Returns the super user's name if these are its credentials, otherwise null. */
        static @Nullable String superUser(ClientRequest.Auth auth, ZkConfig config) {
            Id id = auth.scheme().equals(DIGEST) ? digest(auth.credentials(), config) : null;
            return id != null && isSuper(id, config.superDigest())
                    ? id.id().substring(0, id.id().indexOf(':'))
                    : null;
        }

        /** Returns whether this is the super user, who bypasses ACLs. */
        private static boolean isSuper(Id id, @Nullable String superDigest) {
            return superDigest != null
                    && id.scheme().equals(DIGEST)
                    && MessageDigest.isEqual(
                            id.id().getBytes(StandardCharsets.UTF_8), superDigest.getBytes(StandardCharsets.UTF_8));
        }

        /** Returns the ID {@code user:base64(hash(user:password))}, as used by ACLs of this scheme. */
        private static Id digest(byte[] credentials, ZkConfig config) {
            String text = new String(credentials, StandardCharsets.UTF_8);
            int colon = text.indexOf(':');
            String user = colon < 0 ? text : text.substring(0, colon);
            byte[] hash = hashFunction(config.rules().schemes().digestAlgorithm())
                    .digest(text.getBytes(StandardCharsets.UTF_8));
            return new Id(DIGEST, user + ":" + Base64.getEncoder().encodeToString(hash));
        }

        private static MessageDigest hashFunction(String algorithm) {
            try {
                return MessageDigest.getInstance(algorithm);
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(algorithm + " is not available", e);
            }
        }
    }
}
