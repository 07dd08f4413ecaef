package io.latchkey.client.internal.config;

import io.latchkey.client.PublishOptions;
import java.util.OptionalInt;

/** The state that a write requires of a key. */
public sealed interface KeyCondition {
    KeyCondition ANY = new Any();
    KeyCondition ABSENT = new Absent();

    /** Parses a {@link PublishOptions#expectedVersion}. */
    static KeyCondition of(int expectedVersion) {
        return switch (expectedVersion) {
            case -2 -> ANY;
            case -1 -> ABSENT;
            default -> new Version(expectedVersion);
        };
    }

    /** @param current the key's version, or empty if it has no value */
    boolean holds(OptionalInt current);

    /** The write is unconditional. */
    record Any() implements KeyCondition {
        @Override
        public boolean holds(OptionalInt current) {
            return true;
        }
    }

    /** The key must have no value. */
    record Absent() implements KeyCondition {
        @Override
        public boolean holds(OptionalInt current) {
            return current.isEmpty();
        }
    }

    /** The key must have a value with this version. Only a key without a history can have version 0. */
    record Version(int number) implements KeyCondition {
        @Override
        public boolean holds(OptionalInt current) {
            return current.equals(OptionalInt.of(number));
        }
    }
}
