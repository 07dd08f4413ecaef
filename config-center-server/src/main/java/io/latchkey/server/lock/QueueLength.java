package io.latchkey.server.lock;

/** The number of waiters for one lock. */
public record QueueLength(String path, int waiting) {}
