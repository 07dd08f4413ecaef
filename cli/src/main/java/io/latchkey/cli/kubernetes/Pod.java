package io.latchkey.cli.kubernetes;

/**
 * A pod that exists and is not terminating.
 *
 * @param serverId the pod's ordinal
 * @param outdated whether the pod was created from an earlier template
 */
record Pod(int serverId, String uid, boolean ready, boolean outdated) {}
