package io.latchkey.client.internal.session;

import io.latchkey.client.RejectionReason;
import io.latchkey.protocol.ErrorCode;
import org.jspecify.annotations.Nullable;

/** The result of a request. The first group comes from the server, and the second is determined by the client. */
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
    INVALID_ACL(ErrorCode.INVALID_ACL),
    /** The server is rejecting writes. Latchkey does so while its disk is nearly full. */
    READ_ONLY(ErrorCode.NOT_READ_ONLY),
    /** The server requires authentication. */
    SIGN_IN_REQUIRED(ErrorCode.SIGN_IN_REQUIRED),
    QUOTA_EXCEEDED(ErrorCode.QUOTA_EXCEEDED),
    THROTTLED(ErrorCode.THROTTLED),
    /** Any other server error. */
    REFUSED(ErrorCode.SYSTEM_ERROR),
    /** The write's guard node no longer exists, and nothing was changed. No server sends this code. */
    UNGUARDED(1),
    /**
     * The session has expired, according to the server or the local clock. None of its requests will take effect
     * anymore.
     */
    SESSION_EXPIRED(ErrorCode.SESSION_EXPIRED),
    /** The connection was lost after the request was sent, so the outcome is unknown. */
    CONNECTION_LOST(-4),
    /** The request was never sent, because there was no connection in time or the queue is full. */
    UNAVAILABLE(-7),
    /** The client is closed. The request was never sent, or its effects end with the session. */
    CLOSED(-113);

    private static final ResultCode[] ALL = values();

    private final int number;

    ResultCode(ErrorCode error) {
        this(error.code());
    }

    ResultCode(int number) {
        this.number = number;
    }

    /** Returns a description for error messages. */
    public String description() {
        return "the server returned " + this
                + switch (this) {
                    case NO_AUTH -> " (permission denied)";
                    case QUOTA_EXCEEDED ->
                        " (the data limit of the cluster, a namespace limit or a ZooKeeper quota is reached;"
                                + " release unused locks or delete data, or run 'latchkey memory' to see what to free)";
                    default -> "";
                };
    }

    /** Returns the reason that an exception reports for this code, or null if there is none. */
    public @Nullable RejectionReason rejection() {
        return switch (this) {
            case NO_AUTH -> RejectionReason.PERMISSION_DENIED;
            case SIGN_IN_REQUIRED -> RejectionReason.AUTHENTICATION_REQUIRED;
            case READ_ONLY -> RejectionReason.READ_ONLY;
            default -> null;
        };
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
