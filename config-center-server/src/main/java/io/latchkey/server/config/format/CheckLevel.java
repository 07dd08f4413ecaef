package io.latchkey.server.config.format;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The policy for a value that does not match its declared format. */
public enum CheckLevel {
    /** The value is published, with a warning in the response. */
    WARN,
    /** The value is rejected unless the request specifies {@link #WARN}. */
    REFUSE,
    /** Like {@link #REFUSE}, and ZooKeeper clients cannot write unvalidated values to keys that have a format. */
    EVERYWHERE;

    public String externalName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns null if the name is unknown. */
    public static @Nullable CheckLevel fromName(String word) {
        for (CheckLevel level : values()) {
            if (level.externalName().equals(word)) {
                return level;
            }
        }
        return null;
    }
}
