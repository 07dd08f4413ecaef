package io.latchkey.zab.core;

/** A server's role in the cluster. */
public enum Role {
    LOOKING,
    FOLLOWING,
    LEADING
}
