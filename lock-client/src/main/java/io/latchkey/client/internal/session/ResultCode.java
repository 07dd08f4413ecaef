package io.latchkey.client.internal.session;

import io.latchkey.protocol.ErrorCode;

/** How a request ended. The first group comes from the server, the second is judged here. */
public enum ResultCode {
    OK(ErrorCode.OK),
    UNIMPLEMENTED(ErrorCode.UNIMPLEMENTED),
    BAD_ARGUMENTS(ErrorCode.BAD_ARGUMENTS),
    NO_NODE(ErrorCode.NO_NODE),
    NO_AUTH(ErrorCode.NO_AUTH),
    BAD_VERSION(ErrorCode.BAD_VERSION),
    NO_CHILDREN_FOR_EPHEMERALS(ErrorCode.NO_CHILDREN_FOR_EPHEMERALS),
    NODE_EXISTS(ErrorCode.NODE_EXISTS),
    NOT_EMPTY(ErrorCode.NOT_EMPTY),
    /** The server takes no changes for now: Latchkey's while its disk is nearly full. */
    READ_ONLY(ErrorCode.NOT_READ_ONLY),
    /** The server serves only those who have signed in. */
    SIGN_IN_REQUIRED(ErrorCode.SIGN_IN_REQUIRED),
    QUOTA_EXCEEDED(ErrorCode.QUOTA_EXCEEDED),
    THROTTLED(ErrorCode.THROTTLED),
    /** Any other error of the server. */
    REFUSED(ErrorCode.SYSTEM_ERROR),
    /** The node that guards a write is gone: nothing was changed. No server sends this number. */
    UNGUARDED(1),
    /** The session is over, by the server's word or by our clock; nothing of it happens any more. */
    SESSION_EXPIRED(ErrorCode.SESSION_EXPIRED),
    /** The request was sent, and the connection was lost: it may or may not have happened. */
    CONNECTION_LOST(-4),
    /** It was never sent: no connection in time, or too much is waiting. */
    UNAVAILABLE(-7),
    /** The client is closed: it was never sent, or nothing of it outlives the session. */
    CLOSED(-113);

    private static final ResultCode[] ALL = values();

    private final int number;

    ResultCode(ErrorCode error) {
        this(error.code());
    }

    ResultCode(int number) {
        this.number = number;
    }

    /** As errors tell it to people. */
    public String asAnswer() {
        return "the server returned " + this + (this == NO_AUTH ? " (permission denied)" : "");
    }

    static ResultCode of(int number) {
        for (ResultCode code : ALL) {
            if (code.number == number) {
                return code;
            }
        }
        return REFUSED;
    }
}
