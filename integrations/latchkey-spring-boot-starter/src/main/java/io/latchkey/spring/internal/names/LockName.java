package io.latchkey.spring.internal.names;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Builds a lock name from literal text and keys. If keys make the name invalid, each is replaced by a UUID. Instances of
 * different versions exclude each other only if they derive the same name, so these rules must not change.
 */
public final class LockName {
    private static final int CHARACTERS_MAX = 512;

    private record Part(String text, boolean isKey) {}

    private final List<Part> parts = new ArrayList<>();

    /** Returns the name of a key in a lock registry. */
    public static String ofRegistryKey(String prefix, String key) {
        return new LockName().addLiteral(prefix + "/").addKey(key).build();
    }

    /** Returns the name of a ShedLock task. Unlike a key, a task is also replaced if it only ends like a queue entry. */
    public static String ofTask(String prefix, String task) {
        return new LockName().addLiteral(prefix + "/").addKey(task).join(segment -> EntryName.parse(segment) != null);
    }

    public LockName addLiteral(String text) {
        parts.add(new Part(text, false));
        return this;
    }

    public LockName addKey(String text) {
        parts.add(new Part(text, true));
        return this;
    }

    /** The client rejects the name if the literal text is invalid. */
    public String build() {
        return join(EntryName::isReserved);
    }

    private String join(Predicate<String> reserved) {
        String plain = parts.stream().map(Part::text).collect(Collectors.joining());
        boolean valid = plain.length() <= CHARACTERS_MAX
                && !plain.startsWith("_")
                && ZPath.isValid("/locks/" + plain)
                && Arrays.stream(plain.split("/", -1)).noneMatch(reserved);
        return valid
                ? plain
                : parts.stream()
                        .map(part -> part.isKey() ? hash(part.text()) : part.text())
                        .collect(Collectors.joining());
    }

    static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
