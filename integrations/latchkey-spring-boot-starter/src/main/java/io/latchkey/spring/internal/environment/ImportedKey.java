package io.latchkey.spring.internal.environment;

/** A key of an imported namespace. The name is relative to the import, and empty if the import is a single file. */
public record ImportedKey(Namespace namespace, String name) {
    /** For example {@code latchkey:orders/pool.max}. */
    @Override
    public String toString() {
        return name.isEmpty() ? namespace.resource().toString() : namespace.resource() + "/" + name;
    }
}
