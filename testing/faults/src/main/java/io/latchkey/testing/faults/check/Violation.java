package io.latchkey.testing.faults.check;

/** A violation of a guarantee, at the time of the run at which a client observed it. */
public record Violation(long time, String message) {}
