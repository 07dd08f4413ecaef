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
import org.jspecify.annotations.Nullable;

/**
 * The names that a key locks. Instances of different versions exclude each other only if they lock a common name, so
 * neither may change.
 *
 * @param name the name, which is the same for equal keys in every JVM
 * @param legacy the name that earlier releases derive from the key, or null if it is the same. It is acquired second.
 */
public record LockNames(String name, @Nullable String legacy) {
    private static final int CHARACTERS_MAX = 512;

    /** Builds the names from literal text and keys. If keys make a name invalid, each is replaced by a UUID. */
    public static final class Builder {
        private record Part(String text, boolean isKey) {}

        private final List<Part> parts = new ArrayList<>();
        private final List<Part> legacyParts = new ArrayList<>();

        public void addLiteral(String text) {
            parts.add(new Part(text, false));
            legacyParts.add(new Part(text, false));
        }

        public void addKey(KeyText key) {
            parts.add(new Part(key.canonical(), true));
            legacyParts.add(new Part(key.legacy(), true));
        }

        /** The client rejects the name if the literal text is invalid. */
        public LockNames build() {
            String name = join(parts, EntryName::isReserved);
            String legacy = join(legacyParts, segment -> EntryName.parse(segment) != null);
            return new LockNames(name, legacy.equals(name) ? null : legacy);
        }

        private static String join(List<Part> parts, Predicate<String> reserved) {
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
    }

    /** Returns the names of {@code prefix/key}. */
    public static LockNames of(String prefix, KeyText key) {
        Builder names = new Builder();
        names.addLiteral(prefix + "/");
        names.addKey(key);
        return names.build();
    }

    static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
