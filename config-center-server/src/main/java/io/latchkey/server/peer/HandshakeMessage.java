package io.latchkey.server.peer;

/**
 * The messages before a link is up. The dialer says {@link Hello}; the acceptor answers {@link Welcome} or
 * {@link Refused}; the dialer ends with {@link Ready}, and the link is up.
 */
sealed interface HandshakeMessage {
    int NONCE_BYTES = 32;

    /**
     * @param to the id that the dialer expects to meet
     * @param secret whether the dialer has a shared secret
     * @param cluster name of the dialer's ensemble
     */
    record Hello(ProtocolVersions versions, int from, int to, boolean secret, byte[] nonce, String cluster)
            implements HandshakeMessage {}

    /**
     * @param version of all that follows on this connection
     * @param proof that the acceptor knows the secret; empty without one
     */
    record Welcome(int version, int from, int to, byte[] nonce, byte[] proof) implements HandshakeMessage {
        Welcome withProof(byte[] proof) {
            return new Welcome(version, from, to, nonce, proof);
        }
    }

    /** @param versions of the server that refuses */
    record Refused(Refusal why, ProtocolVersions versions) implements HandshakeMessage {}

    /** @param proof that the dialer knows the secret; empty without one */
    record Ready(byte[] proof) implements HandshakeMessage {}

    /**
     * Why a server refuses a link to another one. Only the code is sent: the details are for the log of the server that
     * refuses.
     */
    enum Refusal {
        VERSION(1, "no common peer protocol version; run the same Latchkey version on both servers"),
        CLUSTER(2, "cluster name mismatch; check the address and peers.cluster on both servers"),
        IDS(3, "server ID mismatch or unknown server; compare peers.servers on both servers"),
        SECRET(4, "only one side has a shared secret; set the same peers.secret on all servers"),
        PROOF(5, "shared secret mismatch; set the same peers.secret on all servers"),
        LINKED(
                6,
                "a connection between these servers already exists or is being opened; if this persists, two servers"
                        + " have the same ID");

        final int code;
        /** What to tell the operator of the refused server. */
        final String advice;

        Refusal(int code, String advice) {
            this.code = code;
            this.advice = advice;
        }

        static Refusal of(int code) throws ProtocolException {
            for (Refusal refusal : values()) {
                if (refusal.code == code) {
                    return refusal;
                }
            }
            throw new ProtocolException("unknown rejection code " + code);
        }
    }
}
