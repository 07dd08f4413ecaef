package io.latchkey.zab.sim;

/** Why a server gives no session to a connection. */
enum SessionRejection {
    /** It does not serve now. */
    NOT_SERVING,
    /** There is no such session any more. */
    EXPIRED,
    /** The client has seen what this server does not have yet. */
    BEHIND,
    /** Another server leads, and the client would rather be there. */
    LEADER_ELSEWHERE
}
