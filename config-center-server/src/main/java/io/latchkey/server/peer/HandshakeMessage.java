package io.latchkey.server.peer;

/**
 * The messages that establish a link. The dialer sends {@link Hello}, the acceptor responds with {@link Welcome} or
 * {@link Rejected}, and the dialer finishes with {@link Ready}.
 */
sealed interface HandshakeMessage {
    int NONCE_BYTES = 32;

    /**
     * @param to the server ID that the dialer expects
     * @param secret whether the dialer has a shared secret
     * @param cluster the dialer's cluster name
     */
    record Hello(ProtocolVersions versions, int from, int to, boolean secret, byte[] nonce, String cluster)
            implements HandshakeMessage {}

    /**
     * @param version the protocol version for the rest of the connection
     * @param proof proves that the acceptor knows the secret; empty if there is none
     */
    record Welcome(int version, int from, int to, byte[] nonce, byte[] proof) implements HandshakeMessage {
        Welcome withProof(byte[] proof) {
            return new Welcome(version, from, to, nonce, proof);
        }
    }

    /** @param versions the versions that the rejecting server supports */
    record Rejected(RejectReason reason, ProtocolVersions versions) implements HandshakeMessage {}

    /** @param proof proves that the dialer knows the secret; empty if there is none */
    record Ready(byte[] proof) implements HandshakeMessage {}
}
