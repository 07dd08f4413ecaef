package io.latchkey.client;

/** Why a server rejected a request. Later versions may add constants. See {@link LatchkeyException#rejection}. */
public enum RejectionReason {
    /** The client lacks a permission, or a namespace requires review or a rollout. */
    PERMISSION_DENIED,
    /** The server accepts only authenticated clients, and the client has sent no credentials. */
    AUTHENTICATION_REQUIRED,
    /** The servers reject the client's access token or password, so the client cannot connect. */
    AUTHENTICATION_FAILED,
    /** The server rejects writes, because its disk is nearly full. */
    READ_ONLY
}
