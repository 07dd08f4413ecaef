package io.latchkey.zab.core;

/** A handle to the whole tree at one zxid, sent from the leader to a follower. Opaque to everything but the driver. */
public interface SnapshotHandle {}
