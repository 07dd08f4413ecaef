package io.latchkey.zab.sim;

/**
 * One scheduled fault.
 *
 * @param atMs the virtual time
 * @param seed determines its victims and duration
 */
record PlannedFault(int atMs, Fault fault, int seed) {}
