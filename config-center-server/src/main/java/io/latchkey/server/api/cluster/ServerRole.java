package io.latchkey.server.api.cluster;

public enum ServerRole {
    LOOKING,
    FOLLOWING,
    LEADING,
    /** The responding server has no current status of that server. */
    UNKNOWN
}
