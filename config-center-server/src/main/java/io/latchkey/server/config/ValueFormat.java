package io.latchkey.server.config;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What a value can be, and which keys are taken for it by their end. */
public enum ValueFormat {
    PROPERTIES("properties"),
    YAML("yaml yml"),
    JSON("json"),
    TOML("toml"),
    XML("xml"),
    TEXT("txt"),
    /** Whatever it is: never looked at. */
    ANY("");

    /** With spaces between them. */
    private final String extensions;

    ValueFormat(String extensions) {
        this.extensions = extensions;
    }

    /** As people write it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** As it stands in sentences. */
    String title() {
        return switch (this) {
            case PROPERTIES -> "properties";
            case TEXT -> "text";
            default -> name();
        };
    }

    /** Null if there is none of that name. */
    public static @Nullable ValueFormat named(String word) {
        for (ValueFormat format : values()) {
            if (format.word().equalsIgnoreCase(word)) {
                return format;
            }
        }
        return null;
    }

    /** The format that the last part of a key tells. */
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
