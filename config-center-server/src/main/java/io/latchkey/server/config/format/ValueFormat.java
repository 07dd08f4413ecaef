package io.latchkey.server.config.format;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The format of a value, and the key extensions that imply it. */
public enum ValueFormat {
    PROPERTIES("properties"),
    YAML("yaml yml"),
    JSON("json"),
    TOML("toml"),
    XML("xml"),
    TEXT("txt"),
    /** Arbitrary content, which is never validated. */
    ANY("");

    /** Space-separated. */
    private final String extensions;

    ValueFormat(String extensions) {
        this.extensions = extensions;
    }

    /** Returns the name used in requests and settings. */
    public String externalName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the name used in messages. */
    public String displayName() {
        return switch (this) {
            case PROPERTIES -> "properties";
            case TEXT -> "text";
            default -> name();
        };
    }

    /** Returns null if the name is unknown. */
    public static @Nullable ValueFormat fromName(String word) {
        for (ValueFormat format : values()) {
            if (format.externalName().equalsIgnoreCase(word)) {
                return format;
            }
        }
        return null;
    }

    /** Returns the format implied by the key's extension. */
    public static ValueFormat ofKey(String key) {
        int dot = key.lastIndexOf('.');
        String extension =
                dot < key.lastIndexOf('/') ? "" : key.substring(dot + 1).toLowerCase(Locale.ROOT);
        for (ValueFormat format : values()) {
            if (dot >= 0 && List.of(format.extensions.split(" ")).contains(extension)) {
                return format;
            }
        }
        return ANY;
    }
}
