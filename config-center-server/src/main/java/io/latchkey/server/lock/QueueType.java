package io.latchkey.server.lock;

/** The purpose of a queue. */
public enum QueueType {
    LOCK,
    ELECTION,
    SEMAPHORE,
    /** A queue elsewhere in the tree, such as that of a Curator recipe under an application's path. */
    OTHER
}
