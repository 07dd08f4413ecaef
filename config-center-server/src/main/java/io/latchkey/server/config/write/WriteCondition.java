package io.latchkey.server.config.write;

import io.latchkey.server.config.ConfigKeyEntry;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A precondition for changing a key.
 *
 * @param versions the versions that {@link WriteCondition.ConditionType#VERSION} accepts, otherwise empty
 */
public record WriteCondition(ConditionType kind, Set<Integer> versions) {
    public static final WriteCondition NONE = new WriteCondition(ConditionType.NONE, Set.of());
    public static final WriteCondition ABSENT = new WriteCondition(ConditionType.ABSENT, Set.of());
    public static final WriteCondition PRESENT = new WriteCondition(ConditionType.PRESENT, Set.of());

    /** The type of condition. */
    public enum ConditionType {
        /** There is no condition. */
        NONE,
        /** The key must not exist. */
        ABSENT,
        /** The key must exist, in any version. */
        PRESENT,
        /** The key must exist in one of the given versions. */
        VERSION
    }

    public WriteCondition {
        versions = Set.copyOf(versions);
    }

    /** The key must exist in this version. */
    public static WriteCondition version(int version) {
        return anyOf(Set.of(version));
    }

    /** The key must exist in one of these versions. */
    public static WriteCondition anyOf(Set<Integer> versions) {
        return new WriteCondition(ConditionType.VERSION, versions);
    }

    /** Describes the expected state for an error message. */
    String expected() {
        return switch (kind) {
            case NONE -> "no condition was set";
            case ABSENT -> "the request requires that it does not exist";
            case PRESENT -> "the request requires that it exists";
            case VERSION ->
                versions.isEmpty()
                        ? "the request requires an invalid version"
                        : "the request requires version "
                                + versions.stream()
                                        .sorted()
                                        .map(String::valueOf)
                                        .collect(Collectors.joining(" or "));
        };
    }

    /** @param present the current entry, or null if the key does not exist */
    public boolean holds(@Nullable ConfigKeyEntry present) {
        return switch (kind) {
            case NONE -> true;
            case ABSENT -> present == null;
            case PRESENT -> present != null;
            case VERSION ->
                present != null && versions.contains(present.newest().version());
        };
    }
}
