package io.latchkey.zab.core;

/** The phases of ZAB. A server serves clients only in {@link #BROADCAST}. */
public enum Phase {
    ELECTION,
    DISCOVERY,
    SYNCHRONIZATION,
    BROADCAST
}
