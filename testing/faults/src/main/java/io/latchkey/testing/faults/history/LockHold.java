package io.latchkey.testing.faults.history;

/**
 * An interval during which a client's lease on an exclusive lock was valid.
 *
 * @param end the time of the release, or the last deadline that the client knew for a lost lease
 * @param lost whether the lease became invalid before the client released it
 */
public record LockHold(String client, String lock, long token, long start, long end, boolean lost) implements Entry {}
