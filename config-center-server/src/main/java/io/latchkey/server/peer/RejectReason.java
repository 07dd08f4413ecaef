package io.latchkey.server.peer;

/** The reason for rejecting a link. Only the code is sent; the rejecting server logs the details. */
enum RejectReason {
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
    /** Advice for the operator of the rejected server. */
    final String advice;

    RejectReason(int code, String advice) {
        this.code = code;
        this.advice = advice;
    }

    static RejectReason of(int code) throws ProtocolException {
        for (RejectReason rejection : values()) {
            if (rejection.code == code) {
                return rejection;
            }
        }
        throw new ProtocolException("unknown rejection code " + code);
    }
}
