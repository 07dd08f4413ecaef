package io.latchkey.zab.sim;

/**
 * One thing that goes wrong.
 *
 * @param atMs when, in virtual time
 * @param dice decides whom it hits and for how long
 */
record PlannedFault(int atMs, Fault fault, int dice) {}
