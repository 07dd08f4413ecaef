package io.latchkey.client;

/** Another name for {@link AcquireOptions}, which has all options and their methods. */
public sealed interface LockOptions permits AcquireOptions {}
