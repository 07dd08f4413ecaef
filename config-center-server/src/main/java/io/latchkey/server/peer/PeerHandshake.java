package io.latchkey.server.peer;

import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** The handshake rules for both sides, and the resulting keys. */
record PeerHandshake(PeerConfig config, SecureRandom random) {
    HandshakeMessage.Hello hello(int to) {
        return new HandshakeMessage.Hello(
                ProtocolVersions.SUPPORTED,
                config.self(),
                to,
                config.credentials().secret() != null,
                nonce(),
                config.credentials().cluster());
    }

    /**
     * Checks whether the sender of a {@code hello} may establish a link.
     *
     * @param known whether this server knows the dialer's ID; an unknown dialer, such as a joining server, must
     *     authenticate
     * @return null if the hello is acceptable
     */
    @Nullable
    Rejection check(HandshakeMessage.Hello hello, boolean known) {
        if (hello.versions().newestInCommonWith(ProtocolVersions.SUPPORTED) == 0) {
            return new Rejection(RejectReason.VERSION, hello.versions().describeMismatch());
        }
        String cluster = config.credentials().cluster();
        if (!hello.cluster().equals(cluster)) {
            return new Rejection(
                    RejectReason.CLUSTER,
                    "cluster name mismatch: peers.cluster is \"" + hello.cluster() + "\" on the peer and \"" + cluster
                            + "\" on this server");
        }
        return hello.secret() == (config.credentials().secret() != null)
                ? checkIds(hello, known)
                : secretMismatch(hello);
    }

    private static Rejection secretMismatch(HandshakeMessage.Hello hello) {
        return new Rejection(
                RejectReason.SECRET,
                hello.secret()
                        ? "the peer has a shared secret, but peers.secret is not set on this server"
                        : "the peer has no shared secret, but peers.secret is set on this server");
    }

    private @Nullable Rejection checkIds(HandshakeMessage.Hello hello, boolean known) {
        if (hello.to() != config.self()) {
            return new Rejection(
                    RejectReason.IDS,
                    "the peer expects server " + hello.to() + ", but this is server " + config.self());
        }
        if (hello.from() < 1 || hello.from() > EnsembleConfig.SERVERS_MAX || hello.from() == config.self()) {
            return new Rejection(
                    RejectReason.IDS,
                    "the peer claims to be server " + hello.from() + "; this is server " + config.self());
        }
        if (!known && !config.credentials().authenticates()) {
            return new Rejection(
                    RejectReason.IDS,
                    "the peer claims to be server " + hello.from()
                            + ", which is not a member; new servers can join only with peers.secret or TLS");
        }
        return null;
    }

    HandshakeMessage.Rejected rejectionError(Rejection rejection) {
        return new HandshakeMessage.Rejected(rejection.reason(), ProtocolVersions.SUPPORTED);
    }

    /** @param hello a hello that passed {@link #check} */
    HandshakeMessage.Welcome welcome(HandshakeMessage.Hello hello) {
        int version = hello.versions().newestInCommonWith(ProtocolVersions.SUPPORTED);
        HandshakeMessage.Welcome bare =
                new HandshakeMessage.Welcome(version, config.self(), hello.from(), nonce(), PeerSecret.NO_PROOF);
        return bare.withProof(secret(hello, bare).acceptorProof());
    }

    /**
     * @throws ProtocolException if the response does not allow the handshake to continue; the message gives the reason
     */
    HandshakeMessage.Welcome verifyWelcome(HandshakeMessage.Hello hello, HandshakeMessage response)
            throws ProtocolException {
        if (response instanceof HandshakeMessage.Rejected refused) {
            throw new ProtocolException("the peer rejected this server: " + refused.reason().advice);
        }
        if (!(response instanceof HandshakeMessage.Welcome welcome)) {
            throw new ProtocolException("unexpected handshake response");
        }
        if (!hello.versions().contains(welcome.version())) {
            throw new ProtocolException(
                    "the peer chose protocol version " + welcome.version() + ", which was not offered");
        }
        if (welcome.from() != hello.to() || welcome.to() != hello.from()) {
            throw new ProtocolException(
                    "the peer claims to be server " + welcome.from() + " and expects server " + welcome.to());
        }
        if (!proves(secret(hello, welcome), welcome)) {
            throw new ProtocolException("authentication failed: peers.secret differs");
        }
        return welcome;
    }

    PeerSecret secret(HandshakeMessage.Hello hello, HandshakeMessage.Welcome welcome) {
        return new PeerSecret(config.credentials().secret(), hello, welcome);
    }

    static boolean proves(PeerSecret secret, HandshakeMessage.Welcome welcome) {
        return PeerSecret.constantTimeEquals(secret.acceptorProof(), welcome.proof());
    }

    private byte[] nonce() {
        byte[] nonce = new byte[HandshakeMessage.NONCE_BYTES];
        random.nextBytes(nonce);
        return nonce;
    }

    /** @param detail the message for the local log */
    record Rejection(RejectReason reason, String detail) {}

    /** The MACs of a link, from one side's perspective. */
    record LinkParameters(FrameMac in, FrameMac out) {}
}
