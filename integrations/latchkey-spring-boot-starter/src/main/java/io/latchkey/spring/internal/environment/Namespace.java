package io.latchkey.spring.internal.environment;

/** The import that a key or a property source belongs to. Compared by identity. */
public interface Namespace {
    LatchkeyResource resource();
}
