package io.latchkey.server.config.split;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How to split an unquoted YAML value whose meaning depends on its reader, such as {@code on} or {@code 1.10}. */
public enum ScalarMode {
    /** Rejects the file. */
    STRICT,
    /** Stores the value that Spring Boot reads: {@code true} and {@code 1.1}. */
    SPRING,
    /** Stores the value as written, which is what the Java client reads. */
    LITERAL;

    /** Lists the modes in messages. */
    public static final String NAMES = "strict, spring or literal";

    /** Returns null if the name is unknown. */
    public static @Nullable ScalarMode fromName(String name) {
        return Stream.of(values())
                .filter(mode -> mode.name().equalsIgnoreCase(name))
                .findFirst()
                .orElse(null);
    }
}
