package io.latchkey.testing.faults.history;

/** One observation in a {@link History}. */
public sealed interface Entry permits Operation, LockHold, WatchStep, FaultSpan, RoleChange, Crash {}
