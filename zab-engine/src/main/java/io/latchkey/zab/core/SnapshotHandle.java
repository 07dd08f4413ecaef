package io.latchkey.zab.core;

/** A whole tree at one zxid, sent from the leader to a follower. Only the driver knows what is in it. */
public interface SnapshotHandle {}
